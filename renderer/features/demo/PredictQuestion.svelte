<script lang="ts">
  /** The quiz before the zombie's write. The correct option is the error code that the broker returned. */
  import { type DemoValues, toTextParams } from '#core/lab-api/views/demo-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import QuestionOptions from '../../ui/controls/QuestionOptions.svelte';
  import { PREDICTIONS } from './demo-store.svelte.ts';

  interface Props {
    readonly values: DemoValues;
    /** Shows only the options, large enough for an audience. */
    readonly isStage?: boolean;
  }

  const { values, isStage = false }: Props = $props();
  const { demo } = useLabWindow();
  const text = useText();
  const params = $derived(toTextParams(values));
  const correctOption = $derived(
    PREDICTIONS.find((option) => option === String(values.rejectedCode)) ?? null,
  );
  const isAnswered = $derived(correctOption !== null);
</script>

<fieldset class={{ stage: isStage }}>
  <legend class={{ 'sr-only': isStage }}>{text.t('demo.question', params)}</legend>
  <QuestionOptions
    options={PREDICTIONS.map((id) => ({ id, label: text.t(`demo.question.${id}`) }))}
    selectedOption={demo.prediction}
    {correctOption}
    disabled={isAnswered}
    onChoose={(option) => (demo.prediction = option)}
  />
</fieldset>
{#if !isStage && isAnswered && demo.prediction !== null}
  <p>
    {text.t(demo.prediction === correctOption ? 'demo.question.correct' : 'demo.question.incorrect', params)}
  </p>
{/if}

<style>
  fieldset {
    /* The enlarged figure would cover the top border of the answers. */
    position: relative;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    margin-bottom: 8px;
    font-weight: var(--fw-strong);
  }
  .stage {
    --fs-dense: 1em;
    font-size: calc(18 * var(--unit));
    line-height: 1.2;
  }
  fieldset :global(.options) {
    grid-template-columns: 10fr 11fr 17fr 13fr;
  }
  @media (max-aspect-ratio: 3 / 2) {
    .stage :global(.options) {
      grid-template-columns: repeat(2, auto);
    }
  }
  p {
    color: var(--text-2);
  }
  @media (max-width: 939px) {
    fieldset :global(.options) {
      grid-template-columns: repeat(2, auto);
    }
  }
</style>
