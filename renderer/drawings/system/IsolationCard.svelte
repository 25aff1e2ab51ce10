<script lang="ts">
  /** The records of a topic that a new consumer with one isolation level would receive. */
  import type { ConsumerView, LaneView } from '#core/lab-api/views/lab-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import TermText from '../../ui/terms/TermText.svelte';
  import ReceivedRecords from './ReceivedRecords.svelte';
  import { listReadable } from './readable-records.ts';

  interface Props {
    readonly isolation: ConsumerView['isolation'];
    readonly lanes: readonly LaneView[];
    readonly shownMax: number;
  }

  const { isolation, lanes, shownMax }: Props = $props();
  const { t } = useText();
  const readable = $derived(lanes.map((lane) => listReadable(lane, isolation)));
  const records = $derived(
    readable.flatMap((each) => each.records).sort((a, b) => a.timestampMs - b.timestampMs),
  );
</script>

<section aria-label={isolation}>
  <b class="mono"><TermText text={isolation} /></b>
  {#if records.length > 0}
    <ReceivedRecords {records} {shownMax} />
  {/if}
  <p>
    {t(readable.every(({ isExact }) => isExact) ? 'message.records' : 'system.recordsMin', {
      count: readable.reduce((sum, { count }) => sum + count, 0),
    })}
    {#if isolation === 'read_committed' && lanes.some((lane) => lane.lastStableOffset < lane.highWatermark)}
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
