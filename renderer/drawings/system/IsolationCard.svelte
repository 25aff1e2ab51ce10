<script lang="ts">
  /** The records of a topic that a new consumer with one isolation level would receive. */
  import type { ConsumerView, LaneView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import TermText from '../../ui/terms/TermText.svelte';
  import { useLogOpener } from '../log-opener.ts';
  import ReceivedRecords from './ReceivedRecords.svelte';
  import { listReadable, mergePartitions } from './readable-records.ts';

  interface Props {
    readonly isolation: ConsumerView['isolation'];
    readonly lanes: readonly LaneView[];
    readonly rowsMax: number;
  }

  const { isolation, lanes, rowsMax }: Props = $props();
  const { t } = useText();
  const toOpener = useLogOpener();
  const readable = $derived(lanes.map((lane) => listReadable(lane, isolation)));
  const records = $derived(mergePartitions(readable.map((each) => each.records)));
  const count = $derived(readable.reduce((sum, each) => sum + each.count, 0));
  const isExact = $derived(readable.every((each) => each.isExact));
  const firstLane = $derived(lanes[readable.findIndex((each) => each.count > 0)]);
  const isWaiting = $derived(
    isolation === 'read_committed' && lanes.some((lane) => lane.lastStableOffset < lane.highWatermark),
  );
</script>

<section class={{ waiting: isWaiting }} aria-label={isolation}>
  <b class="mono"><TermText text={isolation} /></b>
  {#if firstLane}
    <ReceivedRecords
      {records}
      topic={firstLane.topic}
      {count}
      {isExact}
      {rowsMax}
      onOpen={toOpener(firstLane, firstLane.logStartOffset)}
    />
  {/if}
  <p>
    {t(isExact ? 'message.records' : 'system.recordsMin', { count })}
    {#if isWaiting}
      · <span>{t('system.waits')}</span>
    {/if}
  </p>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: var(--isolation-columns, minmax(0, 1fr));
    align-items: center;
    gap: 5px 12px;
    padding: 8px 10px;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  :global(.slide) > :global(.consumers) section {
    padding: 6px 8px;
    border-color: var(--line-strong);
    color: var(--text-1);
  }
  :global(.slide) > :global(.consumers) .waiting {
    border-color: var(--status-open);
    box-shadow: inset 0 0 0 1px var(--status-open);
  }
  span {
    display: inline-block;
    color: var(--status-open);
  }
</style>
