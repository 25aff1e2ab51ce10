<script lang="ts">
  /** The quiz before the zombie's write. The correct answer is the error code that the broker returned. */
  import { type DemoValues, toTextParams } from '#core/lab-api/demo-views.ts';
  import type { Prediction } from '../../state/demo.svelte.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import QuestionOptions from '../../ui/QuestionOptions.svelte';

  interface Props {
    readonly values: DemoValues;
  }

  const { values }: Props = $props();
  const { demo } = useLabWindow();
  const text = useText();
  const OPTIONS: readonly Prediction[] = ['append', 'appendAbort', '47', '90'];
  const params = $derived(toTextParams(values));
  const right = $derived(OPTIONS.find((option) => option === String(values.rejectedCode)) ?? null);
  const isAnswered = $derived(right !== null);
</script>

<fieldset>
  <legend class="sr-only">{text.t('demo.ask', params)}</legend>
  <QuestionOptions
    options={OPTIONS.map((id) => ({ id, label: text.t(`demo.ask.${id}`) }))}
    chosen={demo.prediction}
    {right}
    disabled={isAnswered}
    onChoose={(option) => (demo.prediction = option)}
  />
</fieldset>
{#if isAnswered && demo.prediction !== null}
  <p>{text.t(demo.prediction === right ? 'demo.ask.right' : 'demo.ask.wrong', params)}</p>
{/if}

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  p {
    color: var(--text-2);
  }
</style>
