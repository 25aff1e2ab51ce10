<script lang="ts">
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { LaneView, SandboxTopicView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import LegendList from '../../../drawings/glyphs/LegendList.svelte';
  import { formatBytes } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  /** The lanes of a topic. With many partitions, one lane is drawn and all have a summary row. */
  import ImageMenu from '../../images/ImageMenu.svelte';
  import Lanes from '../../processes/Lanes.svelte';
  import { useSandbox } from '../sandbox-store.svelte.ts';

  const LARGE_LANES_MAX = 2;
  const LANES_MAX = 4;

  const { topic }: { readonly topic: SandboxTopicView } = $props();
  const { labStore, session } = useLabWindow();
  const sandbox = useSandbox();
  const text = useText();
  let selectedPartition = $state<number>();
  const isBlocked = (lane: LaneView): boolean => lane.lastStableOffset < lane.highWatermark;
  const listLanes = (name: string | undefined) => labStore.lanes.value.filter((lane) => lane.topic === name);
  /** A processor's input partitions that have records are drawn above its output, if all fit. */
  const lanes = $derived.by(() => {
    const { consumer, topic: output } = sandbox.process?.settings ?? {};
    const own = listLanes(topic.name);
    if (output !== topic.name || consumer?.topic === output) return own;
    const both = [...listLanes(consumer?.topic).filter(({ logEndOffset }) => logEndOffset > 0), ...own];
    return both.length <= LANES_MAX ? both : own;
  });
  /** Partitions with an open transaction come first, except during auto-send, when rows would move too fast to click. */
  const rows = $derived(
    labStore.autoProducers.length > 0
      ? lanes
      : lanes.toSorted((a, b) => Number(isBlocked(b)) - Number(isBlocked(a))),
  );
  const expanded = $derived(
    rows.find(({ partition }) => partition === selectedPartition) ??
      rows.find(({ logEndOffset }) => logEndOffset > 0) ??
      rows[0],
  );
</script>

{#if lanes.length > LANES_MAX && expanded}
  <div><Lanes lanes={[expanded]} size="large" /></div>
  <ul class="scroll">
    {#each rows as lane (lane.partition)}
      <li>
        <button
          type="button"
          class="menu-item"
          aria-pressed={lane === expanded}
          onclick={() => (selectedPartition = lane.partition)}
        >
          <b class="mono truncate">{partitionName(lane)}</b>
          <span class="mono"
            >LSO {lane.lastStableOffset} · HW {lane.highWatermark} · LEO {lane.logEndOffset}</span
          >
          {#if isBlocked(lane)}
            <Chip glyph="open" label={text.t('process.transactionOpen')} isFlat />
          {/if}
        </button>
      </li>
    {/each}
  </ul>
{:else}
  <div class="scroll"><Lanes {lanes} size={lanes.length > LARGE_LANES_MAX ? 'compact' : 'large'} /></div>
{/if}
<div class="notes">
  <LegendList lanes={lanes.length > LANES_MAX && expanded ? [expanded] : lanes} />
  <!-- Hide the retention for a remote cluster, whose topic configs are not fetched. -->
  <span title={text.t('topic.create.about')} hidden={session.isRemote}
    >{topic.retentionBytes === null
      ? text.t('topic.noRetention')
      : text.t('topic.retention', { size: formatBytes(topic.retentionBytes) })}</span
  >
  <div class="last">
    <p data-no-image><TermText text={text.t('topic.offsets')} /></p>
    <ImageMenu name="partitions" />
  </div>
</div>

<style>
  .scroll {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    overflow: auto;
  }
  ul {
    border-top: 1px solid var(--line);
  }
  button {
    display: flex;
    align-items: center;
    gap: 24px;
    width: 100%;
    outline-offset: -2px;
  }
  button[aria-pressed="true"] {
    background: var(--accent-tint);
  }
  .notes {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 16px;
    padding: 4px var(--pad-panel);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .last {
    display: flex;
    align-items: end;
    justify-content: space-between;
    width: 100%;
  }
</style>
