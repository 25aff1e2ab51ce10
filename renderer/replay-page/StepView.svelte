<script lang="ts">
  /** One step of a replay: the author's notes, its figure, what the file omits and the selected record. */

  import X from '@lucide/svelte/icons/x';
  import { tick } from 'svelte';
  import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
  import type { Replay, ReplayStep } from '#core/lab-api/views/replay-views.ts';
  import type { LaneTarget } from '../drawings/lane/lane-scene.ts';
  import type { RecordTarget } from '../drawings/record-target.ts';
  import ReplayFigure from '../features/story/replay/ReplayFigure.svelte';
  import { listLanes, listNotes } from '../features/story/step-notes.ts';
  import { formatDateTime, formatOffsets } from '../i18n/format-units.ts';
  import { useText } from '../i18n/use-text.svelte.ts';
  import RecordDetails from './RecordDetails.svelte';
  import { getLaneEnd, hasEpochs } from './step-contents.ts';

  interface Props {
    readonly replay: Replay;
    readonly step: ReplayStep;
  }

  const { replay, step }: Props = $props();
  const { t } = useText();
  let selected = $state.raw<RecordTarget | null>(null);
  let detailsCard: HTMLElement | undefined = $state();

  const { scene } = $derived(step);
  const index = $derived(replay.steps.indexOf(step));
  const lanes = $derived(listLanes(scene));
  const notes = $derived(listNotes(replay, index, scene));
  /** The selection outlasts the step, so that the reader can watch a record's status change. */
  const details = $derived(selected && findDetails(selected));
  const omissions = $derived(
    [
      replay.isRedacted && t('page.redacted'),
      replay.isPartial && t('page.omitted.partial'),
      replay.omittedPartitions > 0 && t('page.omitted.partitions', { count: replay.omittedPartitions }),
      ...lanes.map((lane) => {
        const { fromOffset, logStartOffset, logEndOffset } = lane;
        const end = getLaneEnd(lane);
        if (fromOffset <= logStartOffset && end >= logEndOffset) return false;
        return t('page.omitted.offsets', {
          partition: partitionName(lane),
          logOffsets: formatOffsets(logStartOffset, logEndOffset - 1),
          offsets: end > fromOffset ? formatOffsets(fromOffset, end - 1) : 'none',
        });
      }),
    ].filter((line) => line !== false),
  );

  function findDetails(wanted: RecordTarget) {
    for (const lane of lanes.filter((each) => isSamePartition(each, wanted))) {
      let target: LaneTarget | undefined;
      if (wanted.kind === 'batch') {
        const batch = lane.batches.find(({ baseOffset }) => baseOffset === wanted.baseOffset);
        target = batch && { kind: 'batch', batch, offset: wanted.offset };
      } else {
        const write = lane.rejectedWrites.find(({ id }) => id === wanted.id);
        target = write && { kind: 'rejected', write };
      }
      if (target) return { lane, target };
    }
    return null;
  }

  async function select(target: RecordTarget): Promise<void> {
    selected = target;
    await tick();
    detailsCard?.scrollIntoView({ block: 'nearest' });
  }
</script>

{#if notes.length > 0}
  <section class="notes" aria-labelledby="notes">
    <h3 id="notes">{t('page.notes')}</h3>
    {#each notes as note}
      <p>
        {#if 'offset' in note}
          <b>{t('page.record', { partition: partitionName(note), offset: note.offset })}:</b>
        {:else if note.isStepLost}
          <b>{t('replay.lostStep')}:</b>
        {/if}
        <span>{note.text}</span>
      </p>
    {/each}
  </section>
{/if}
<!-- Logs without a story keep the sizes and counts that a slide omits. -->
<ReplayFigure
  {scene}
  size={step.narration ? 'stage' : 'normal'}
  {selected}
  highlightAfterSeq={replay.steps[index - 1]?.seq ?? null}
  onSelect={(target) => void select(target)}
/>
<div class="strip">
  {#if details}
    <section class="details" aria-label={t('page.details')} bind:this={detailsCard}>
      <div><RecordDetails {...details} /></div>
      <button type="button" aria-label={t('page.closeDetails')} onclick={() => (selected = null)}>
        <X size={16} aria-hidden="true" />
      </button>
    </section>
  {:else}
    {#if lanes.length > 0}
      <p class="faint">{t('page.selectHint')} {hasEpochs(scene) ? t('page.legend.epochs') : ''}</p>
    {/if}
    <p class="faint">
      {replay.isFromBuiltInBroker ? t('page.builtInBroker') : ''}
      {t('page.origin', {
        writtenBy: replay.writtenBy,
        date: formatDateTime(replay.createdAtMs).slice(0, 'YYYY-MM-DD'.length),
      })}
    </p>
  {/if}
</div>
{#if omissions.length > 0}
  <p class="faint">{omissions.join(' ')}</p>
{/if}

<style>
  h3 {
    font-size: inherit;
  }
  section {
    padding: 5px var(--pad-panel);
    border-radius: var(--r-3);
  }
  .notes {
    background: var(--accent-tint);
  }
  .notes span {
    white-space: pre-line;
  }
  .faint {
    font-size: var(--fs-base);
  }
  /* As high as two lines of details, so that selecting a record does not move the figure. */
  .strip {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    min-height: 3.625rem;
  }
  .details {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding-right: 4px;
    border: 1px solid var(--accent-line);
    background: var(--bg-2);
    /* Keeps it clear of the step control. */
    scroll-margin-bottom: 6.5rem;
  }
  button {
    display: flex;
    padding: 10px;
  }
</style>
