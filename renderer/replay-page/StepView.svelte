<script lang="ts">
  /** One step of a replay: its text and figure, the author's notes, the selected record and the replay's terms. */
  import { tick } from 'svelte';
  import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
  import type { Replay, ReplayStep } from '#core/lab-api/views/replay-views.ts';
  import type { LaneTarget } from '../drawings/lane/lane-scene.ts';
  import type { RecordTarget } from '../drawings/record-target.ts';
  import { measureScene } from '../features/story/figure/figure-size.ts';
  import SceneFigure from '../features/story/figure/SceneFigure.svelte';
  import { formatCaption } from '../features/story/format-caption.ts';
  import { listLanes, listNotes } from '../features/story/step-notes.ts';
  import { useText } from '../i18n/use-text.svelte.ts';
  import RecordDetails from './RecordDetails.svelte';
  import { hasEpochs, listTerms } from './step-contents.ts';

  interface Props {
    readonly replay: Replay;
    readonly step: ReplayStep;
  }

  /** The horizontal padding and border of `.slide`. */
  const SLIDE_MARGIN_PX = 26;

  const { replay, step }: Props = $props();
  const text = useText();
  const { t } = text;
  let selected = $state.raw<RecordTarget | null>(null);

  let heading: HTMLElement | undefined = $state();
  let detailsCard: HTMLElement | undefined = $state();

  const { scene } = $derived(step);
  let figureWidth = $state(0);
  const slideSize = $derived(measureScene(scene));
  /** The demo's figure is enlarged as on its slides. On a narrower screen, it wraps instead. */
  const isSlide = $derived(
    step.narration?.kind === 'demo' && figureWidth >= slideSize.width + SLIDE_MARGIN_PX,
  );
  const index = $derived(replay.steps.indexOf(step));
  const { headline, body } = $derived(formatStep(step));
  const definitions = $derived.by(() => {
    const terms = listTerms(replay.steps, (each) => Object.values(formatStep(each)).join(' '));
    return [
      t('page.term.partition'),
      ...(terms.includes('marker') ? [t('page.term.transaction')] : []),
      ...terms.map((term) => t(`term.${term}`)),
    ];
  });
  const lanes = $derived(listLanes(scene));
  const notes = $derived(listNotes(replay, index, scene));
  /** The selection outlasts the step, so that the reader can watch a record's status change. */
  const details = $derived(selected && findDetails(selected));

  function formatStep({ narration }: ReplayStep) {
    if (narration) return formatCaption(narration, text);
    if (replay.steps.length > 1) return { headline: t('page.otherLogs.headline'), body: t('page.otherLogs') };
    return {
      headline: t('page.logs.headline'),
      body: t(replay.isPartial ? 'page.logs.noSteps' : 'page.logs.noHistory'),
    };
  }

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

  // Each step starts at its narration, wherever the reader had scrolled to.
  $effect(() => {
    void step;
    if (heading && heading.getBoundingClientRect().top < 0) heading.scrollIntoView();
  });
</script>

<div class="narration" aria-live="polite" bind:this={heading}>
  <h2>{headline}</h2>
  <p>{body}</p>
</div>
<div class={['columns', { wide: replay.steps.some((each) => each.scene.diagram === 'system') }]}>
  <div class="step">
    <div
      class={['figure', { fixed: scene.diagram === 'sequence', slide: isSlide }]}
      style:aspect-ratio={isSlide ? slideSize.width / slideSize.height : undefined}
      bind:offsetWidth={figureWidth}
    >
      <svelte:boundary>
        <SceneFigure
          {scene}
          size={isSlide ? 'stage' : 'normal'}
          {selected}
          highlightAfterSeq={replay.steps[index - 1]?.seq ?? null}
          onSelect={(target) => void select(target)}
        />
        {#snippet failed()}
          <p>{t('ui.panelFailed')}</p>
        {/snippet}
      </svelte:boundary>
    </div>
    {#if lanes.length > 0}
      <p class="faint">{hasEpochs(scene) ? t('page.legend.epochs') : ''} {t('page.selectHint')}</p>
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
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <!-- biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it -->
  <section class="reference" tabindex="0" aria-label={t('page.reference')}>
    {#if details}
      <section class="card" aria-label={t('page.details')} bind:this={detailsCard}>
        <RecordDetails {...details} />
      </section>
    {/if}
    <section aria-labelledby="terms">
      <h3 id="terms">{t('page.terms')}</h3>
      <ul class="terms">
        {#each definitions as line}
          {@const [name, ...definition] = line.split(': ')}
          <li><b>{name}</b>: {definition.join(': ')}</li>
        {/each}
      </ul>
    </section>
  </section>
</div>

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
  .columns,
  .step,
  .reference {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 10px;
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
  .slide {
    box-sizing: content-box;
    padding: 8px 12px;
    line-height: var(--lh-base);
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
    color: var(--text-2);
  }
  .terms li {
    padding-top: 4px;
  }
  .terms b {
    color: var(--text-1);
  }
  /* Beside the figure, the details and terms scroll by themselves, so that the narration stays on screen. */
  @media (width >= 72rem) {
    .columns {
      flex: 1;
      grid-template-columns: minmax(0, 1fr) 21rem;
      align-content: stretch;
      gap: 16px;
    }
    .wide {
      grid-template-columns: minmax(0, 1fr) 15rem;
    }
    .reference {
      contain: size;
      overflow-y: auto;
      font-size: var(--fs-dense);
    }
    .card {
      scroll-margin-bottom: 0;
    }
  }
</style>
