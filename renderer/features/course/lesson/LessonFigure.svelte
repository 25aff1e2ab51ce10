<script lang="ts">
  /** The figure of one run of a lesson. In a comparison, it also states the run's outcome. */

  import { tick } from 'svelte';
  import { formatMessage } from '#core/base/format-message.ts';
  import { formatChoice } from '#core/lab-api/lesson-pages.ts';
  import type { LessonRunView } from '#core/lab-api/views/lesson-views.ts';
  import type { Scene } from '#core/lab-api/views/story-views.ts';
  import { InputQuery } from '../../../app/connection/input-query.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { formatMermaid } from '../../../drawings/sequence/sequence-mermaid.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Term from '../../../ui/terms/Term.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import ImageMenu from '../../images/ImageMenu.svelte';
  import { isFlat } from '../../story/figure/figure-size.ts';
  import SceneFigure from '../../story/figure/SceneFigure.svelte';
  import LessonControl from './LessonControl.svelte';
  import type { LessonStore } from './lesson-store.svelte.ts';

  const { lesson, run }: { readonly lesson: LessonStore; readonly run: LessonRunView } = $props();
  const labWindow = useLabWindow();
  const { cursor, selection, session, source } = labWindow;
  const text = useText();
  let section: HTMLElement | undefined = $state();
  const messages = $derived(lesson.view.text[text.language]);
  const isCompared = $derived(lesson.page?.kind === 'experiment');
  const verdict = $derived(isCompared && run.verdict !== null ? messages.verdicts?.[run.verdict] : undefined);
  const isSource = $derived(source.id === run.source);
  const step = $derived(isCompared ? run.steps.at(-1) : lesson.page);
  const at = $derived((isSource ? cursor.target : null) ?? step?.seq);
  const previous = $derived((!isCompared && run.steps.findLast(({ seq }) => seq < (step?.seq ?? 0))) || null);
  const selected = $derived(isSource ? selection.current : null);

  const query = new InputQuery<{ readonly at: number | undefined; readonly scene: Scene | undefined }>(
    async () => ({
      at,
      scene:
        step &&
        (await session.call('story.scene', {
          source: run.source,
          at,
          figure: step.figure,
          previous: at === step.seq ? previous : null,
        })),
    }),
  );
  $effect(() => void query.run());
  const scene = $derived(query.result?.scene);
  const sequence = $derived(scene?.diagram === 'sequence' ? scene.panels[0]?.view : undefined);

  /** Makes this run the window's source, which the inspector reads, and then selects something in it. */
  async function inspect(select: () => void): Promise<void> {
    if (isCompared) lesson.inspected = run;
    await tick();
    select();
  }
</script>

<section
  aria-label={formatChoice(messages, run.choice)}
  aria-busy={query.failure === null && query.result?.at !== at}
  data-flat={(scene && isFlat(scene)) || undefined}
  bind:this={section}
>
  <header>
    <div>
      {#if isCompared}
        <h2>
          {formatChoice(messages, run.choice)}
          <span>{text.t(run === lesson.original ? 'lesson.original' : 'lesson.edited')}</span>
        </h2>
      {:else if lesson.view.control.appliesToSteps}
        <LessonControl {lesson} />
      {:else if lesson.page?.kind === 'answer' && scene?.diagram !== 'buffer'}
        <span class="faint">{text.t('lesson.selectable')}</span>
      {/if}
    </div>
    {#if verdict !== undefined}
      {@const isCorrect = run.verdict === 'correct'}
      <b class={['verdict', { correct: isCorrect }]}
        ><Glyph name={isCorrect ? 'holds' : 'fails'} size={14} isInherited />
        {formatMessage(verdict, run.values)}</b
      >
    {:else if run.isTransactional}
      <span class="version"
        ><Term id="transactionVersion"
          >{text.t('lesson.version', { version: run.transactionVersion })}</Term
        ></span
      >
    {/if}
    <ImageMenu
      name={lesson.view.id}
      getTarget={() => section?.querySelector('figure') ?? undefined}
      toMermaid={sequence && (() => formatMermaid(sequence, text.t))}
    />
  </header>
  {#if isCompared}
    <p role="status"><TermText text={formatMessage(messages.outcome, run.values)} /></p>
  {/if}
  {#if query.failure}
    <EmptyState
      title={text.t('lesson.noRecording')}
      action={{ label: text.t('lesson.again'), onSelect: () => void lesson.choose(lesson.choice) }}
    />
  {:else if scene}
    {@const isScaled = ['system', 'lanes', 'fencing', 'disk'].includes(scene.diagram)}
    <div class={['fill-column', { padded: isScaled }]}>
      <SceneFigure
        {scene}
        size={isScaled ? 'stage' : 'normal'}
        isCompared={isCompared && lesson.edited !== null}
        highlightAfterSeq={previous?.seq ?? null}
        selected={selected?.kind === 'batch' || selected?.kind === 'rejectedWrite' ? selected : null}
        onSelect={(target) => inspect(() => selection.select(target))}
        onSelectRequest={(frame) => inspect(() => labWindow.selectFrame(frame))}
      />
    </div>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  header {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: 8px;
    padding: 6px 6px 2px 12px;
  }
  h2,
  p {
    font-size: var(--fs-read);
  }
  p {
    margin-top: -6px;
    padding: 0 12px 2px;
  }
  h2 {
    font-weight: var(--fw-strong);
  }
  h2 span {
    margin-left: 6px;
    color: var(--text-2);
    font-weight: normal;
  }
  .verdict {
    margin-left: auto;
    color: var(--result-fails);
    font-size: var(--fs-title);
    white-space: nowrap;
  }
  .correct {
    color: var(--result-holds);
  }
  .version {
    margin: 3px 0 0 auto;
    color: var(--text-2);
    white-space: nowrap;
  }
  .padded {
    padding: 0 12px 8px;
  }
</style>
