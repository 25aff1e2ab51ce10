<script lang="ts">
  /** Two producers of one transactional ID, their coordinator between them, and the log that they write to. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { LaneView, ProcessView } from '#core/lab-api/views/lab-views.ts';
  import type { Scene } from '#core/lab-api/views/story-views.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { GLYPH_COLOURS, type GlyphName } from '../../../drawings/glyphs/glyph-name.ts';
  import LaneStack from '../../../drawings/lane/LaneStack.svelte';
  import type { LaneSize } from '../../../drawings/lane/lane-geometry.ts';
  import { countLaneCells } from '../../../drawings/lane/lane-layout.ts';
  import type { LaneTarget } from '../../../drawings/lane/lane-scene.ts';
  import type { RecordTarget } from '../../../drawings/record-target.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EpochSign from '../../processes/process/EpochSign.svelte';
  import {
    compareEpoch,
    describeOutcome,
    describeProcessState,
    isZombie,
  } from '../../processes/process/producer-state-labels.ts';

  interface Props {
    readonly scene: Extract<Scene, { diagram: 'fencing' }>;
    readonly isStage: boolean;
    readonly laneSize: LaneSize;
    readonly isSelected: (lane: LaneView, target: LaneTarget) => boolean;
    readonly onSelect: (target: RecordTarget) => void;
  }

  /** The width of the demo's three transactions and the zombie's batch. Cells keep their size while the log grows to it. */
  const RUN_CELLS = 12.2;

  const { scene, isStage, laneSize, isSelected, onSelect }: Props = $props();
  const { t } = useText();
  const { transaction, transactionalId, incoming } = $derived(scene);
  const [first, second] = $derived(scene.producers.slice(-2));
  const lanes = $derived(isStage ? scene.lanes.slice(0, 1).map(simplifyLane) : scene.lanes);
  const cellCount = $derived(
    Math.max(
      RUN_CELLS + countLeadingOffsets(lanes[0]),
      ...lanes.map((lane) => countLaneCells(lane, incoming !== null)),
    ),
  );

  /** Returns the number of drawn offsets before the first transaction. */
  function countLeadingOffsets(lane: LaneView | undefined): number {
    if (lane === undefined) return 0;
    const start = lane.batches.find(({ isTransactional }) => isTransactional)?.baseOffset;
    return (start ?? lane.logEndOffset) - lane.fromOffset;
  }

  /** Keeps the records from the first transaction on, and the read_committed consumer. */
  function simplifyLane(lane: LaneView): LaneView {
    const fromOffset = lane.fromOffset + countLeadingOffsets(lane);
    return {
      ...lane,
      fromOffset,
      batches: lane.batches.filter(({ baseOffset }) => baseOffset >= fromOffset),
      consumers: lane.consumers.filter(({ isolation }) => isolation === 'read_committed'),
    };
  }
</script>

{#snippet status({ glyph, label }: { readonly glyph: GlyphName; readonly label: string })}
  <p class="status" style:color="var(--{GLYPH_COLOURS[glyph]})"><Glyph name={glyph} size={11} />{label}</p>
{/snippet}

{#snippet epoch(value: number | undefined)}
  <p class="epoch">{value === undefined ? t('process.noValue') : t('lane.epoch', { epoch: value })}</p>
{/snippet}

{#snippet producer(process: ProcessView | undefined, role: string)}
  {@const name = t('figure.producerName', { id: process ? toProcessLabel(process.id) : role })}
  {@const outcome = process && describeOutcome(process, t)}
  <section class={['card', process ? compareEpoch(process) : 'absent']} aria-label={name}>
    <b>{name}</b>
    {@render epoch(process?.clientState?.epoch)}
    {#if process && isZombie(process)}
      {@render status({ glyph: 'fenced', label: t('figure.zombie') })}
    {:else}
      {@render status(describeProcessState(process ?? { state: 'notStarted' }, t))}
    {/if}
    {#if outcome}
      {@render status(outcome)}
    {/if}
  </section>
{/snippet}

<div class={['fencing', { stage: isStage }]}>
  <div class="cards">
    {@render producer(first, 'A')}
    <EpochSign process={first} />
    <section class="card" aria-label={t('figure.coordinator')}>
      <b>{t('figure.coordinator')}</b>
      {@render epoch(transaction?.producerEpoch)}
      <p class="mono">{transactionalId}</p>
      {#if transaction}
        <p class="mono">{t('lane.writer', { pid: transaction.producerId })}</p>
      {/if}
    </section>
    <EpochSign process={second} />
    {@render producer(second, 'B')}
  </div>
  <LaneStack {lanes} size={laneSize} {cellCount} {incoming} {isSelected} {onSelect} />
</div>

<style>
  .fencing {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: 6px;
    container-type: inline-size;
  }
  .cards {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 44px minmax(0, 1fr) 44px minmax(0, 1fr);
    padding: 12px 12px 0;
  }
  .stage .cards {
    padding: 8px 0 0;
  }
  .card {
    display: grid;
    grid-template-rows: auto auto minmax(1.4em, auto) minmax(1.4em, auto);
    place-content: center;
    justify-items: center;
    padding: 8px 4px;
    border: var(--edge) solid var(--tone, var(--line-control));
    border-radius: var(--r-2);
    color: var(--text-2);
    font-size: var(--fs-base);
    line-height: 1.4;
    overflow-wrap: anywhere;
    text-align: center;
  }
  .current {
    --tone: var(--status-committed);
  }
  .stale {
    --tone: var(--status-rejected);
    background: var(--status-rejected-tint);
  }
  .unknown,
  .absent {
    --tone: var(--text-3);
    border-style: dashed;
  }
  b {
    color: var(--text-1);
    font-size: var(--fs-read);
  }
  .epoch {
    color: var(--tone, var(--text-1));
    font-size: 1.875rem;
    font-weight: var(--fw-strong);
    line-height: 1.3;
  }
  .status {
    display: flex;
    align-items: center;
    gap: 5px;
  }
  /* A 4:3 projector has height to spare. */
  @media (max-aspect-ratio: 3 / 2) {
    .stage .card {
      font-size: var(--fs-read);
    }
    .stage .epoch {
      font-size: 2.5rem;
    }
  }
  @container (max-width: 560px) {
    .cards {
      grid-template-columns: minmax(0, 1fr) 20px minmax(0, 1fr) 20px minmax(0, 1fr);
      padding-inline: 4px;
    }
    .card {
      align-content: start;
      font-size: var(--fs-dense);
    }
    .epoch {
      font-size: var(--fs-title);
    }
  }
</style>
