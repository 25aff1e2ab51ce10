<script lang="ts">
  /** A run's progress or results, the feedback on the prediction, and the lesson's secondary actions. */
  import FlaskConical from '@lucide/svelte/icons/flask-conical';
  import ListChecks from '@lucide/svelte/icons/list-checks';
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { ScenarioRunView, ScenarioView } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import SegmentedControl from '../../../ui/controls/SegmentedControl.svelte';
  import Progress from '../../../ui/Progress.svelte';
  import { useSandbox } from '../../sandbox/sandbox-store.svelte.ts';
  import { formatVariant } from '../claim-results.ts';
  import SourceLabels from '../SourceLabels.svelte';
  import RunResults from './RunResults.svelte';
  import { toSandboxSetup } from './sandbox-setup.ts';

  interface Props {
    readonly run: ScenarioRunView;
    readonly scenario: ScenarioView;
    readonly messages: ScenarioText;
  }

  const { run, scenario, messages }: Props = $props();
  const sandbox = useSandbox();
  const labWindow = useLabWindow();
  const { scenarios, selection } = labWindow;
  const { lesson } = scenarios;
  const text = useText();
  const isResult = $derived(lesson.page?.kind === 'result');
  const isRunning = $derived(run.endedAtMs === null);
  const doneCount = $derived(run.steps.filter(({ endedAtMs }) => endedAtMs !== null).length);
  const isReplicated = $derived(scenario.chapter === 'replication');
  const canOpenInSandbox = $derived(!isReplicated || labWindow.session.brokerCount > 1);
  let isOpening = $state(false);

  function switchVariant(label: string): void {
    const variant = scenario.variants.find((candidate) => formatVariant(candidate) === label);
    void labWindow.attempt(() => scenarios.rerun(run, variant));
  }

  async function openInSandbox(): Promise<void> {
    isOpening = true;
    await labWindow.attempt(async () => {
      await sandbox.load(toSandboxSetup(run));
      if (isReplicated) sandbox.tab = 'replicas';
      else sandbox.tab = scenario.lesson.diagram === 'producer' ? 'batches' : 'partitions';
      selection.clear();
      labWindow.openLab('sandbox');
    });
    isOpening = false;
  }
</script>

{#if lesson.prediction && run.question?.correctOption && (isResult || lesson.page?.kind === 'predict')}
  {@const isCorrect = lesson.prediction === run.question.correctOption}
  {@const option = messages.question?.options[lesson.prediction]}
  <div class="row feedback">
    <Chip
      glyph={isCorrect ? 'holds' : 'fails'}
      label={text.t(isCorrect ? 'lesson.prediction.correct' : 'lesson.prediction.incorrect')}
    />
    <p><b>“{option?.label}”</b> {option?.reason}</p>
  </div>
{/if}
<div class="row">
  {#if isRunning}
    <span>{text.t('lesson.running')}</span>
    <Progress label={text.t('lesson.running')} value={doneCount / run.steps.length} />
    <Button size="small" onclick={() => void labWindow.attempt(() => scenarios.cancel())}
      >{text.t('action.cancel')}</Button
    >
  {:else if isResult && run.edits === null}
    <RunResults {run} />
  {:else}
    <SourceLabels sources={run.sources} />
  {/if}
  <span class="space"></span>
  {#if scenario.variants.length > 1}
    <SegmentedControl
      label={text.t('scenarios.variant')}
      isMono
      options={scenario.variants.map(formatVariant).map((value) => ({ value, label: value }))}
      value={formatVariant(run)}
      onChange={switchVariant}
    />
  {/if}
  <Button
    size="small"
    icon={ListChecks}
    isPressed={lesson.isDetailsOpen}
    disabled={lesson.isResultHidden}
    title={lesson.isResultHidden && !isRunning ? text.t('scenarios.hiddenClaim') : undefined}
    onclick={() => (lesson.isDetailsOpen = !lesson.isDetailsOpen)}
  >
    {text.t('lesson.details')}
  </Button>
  {#if canOpenInSandbox}
    <Button size="small" icon={FlaskConical} isBusy={isOpening} disabled={isRunning} onclick={openInSandbox}>
      {text.t('lesson.sandbox')}
    </Button>
  {/if}
</div>

<style>
  .row {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    margin: -3px 0;
  }
  .feedback p {
    flex: 1;
  }
</style>
