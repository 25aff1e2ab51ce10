<script lang="ts">
  /** A scenario run as a lesson: its settings, headline, stepper and diagrams. */
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import { untrack } from 'svelte';
  import type { LessonPanel } from '#core/lab-api/views/lesson-views.ts';
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioRunView, ScenarioView } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import QuestionOptions from '../../../ui/controls/QuestionOptions.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Stepper from '../../../ui/Stepper.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import LessonDetails from './LessonDetails.svelte';
  import LessonFooter from './LessonFooter.svelte';
  import LessonSetup from './LessonSetup.svelte';
  import LessonViews from './LessonViews.svelte';
  import { formatHeadline, formatPageLabel } from './lesson-headline.ts';
  import { isIncompleteStep, type LessonPage } from './lesson-pages.ts';
  import ObservedValues from './ObservedValues.svelte';
  import SettingsLine from './SettingsLine.svelte';

  interface Props {
    readonly run: ScenarioRunView;
    readonly scenario: ScenarioView;
    readonly messages: ScenarioText;
    readonly page: LessonPage;
  }

  const { run, scenario, messages, page }: Props = $props();
  const labWindow = useLabWindow();
  const { scenarios, cursor } = labWindow;
  const { lesson } = scenarios;
  const text = useText();
  const source = $derived({ run, messages, text });
  const headline = $derived(formatHeadline(source, page));
  const nextLabel = $derived.by(() => {
    if (page.kind === 'result')
      return scenarios.findNext(scenario.id) ? 'lesson.nextLesson' : 'lesson.finish';
    return lesson.isAwaitingPrediction ? 'scenarios.skip' : 'lesson.next';
  });
  let visiblePanels: readonly LessonPanel[] | undefined = $state.raw();
  let controls: HTMLElement | undefined = $state();
  const focusNext = () => controls?.querySelector<HTMLElement>('[data-primary]')?.focus();

  $effect(focusNext);
  // The page moves the cursor when it is opened or the run's cluster becomes the source. The slider then selects the page.
  $effect.pre(() => {
    if (labWindow.source.kind !== 'run') return;
    lesson.onPage = () => void cursor.moveTo(lesson.position);
    untrack(lesson.onPage);
    $effect.pre(() => {
      const { target } = cursor;
      untrack(() => lesson.follow(target));
    });
    return () => (lesson.onPage = () => undefined);
  });

  function predict(option: string): void {
    lesson.next(option);
    focusNext();
  }
</script>

<div class="head">
  <div class="top">
    <p class="path truncate">
      <button
        type="button"
        class="link"
        aria-label={text.t('scenarios.back')}
        onclick={() => scenarios.showList()}
      >
        {text.t('area.course')}
      </button>
      / {text.t(`scenarios.chapter.${scenario.chapter}`)} /
      {scenario.claims.join(', ')}
      <!--
        Some titles reveal the default result, so hide the title before the result is shown and if the settings
        were edited.
      -->
      {run.edits !== null || (scenario.hasQuestion && lesson.isResultHidden) ? '' : messages.title}
    </p>
    <SettingsLine {run} {visiblePanels} lesson={scenario.lesson} labels={messages.parameters} />
  </div>
  <div class="headline">
    <div class={page.kind} aria-live="polite">
      <h1>{headline.title}</h1>
      {#if headline.detail}
        <p><TermText text={headline.detail} /></p>
      {/if}
    </div>
    <div class="controls" bind:this={controls}>
      <Button icon={ChevronLeft} disabled={lesson.index === 0} onclick={() => lesson.back()}>
        {text.t('lesson.back')}
      </Button>
      <Button
        kind={lesson.isAwaitingPrediction ? 'normal' : 'primary'}
        keyHint="Space"
        data-primary
        isBusy={run.endedAtMs === null}
        onclick={() => void labWindow.attempt(() => scenarios.advance())}
      >
        {text.t(nextLabel)}
      </Button>
    </div>
  </div>
  <Stepper
    name={text.t('scenarios.steps')}
    steps={lesson.pages.map((entry) => formatPageLabel(source, entry))}
    current={lesson.index + 1}
    reachable={lesson.reachableIndex + 1}
    isIncomplete={(step) => isIncompleteStep(lesson.pages[step - 1])}
    onStep={(step) => lesson.goTo(step - 1)}
  />
</div>
{#if page.kind === 'predict' && run.question}
  <section class="question" aria-label={text.t('scenarios.question')}>
    <QuestionOptions
      options={run.question.options.map((id) => ({ id, label: messages.question?.options[id]?.label ?? id }))}
      selectedOption={lesson.prediction ?? null}
      correctOption={lesson.isAwaitingPrediction ? null : run.question.correctOption}
      disabled={!lesson.isAwaitingPrediction}
      onChoose={predict}
      columns={run.question.options.length}
    />
  </section>
{/if}
{#if run.error !== null}
  <ErrorBlock isBar title={text.t('lesson.error')} {...formatFailureDetails(run.error, text)} />
{/if}
{#if lesson.isDetailsOpen}
  <LessonDetails {run} {messages} />
{:else if page.step === undefined}
  <LessonSetup {run} {messages} />
{:else if run.hasData}
  <LessonViews
    {run}
    {messages}
    {page}
    diagram={scenario.lesson.diagram}
    onShow={(panels) => (visiblePanels = panels)}
  />
  {#if page.kind === 'step' && scenario.lesson.valueSteps?.includes(page.step.id)}
    <div class="values"><ObservedValues checks={page.step.checks} {messages} isCompact /></div>
  {/if}
{:else}
  <EmptyState
    title={text.t('scenarios.noData')}
    action={{
      label: text.t('scenarios.again'),
      onSelect: () => void labWindow.attempt(() => scenarios.rerun(run)),
    }}
  />
{/if}
<LessonFooter {run} {scenario} {messages} />

<style>
  .head,
  .question {
    flex: none;
  }
  .head {
    margin-top: -4px;
  }
  .top,
  .headline,
  .controls {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0 8px;
  }
  .top {
    flex-wrap: wrap;
    min-height: 24px;
  }
  .path {
    flex: 1 1 260px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .headline {
    gap: 24px;
    min-height: 62px;
    padding-bottom: 4px;
  }
  .controls {
    flex: none;
  }
  .values {
    display: flex;
    gap: var(--gutter);
  }
  h1 {
    font-size: 1.5rem;
    font-weight: var(--fw-strong);
    letter-spacing: -0.01em;
    line-height: 1.3;
    text-wrap: pretty;
  }
  :is(.step, .predict) h1 {
    font-size: var(--fs-title);
  }
  .headline p {
    color: var(--text-2);
  }
  .headline p,
  .question {
    font-size: var(--fs-read);
  }
</style>
