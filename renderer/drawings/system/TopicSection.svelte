<script lang="ts">
  /** A topic in one line or, when it is open, with its partitions. Of many partitions, four are drawn and each has a tile. */
  import type { Snippet } from 'svelte';
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { LaneView } from '#core/lab-api/views/lab-views.ts';
  import { type SystemNode, type SystemView, TOPIC_LANES_MAX } from '#core/lab-api/views/system-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import Glyph from '../glyphs/Glyph.svelte';
  import Label from '../labels/Label.svelte';
  import type { Labels } from '../labels/labels.ts';
  import CauseNote from './CauseNote.svelte';
  import ComparisonNote from './ComparisonNote.svelte';

  interface Props {
    readonly view: SystemView;
    readonly topic: SystemView['topics'][number];
    readonly topicLabels: Labels;
    readonly lanes: readonly LaneView[];
    readonly isOpen: boolean;
    /** Whether it shares the column with another topic of the selected client, which leaves room for one log. */
    readonly isShared: boolean;
    /** Saves height by naming each partition beside its log, without its producer state. */
    readonly hasSideLabels: boolean;
    /** The selected client, whose partitions are emphasised. */
    readonly client: SystemNode | undefined;
    /** The partition that the user chose among many. */
    readonly chosen: number | undefined;
    /** The name of a partition to draw in preference to the others. */
    readonly named: string | undefined;
    readonly onChoose: (partition: number) => void;
    /** Undefined if the topic stays open, as in a lesson or on a slide. Its partitions' names can then replace the header. */
    readonly onToggle: (() => void) | undefined;
    readonly lane: Snippet<[LaneView]>;
    readonly controls?:
      | {
          readonly topic: Snippet<[string]>;
          readonly partition: Snippet<[LaneView]>;
          readonly onSelectBatch: (lane: LaneView, offset: number) => void;
        }
      | undefined;
  }

  /** Producers without a transactional ID are stepped by client.id, which many can share. */
  const PRODUCER_STATES_MAX = 4;

  const {
    view,
    topic,
    topicLabels,
    lanes,
    isOpen,
    isShared,
    hasSideLabels,
    client,
    chosen,
    named,
    onChoose,
    onToggle,
    lane: drawLane,
    controls,
  }: Props = $props();
  const { t } = useText();
  const hasTiles = $derived(
    isOpen &&
      (isShared
        ? lanes.length > 2 || lanes.filter(({ logEndOffset }) => logEndOffset > 0).length > 1
        : lanes.length > TOPIC_LANES_MAX),
  );
  const isBlocked = (lane: LaneView): boolean => lane.lastStableOffset < lane.highWatermark;
  const toNode = (lane: LaneView): SystemNode => `partition:${partitionName(lane)}`;
  /** The position of the selected client's latest message on each of its partitions. */
  const linked = $derived(
    new Map(
      view.links
        .filter(({ from, to, kind }) => (from === client || to === client) && kind !== 'revoked')
        .map(({ from, to, message }) => [from === client ? to : from, message?.seq ?? 0]),
    ),
  );
  const drawn = $derived.by(() => {
    if (!hasTiles) return isOpen ? lanes : [];
    // Under load, the latest partition changes too quickly to follow.
    const rank = (lane: LaneView) => {
      if (lane.partition === chosen) return Infinity;
      if (partitionName(lane) === named) return Number.MAX_VALUE;
      const seq = linked.get(toNode(lane)) ?? 0;
      return view.messages.length > 0 ? seq + Number(isBlocked(lane)) : Math.sign(seq);
    };
    // A second instance has no messages of its own, but has ended a transaction.
    const hasMarker = (lane: LaneView) =>
      Number(isShared && view.links.some(({ to, kind }) => kind === 'marker' && to === toNode(lane)));
    const ranked = lanes.toSorted(
      (a, b) =>
        rank(b) - rank(a) ||
        hasMarker(b) - hasMarker(a) ||
        Math.sign(b.logEndOffset) - Math.sign(a.logEndOffset),
    );
    // The chosen partition is drawn first, directly below the tiles, because the last lane can be scrolled out of view.
    const getOrder = ({ partition }: LaneView) => (partition === chosen ? -1 : partition);
    return ranked.slice(0, isShared ? 1 : TOPIC_LANES_MAX).sort((a, b) => getOrder(a) - getOrder(b));
  });

  function formatOffsets(lane: LaneView): string {
    const { lastStableOffset: lso, highWatermark: hw, logEndOffset: leo } = lane;
    return t('lane.name', { partition: partitionName(lane), lso, hw, leo });
  }
</script>

