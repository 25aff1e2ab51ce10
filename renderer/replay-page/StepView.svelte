<script lang="ts">
  /** One step of a replay: its text and figure, the author's notes, the selected record and the terms that it uses. */
  import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
  import type { Replay, ReplayStep } from '#core/lab-api/views/replay-views.ts';
  import type { LaneTarget } from '../drawings/lane/lane-scene.ts';
  import type { RecordTarget } from '../drawings/record-target.ts';
  import SceneFigure from '../features/story/figure/SceneFigure.svelte';
  import { formatCaption } from '../features/story/format-caption.ts';
  import { listLanes, listNotes } from '../features/story/step-notes.ts';
  import { useText } from '../i18n/use-text.svelte.ts';
  import RecordDetails from './RecordDetails.svelte';
  import { listTerms } from './step-contents.ts';

  interface Props {
    readonly replay: Replay;
    readonly step: ReplayStep;
  }

  const { replay, step }: Props = $props();
  const text = useText();
  const { t } = text;
  let selected = $state.raw<RecordTarget | null>(null);

  const { narration, scene } = $derived(step);
  const index = $derived(replay.steps.indexOf(step));
  const hasHistory = $derived(replay.isPartial || replay.omittedSteps > 0);
  const { headline, body } = $derived(
    narration
      ? formatCaption(narration, text)
      : {
          headline: t('page.logs.headline'),
          body: t(hasHistory ? 'page.logs.noSteps' : 'page.logs.noHistory'),
        },
  );
  const terms = $derived(listTerms(`${headline} ${body}`, scene));
  const lanes = $derived(listLanes(scene));
  const notes = $derived(listNotes(replay, index, scene));
  /** The selection outlasts the step, so that the reader can watch a record's status change. */
  const details = $derived(selected && findDetails(selected));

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

  /** Scrolls to the details whenever the selection changes. */
  function reveal(element: HTMLElement): void {
    if (selected) element.scrollIntoView({ block: 'nearest' });
  }
</script>

<div class="narration" aria-live="polite">
  <h2>{headline}</h2>
  <p>{body}</p>
</div>
<div class={['figure', { fixed: scene.diagram === 'sequence' }]}>
  <svelte:boundary>
    <SceneFigure
      {scene}
      {selected}
      highlightAfterSeq={replay.steps[index - 1]?.seq ?? null}
      onSelect={(target) => (selected = target)}
    />
    {#snippet failed()}
      <p>{t('ui.panelFailed')}</p>
    {/snippet}
  </svelte:boundary>
</div>
{#if details}
  <section class="card" aria-label={t('page.details')} {@attach reveal}>
    <RecordDetails {...details} />
  </section>
{:else if lanes.length > 0}
  <p class="faint">{t('page.selectHint')}</p>
{/if}
{#if notes.length > 0}
  <section class="card notes" aria-labelledby="notes">
    <h3 id="notes">{t('page.notes')}</h3>
    {#each notes as note}
      <p>
        {#if 'offset' in note}
          <b>{t('page.record', { partition: partitionName(note), offset: note.offset })}:</b>
        {/if}
        <span>{note.text}</span>
      </p>
    {/each}
  </section>
{/if}
<section aria-labelledby="terms" hidden={terms.length === 0}>
  <h3 id="terms">{t('page.terms')}</h3>
  <ul class="terms">
    {#each terms as term (term)}
      {@const [name, ...definition] = t(`term.${term}`).split(': ')}
      <li><b>{name}</b>: {definition.join(': ')}</li>
    {/each}
  </ul>
</section>

<style>
  /* Room for two lines of explanation, so that the figure stays in place between steps. */
  .narration {
    min-height: 5.5rem;
  }
  h2 {
    font-size: clamp(var(--fs-title), 2.4vw, var(--fs-headline));
    line-height: 1.3;
  }
  .narration p {
    margin-top: 4px;
    color: var(--text-2);
    font-size: var(--fs-lead);
  }
  h3 {
    font-size: inherit;
  }
  .figure,
  .card {
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  .figure {
    display: flex;
    min-height: 10rem;
    padding-inline: 4px;
    overflow: hidden;
  }
  .fixed {
    min-height: 26rem;
  }
  .card {
    display: grid;
    gap: 6px;
    padding: var(--pad-panel);
    /* Keeps it clear of the step buttons. */
    scroll-margin-bottom: 5rem;
  }
  .notes {
    border-left: 3px solid var(--brand);
  }
  .notes span {
    white-space: pre-line;
  }
  .terms {
    columns: 22rem;
    column-gap: 24px;
    color: var(--text-2);
  }
  .terms li {
    padding-top: 4px;
    break-inside: avoid;
  }
  .terms b {
    color: var(--text-1);
  }
</style>
