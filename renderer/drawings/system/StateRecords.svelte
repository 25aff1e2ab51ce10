<script lang="ts">
  /** A transactional ID's latest records in `__transaction_state`. The decision of its current transaction is the strongest mark. */

  import { joinFirst } from '#core/base/join-first.ts';
  import type { TopicPartition } from '#core/base/topic-partition.ts';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { StateRecord } from '#core/lab-api/views/protocol-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { getStateStyle } from '../glyphs/state-style.ts';

  interface Props {
    readonly records: readonly StateRecord[];
    /** Labels the records as the latest ones, instead of counting the earlier ones. */
    readonly isBrief: boolean;
    readonly onSelect: ((partition: TopicPartition, offset: number) => void) | undefined;
  }

  const TOPIC = '__transaction_state';

  const { records, isBrief, onSelect }: Props = $props();
  const { t } = useText();
  const earlier = $derived(isBrief ? undefined : records[0]?.earlier);

  function formatDetail({ state, epoch, added, processId, isUnreplicated }: StateRecord): string {
    if (isUnreplicated) return t('system.unreplicated');
    if (state.startsWith('Prepare')) return t('system.decided', { epoch });
    if (added.length > 0) return `+ ${joinFirst(added, 1)}`;
    return processId
      ? t('system.epochFor', { epoch, client: toProcessLabel(processId) })
      : t('process.epoch', { epoch });
  }
</script>

{#snippet content(record: StateRecord)}
  <b>{record.state}</b> <span class="truncate">{formatDetail(record)}</span>
{/snippet}

<p>
  <span class="mono" aria-hidden="true"
    >{earlier?.count ? TOPIC : t('system.latestIn', { topic: TOPIC })}</span
  >
  <Omitted count={earlier?.count ?? 0} side="earlier" unit={earlier?.isExact ? undefined : 'atLeast'} />
</p>
<ul aria-label={TOPIC}>
  {#each records as record, index}
    {const { state, partition, offset } = $derived(record)}
    <li
      class={{
        latest: index === records.length - 1,
        decided: state.startsWith('Prepare') && !record.isUnreplicated,
      }}
      style:--tone="var(--{getStateStyle(state).colour})"
    >
      {#if onSelect}
        <button type="button" onclick={() => onSelect({ topic: TOPIC, partition }, offset)}>
          {@render content(record)}
        </button>
      {:else}
        <div>{@render content(record)}</div>
      {/if}
    </li>
  {/each}
  {#if records.at(-1)?.state === 'Ongoing'}
    <li class="undecided">{t('system.undecided')}</li>
  {/if}
</ul>

<style>
  p {
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 3px;
    margin-block: 2px;
  }
  li {
    border: 1px solid var(--line-strong);
    border-radius: var(--r-1);
  }
  .latest {
    border-color: var(--tone);
    box-shadow: 0 0 0 1px var(--tone);
  }
  .undecided {
    align-self: center;
    padding-left: 4px;
    border: 0;
    color: var(--status-open);
    font-weight: var(--fw-strong);
  }
  .decided b {
    color: var(--tone);
  }
  .decided.latest {
    background: var(--tone);
  }
  .decided.latest :is(b, span) {
    color: var(--status-on);
  }
  button,
  div {
    display: grid;
    max-width: 11rem;
    padding: 2px 4px;
    font-size: var(--fs-dense);
    text-align: center;
  }
  button:hover b {
    text-decoration: underline;
  }
  .truncate {
    color: var(--text-2);
    font-size: var(--fs-micro);
  }
</style>
