<script lang="ts">
  /** Prompts the user to predict a scenario's outcome, then marks the correct option and explains the chosen one. */
  import Lightbulb from '@lucide/svelte/icons/lightbulb';
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { QuestionView, ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatMessage } from '../../i18n/format.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import QuestionOptions from '../../ui/controls/QuestionOptions.svelte';
  import { getShortcutKey } from '../../ui/shortcuts.ts';

  interface Props {
    readonly run: ScenarioRunView;
    readonly question: QuestionView;
    readonly messages: ScenarioText | undefined;
  }

  const { run, question, messages }: Props = $props();
  const labWindow = useLabWindow();
  const { scenarios } = labWindow;
  const text = useText();

  const isAwaitingChoice = $derived(run.state === 'awaitingChoice');
  const questionText = $derived(messages?.question);

  function choose(option: string | null): void {
    void labWindow.attempt(() => scenarios.submitPrediction(option));
  }
  function onKeyDown(event: KeyboardEvent): void {
    if (!isAwaitingChoice || event.ctrlKey || event.metaKey || event.altKey) return;
    // Typing in the search box must not select an option.
    if (event.target instanceof HTMLInputElement) return;
    const key = getShortcutKey(event);
    const option = question.options[key.toUpperCase().charCodeAt(0) - 65];
    if (key.length !== 1 || option === undefined) return;
    event.preventDefault();
    choose(option);
  }
</script>

<svelte:window onkeydown={onKeyDown} />

<section class="card" aria-label={text.t('scenarios.question')}>
  <h2>
    <Lightbulb size={16} strokeWidth={1.5} aria-hidden="true" />
    {formatMessage(questionText?.prompt ?? '', { release: run.release ?? run.profile })}
  </h2>
  <QuestionOptions
    options={question.options.map((id) => ({ id, label: questionText?.options[id]?.label ?? id }))}
    chosen={question.chosen}
    right={question.right}
    disabled={!isAwaitingChoice}
    onChoose={choose}
    columns={2}
  />
  <div class="foot">
    {#if isAwaitingChoice}
      <p>{text.t('scenarios.predict')}</p>
      <Button kind="quiet" onclick={() => choose(null)}>{text.t('scenarios.skip')}</Button>
    {:else if question.right !== null}
      <p>{questionText?.options[question.chosen ?? question.right]?.reason ?? ''}</p>
    {/if}
  </div>
</section>

<style>
  .card {
    display: flex;
    flex: none;
    flex-direction: column;
    gap: 10px;
    padding: 12px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  h2 {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: var(--fs-read);
    font-weight: var(--fw-strong);
    text-wrap: balance;
  }
  .foot {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    min-height: 28px;
  }
  p {
    color: var(--text-2);
    line-height: var(--lh-read);
    text-wrap: pretty;
  }
</style>
