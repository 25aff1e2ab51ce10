<script lang="ts">
  /** The figure of one run of a lesson. In a comparison, it also states the run's outcome. */

  import { tick } from 'svelte';
  import { formatChoice } from '#core/lab-api/texts/lesson-pages.ts';
  import type { LessonRunView } from '#core/lab-api/views/lesson-views.ts';
  import type { Scene } from '#core/lab-api/views/story-views.ts';
  import { InputQuery } from '../../../app/connection/input-query.svelte.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { setLogOpener } from '../../../drawings/log-opener.ts';
  import { formatMermaid } from '../../../drawings/sequence/sequence-mermaid.ts';
  import type { ActionSite } from '../../../drawings/system/system-focus.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Term from '../../../ui/terms/Term.svelte';
  import ImageMenu from '../../images/ImageMenu.svelte';
  import { isFlat } from '../../story/figure/figure-size.ts';
  import SceneFigure from '../../story/figure/SceneFigure.svelte';
  import LessonControl from './LessonControl.svelte';
  import { findSite, focusNext, formatAction } from './lesson-actions.ts';
  import type { LessonStore } from './lesson-store.svelte.ts';
  import RunVerdict from './RunVerdict.svelte';

  interface Props {
    readonly lesson: LessonStore;
    readonly run: LessonRunView;
    /** Whether it shares the page with another run. */
    readonly isCompared: boolean;
    /** Leaves out the frame and the header, for the presenter view. */
    readonly isSlide?: boolean;
  }

  const { lesson, run, isCompared, isSlide = false }: Props = $props();
  const labWindow = useLabWindow();
  const { cursor, selection, session, source } = labWindow;
  const text = useText();
  setLogOpener(() =>
    isSlide ? undefined : (log, offset) => inspect(() => labWindow.openOffset(log, offset)),
  );
  let section: HTMLElement | undefined = $state();
  const messages = $derived(lesson.view.text[text.language]);
  const isExperiment = $derived(lesson.page?.kind === 'experiment');
  const isSource = $derived(source.id === run.source);
  const step = $derived(isExperiment ? run.steps.at(-1) : lesson.page);
  const at = $derived((isSource ? cursor.target : null) ?? step?.seq);
  const previous = $derived(
    (!isExperiment && run.steps.findLast(({ seq }) => seq < (step?.seq ?? 0))) || null,
  );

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
    if (isExperiment) lesson.inspected = run;
    await tick();
    select();
  }

  function act(action: () => unknown): void {
    focusNext(section);
    action();
  }
</script>

{#snippet actions(site: ActionSite)}
  {const action = $derived(lesson.page?.action)}
  {#if action && findSite(action) === site}
    <div class="action" data-no-image>
      <Button size="small" aria-current="step" onclick={() => act(() => lesson.goTo(lesson.index + 1))}
        >{formatAction(action, text.t)}</Button
      >
    </div>
  {:else if site === `client:${lesson.killable}`}
    <div class="action" data-no-image>
      <Button size="small" kind="danger" isBusy={lesson.isRunning} onclick={() => act(() => lesson.kill())}
        >{text.t('process.kill')}</Button
      >
    </div>
  {/if}
{/snippet}

<section
  class={{ framed: !isSlide }}
  aria-label={formatChoice(messages, run.choice)}
  aria-busy={query.failure === null && query.result?.at !== at}
  data-flat={(scene && isFlat(scene)) || undefined}
  bind:this={section}
>
  {#if !isSlide}
    <header>
      <div class="space">
        {#if isExperiment}
          <RunVerdict {lesson} {run} />
        {:else if lesson.view.control.appliesToSteps && !lesson.killed}
          <LessonControl {lesson} />
        {:else if lesson.page?.kind === 'answer' && scene?.diagram !== 'buffer'}
          <span class="faint">{text.t('lesson.selectable')}</span>
        {/if}
      </div>
      {#if run.isTransactional && !(isExperiment && run.verdict)}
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
  {/if}
  {#if query.failure}
    <EmptyState
      title={text.t('lesson.noRecording')}
      action={{ label: text.t('lesson.again'), onSelect: () => void lesson.choose(lesson.choice) }}
    />
  {:else if scene}
    {const isScaled = $derived(isSlide || ['system', 'lanes', 'delivery', 'disk'].includes(scene.diagram))}
    <div class={['fill-column', { padded: isScaled }]}>
      <SceneFigure
        {scene}
        size={isScaled ? 'stage' : 'normal'}
        {isCompared}
        {actions}
        highlightAfterSeq={previous?.seq ?? null}
        selected={isSource ? selection.record : null}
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
    flex: 1;
  }
  .framed {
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
  .action {
    padding: 4px;
  }
  /* An action applies only to the page's final picture. */
  :global([aria-busy="true"]) .action {
    visibility: hidden;
  }
  .version {
    margin: 3px 0 0 auto;
    color: var(--text-2);
    white-space: nowrap;
  }
  .framed .padded {
    padding: 0 12px 8px;
  }
</style>
