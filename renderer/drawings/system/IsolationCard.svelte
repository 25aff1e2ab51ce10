<script lang="ts">
  /** The records of a topic that the lab's built-in consumer with one isolation level has received. */
  import type { ConsumerView, LaneView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import TermText from '../../ui/terms/TermText.svelte';
  import ReceivedRecords from './ReceivedRecords.svelte';

  interface Props {
    readonly isolation: ConsumerView['isolation'];
    readonly lanes: readonly LaneView[];
  }

  const { isolation, lanes }: Props = $props();
  const { t } = useText();
  const consumers = $derived(
    lanes.map((lane) => lane.consumers.find((each) => each.isolation === isolation)),
  );
  const counts = $derived(consumers.map((consumer) => consumer?.deliveredCount));
  const records = $derived(
    lanes
      .flatMap(({ batches, duplicates }, index) => {
        const delivered = new Set(consumers[index]?.delivered.slice(-3));
        return batches.flatMap(({ records: all, verdict, baseOffset }) =>
          all
            .filter(({ offset }) => delivered.has(offset))
            .map((record) => ({
              status: duplicates?.[baseOffset] === 'certain' ? ('duplicate' as const) : verdict,
              ...record,
            })),
        );
      })
      .sort((a, b) => a.timestampMs - b.timestampMs),
  );
</script>

<section aria-label={isolation}>
  <b class="mono"><TermText text={isolation} /></b>
  {#if records.length > 0}
    <ReceivedRecords {records} />
  {/if}
  <p>
    {counts.every((count) => typeof count === 'number')
      ? t(consumers.some((each) => each?.countedFrom) ? 'system.recordsMin' : 'message.records', {
          count: counts.reduce((sum, count) => sum + count, 0),
        })
      : t('known.unknown')}
    {#if consumers.some((each) => typeof each?.blockingLso === 'number')}
      · <span>{t('system.waits')}</span>
    {/if}
  </p>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 5px;
    padding: 8px 10px;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  span {
    color: var(--status-open);
  }
</style>