<section aria-label={t('system.topic', { name: topic.name })}>
  <header data-node="topic:{topic.name}">
    {#if onToggle}
      <button type="button" aria-expanded={isOpen} onclick={onToggle}>
        <svg viewBox="0 0 8 8" aria-hidden="true"><path d={isOpen ? 'M0 2h8L4 7z' : 'M2 0v8l5-4z'} /></svg>
        <Label
          text={t('system.partitions', { name: topic.name, count: topic.partitionCount })}
          shorten={topicLabels.within(topic.name)}
        />
      </button>
    {:else if topic.partitionCount > 1 && !hasSideLabels && !controls}
      <p class="truncate">
        <Label text={t('system.topic', { name: topic.name })} shorten={topicLabels.within(topic.name)} />
      </p>
    {/if}
    {#if !isOpen && lanes.some(isBlocked)}
      <span class="blocked"><Glyph name="open" size={10} /> {t('process.transactionOpen')}</span>
    {/if}
    {#if isOpen && onToggle}
      {@render controls?.topic(topic.name)}
    {/if}
  </header>
  {#if hasTiles}
    <div class="tiles">
      {#each keyBy(lanes, partitionName) as [key, lane] (key)}
        <button
          type="button"
          class={{ linked: linked.has(toNode(lane)), filled: lane.logEndOffset > 0 }}
          aria-label={formatOffsets(lane)}
          title={formatOffsets(lane)}
          aria-pressed={drawn.includes(lane)}
          onclick={() => onChoose(lane.partition)}
        >
          {#if isBlocked(lane)}
            <Glyph name="open" size={9} />
          {/if}
          {lane.partition}
        </button>
      {/each}
    </div>
  {/if}
  {#each keyBy(drawn, partitionName) as [key, lane] (key)}
    {const states = $derived(
      view.protocol?.producerStates.filter(
        ({ partition }) => !hasSideLabels && partition === partitionName(lane),
      ) ?? [],
    )}
    <div
      class={[
        'partition',
        { flat: hasSideLabels || (lane.logEndOffset === 0 && lane.rejectedWrites.length === 0) },
      ]}
      data-node={toNode(lane)}
    >
      <div class="name" title={formatOffsets(lane)}>
        <b class="truncate"><Label text={partitionName(lane)} shorten={topicLabels.fitPartition} /></b>
        {#if lane.replication}
          {const { leader } = $derived(lane.replication)}
          <span class="faint">{leader < 0 ? t('lane.offline') : t('system.leader', { leader })}</span>
        {/if}
        {@render controls?.partition(lane)}
      </div>
      {#each states.slice(0, PRODUCER_STATES_MAX) as state}
        {const label = $derived(
          t('system.producerState', { ...state, lastSequence: String(state.lastSequence) }),
        )}
        {#if controls}
          <button
            type="button"
            class="state"
            title={t('system.producerState.hint')}
            onclick={() => controls.onSelectBatch(lane, state.offset)}
          >
            {label}
          </button>
        {:else}
          <p class="state">{label}</p>
        {/if}
      {/each}
      <Omitted count={states.length - PRODUCER_STATES_MAX} unit="producers" />
      <ComparisonNote {view} node={toNode(lane)} />
      {@render drawLane(lane)}
      <CauseNote {view} node={toNode(lane)} {lane} />
    </div>
  {/each}
  {#if drawn.length > 0 && drawn.length < topic.partitionCount}
    <p class="omitted"><Omitted count={topic.partitionCount - drawn.length} unit="partitions" /></p>
  {/if}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  header,
  .name {
    display: flex;
    align-items: center;
    gap: 10px;
    white-space: nowrap;
  }
  .name {
    flex-wrap: wrap;
    padding-inline: calc(10px - var(--log-margin, 10px));
  }
  header button {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 3px;
    min-width: 0;
    min-height: var(--hit-min);
    padding: 0 4px;
    outline-offset: -2px;
    color: var(--text-2);
    text-align: left;
  }
  header p {
    padding: 0 4px 2px;
    color: var(--text-2);
  }
  svg {
    flex: none;
    width: 8px;
    height: 8px;
    margin-right: 2px;
    fill: currentColor;
  }
  span {
    font-size: var(--fs-dense);
  }
  .state {
    display: block;
    padding: 0;
    color: var(--text-2);
    font-size: var(--fs-dense);
    text-align: left;
  }
  p.state {
    margin-bottom: 4px;
  }
  button.state {
    min-height: var(--hit-min);
    margin-block: -3px;
  }
  button.state:hover {
    text-decoration: underline;
  }
  .omitted {
    position: sticky;
    bottom: 0;
    padding-inline: 4px;
    background: var(--bg-1);
  }
  .blocked {
    color: var(--status-open);
  }
  .tiles {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(40px, 1fr));
    gap: 3px;
    margin-bottom: 6px;
  }
  .tiles button {
    min-height: var(--hit-min);
    padding: 0;
    border: 1px dashed var(--line-strong);
    border-radius: var(--r-1);
    outline-offset: -2px;
    color: var(--text-3);
  }
  .tiles .filled {
    border-style: solid;
    background: var(--bg-2);
  }
  .tiles .linked {
    border-color: var(--text-2);
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  .tiles [aria-pressed="true"] {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
  .partition {
    padding: var(--card-gap, 5px) var(--log-margin, 10px);
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  .partition + .partition {
    margin-top: 6px;
  }
  .flat {
    display: grid;
    grid-template-columns: minmax(0, max-content) minmax(96px, 1fr);
    gap: 12px;
  }
  /* The leader goes below the name, because the log needs the width. */
  .flat:has(:global([role="gridcell"])) .name {
    display: grid;
    align-content: center;
    gap: 0;
    grid-template-columns: minmax(0, 1fr);
    max-width: 8rem;
  }
</style>
