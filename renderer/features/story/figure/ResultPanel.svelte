<script lang="ts">
  /** The result of one run in one topic: its producers, its logs, and what its consumers received. Its parent is a size container. */
  import type { ResultPanel } from '#core/lab-api/experiment/result-figure.ts';
  import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
  import { PRODUCERS_MAX } from '#core/lab-api/views/delivery-views.ts';
  import Label from '../../../drawings/labels/Label.svelte';
  import { type FitLabel, fitName, fitPartition } from '../../../drawings/labels/labels.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Omitted from '../../../ui/Omitted.svelte';
  import ProducerCards from './ProducerCards.svelte';
  import ResultCells from './ResultCells.svelte';
  import Verdict from './Verdict.svelte';

  interface Props {
    readonly panel: ResultPanel;
    /** Shortens a record's label among those of all panels. */
    readonly fitLabel: FitLabel;
  }

  const { panel, fitLabel }: Props = $props();
  const text = useText();
  const { t } = text;
  const { title, verdict, producers, rows } = $derived(panel);
</script>

<section class={verdict?.tone} aria-label={title[text.language]}>
  <p class="heading">
    <b>{title[text.language]}</b>
    {#if verdict}
      <b><Verdict {verdict} /></b>
    {/if}
  </p>
  <ProducerCards
    producers={producers.slice(-PRODUCERS_MAX)}
    omittedCount={Math.max(0, producers.length - PRODUCERS_MAX)}
  />
  <div class="rows">
    {#each rows as { kind, name, isolation, cells, earlierCount, laterCount }}
      {const isNamed = $derived(kind === 'partition' || kind === 'group')}
      {const shownName = $derived(
        kind === 'absent' || kind === 'anyConsumer' ? t(`figure.result.${kind}`) : abbreviateNamePrefix(name),
      )}
      <div class={['row', kind]}>
        <p class="name">
          {#if isNamed}
            <Label text={shownName} shorten={kind === 'partition' ? fitPartition : fitName} />
          {:else}
            {shownName}
          {/if}
          {#if isolation}
            <span class="isolation truncate">{isolation}</span>
          {/if}
        </p>
        <ResultCells name={shownName} {cells} {earlierCount} {laterCount} {fitLabel} />
      </div>
    {:else}
      <p>{t('figure.result.noRecords')}</p>
    {/each}
    <p class="omitted">
      <Omitted count={panel.omittedPartitions} unit="partitions" />
      <Omitted count={panel.omittedGroups} unit="groups" />
    </p>
  </div>
</section>

<style>
  section {
    display: grid;
    flex: none;
    grid-template-columns: 14.8em minmax(0, 1fr);
    align-items: start;
    gap: 3px 8px;
    margin-block: auto;
    padding: 4px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    font-size: var(--fs-dense);
    line-height: 1.3;
  }
  :global([data-stage]) section {
    --fs-dense: 10.5px;
  }
  .fails {
    border-color: var(--result-fails);
  }
  .heading,
  .omitted {
    display: flex;
    align-items: center;
    gap: 3px 4px;
  }
  .heading {
    grid-column: 1 / -1;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 12px;
    padding-inline: 5px;
    font-size: 1.35em;
    overflow-wrap: anywhere;
  }
  .rows {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
  }
  .row {
    display: grid;
    grid-template-columns: 10.4em minmax(0, 1fr);
    align-items: center;
    gap: 2px 6px;
    padding: 1px 4px;
    border: 1px solid transparent;
    border-radius: var(--r-2);
  }
  .group,
  .anyConsumer {
    border-color: var(--line-strong);
    background: var(--bg-1);
  }
  .name {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    line-height: 1.15;
  }
  .group .name {
    font-weight: var(--fw-strong);
  }
  .partition .name,
  .isolation {
    color: var(--text-2);
    font-family: var(--font-mono);
    font-weight: normal;
  }
  .omitted {
    padding-left: 5px;
    white-space: nowrap;
  }
  @container (max-width: 640px) {
    section,
    .row {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
