<script lang="ts">
  /** The options of a lesson's question. */
  import { listOptions } from '#core/lab-api/texts/lesson-pages.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import QuestionOptions from '../../../ui/controls/QuestionOptions.svelte';
  import { focusNext, formatAction } from './lesson-actions.ts';
  import type { LessonStore } from './lesson-store.svelte.ts';

  const { lesson }: { readonly lesson: LessonStore } = $props();
  const text = useText();
  const { t } = text;
  const { prediction, isAwaitingPrediction, page } = $derived(lesson);
  const options = $derived(listOptions(lesson.view.text[text.language], lesson.run));
  let section: HTMLElement | undefined = $state();

  function predict(option: string): void {
    focusNext(section);
    lesson.predict(Number(option));
  }
</script>

<section aria-label={t('lesson.prediction')} bind:this={section}>
  <QuestionOptions
    options={options.map((label, index) => ({ id: String(index), label }))}
    selectedOption={prediction?.toString() ?? null}
    correctOption={isAwaitingPrediction ? null : String(lesson.answer)}
    disabled={!isAwaitingPrediction}
    onChoose={predict}
    columns={options.length}
  />
  {#if page?.action && isAwaitingPrediction}
    <p>
      {t('lesson.act', { action: formatAction(page.action, t), hasGuess: String(prediction !== undefined) })}
    </p>
  {/if}
</section>

<style>
  p {
    margin-top: 2px;
    color: var(--text-2);
  }
</style>
