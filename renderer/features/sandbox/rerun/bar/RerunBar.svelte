<script lang="ts">
  import type { RerunView } from '#core/lab-api/experiment/experiment-contract.ts';
  /** The experiment that the lab plays: its next step and what went differently or, at its end, the verdict with its buttons. */
  import { describePlayed, describeStep } from '#core/lab-api/texts/experiment/describe-steps.ts';
  import { useLabWindow } from '../../../../app/lab-window.svelte.ts';
  import { useText } from '../../../../i18n/use-text.svelte.ts';
  import Button from '../../../../ui/controls/Button.svelte';
  import Spinner from '../../../../ui/Spinner.svelte';
  import GuideBar from '../../next/GuideBar.svelte';
  import NextButton from '../../next/NextButton.svelte';
  import { useRerun } from './rerun-store.svelte.ts';

  const { view, isOnSlide }: { readonly view: RerunView; readonly isOnSlide: boolean } = $props();
  const labWindow = useLabWindow();
  const { cursor } = labWindow;
  const rerun = useRerun();
  const text = useText();
  const { t } = text;
  const { next, end } = $derived(view);
  // A tick would be taken to approve of what the headline says.
  const endStatus = $derived(end?.isAsExpected ? 'ended' : 'missed');

  /** The latest difference since the previous press. A new timeout precedes the step of its number. */
  const note = $derived.by(() => {
    const { newTimeout, played } = view;
    const timeout = newTimeout && {
      number: newTimeout.number,
      text: t('rerun.newTimeout', { ...newTimeout, step: describeStep(newTimeout.step, text.language) }),
    };
    const differences = played
      .filter(({ number, status }) => number >= rerun.lastNumber && status !== 'same')
      .map((each) => ({ number: each.number, text: describePlayed(each, text.language, text.format) }));
    const latest = differences.findLast((each) => each.text);
    if (timeout && timeout.number > (latest?.number ?? rerun.lastNumber - 1)) return timeout.text;
    return latest && t('rerun.note', latest);
  });
</script>

<GuideBar
  {isOnSlide}
  status={cursor.isPast ? undefined : end ? endStatus : 'running'}
  label={t('rerun.guide')}
  closeLabel={t('rerun.close')}
  onClose={() => rerun.stop()}
>
  {#if cursor.isPast}
    {t('rerun.rewound')}
  {:else}
    <span class="step">
      {#if next}
        {const step = $derived(describeStep(next.step, text.language, view.addedCount > 0))}
        <b>{t('stepper.step', { step: next.number, count: view.stepCount })}</b>
        <span class="truncate" title={step}>{step}</span>
        {#if rerun.isBusy}
          <span class="waiting"
            ><Spinner width={28} />{t(rerun.isQueued ? 'rerun.queued' : 'rerun.waiting')}</span
          >
        {/if}
      {:else if end}
        <b>{end.headline[text.language]}</b>
      {/if}
    </span>
    <span class="note">{note}</span>
  {/if}
  {#snippet actions()}
    {#if !cursor.isPast}
      {#if end && !isOnSlide}
        <Button onclick={() => labWindow.openExport()}>{t('recipe.export')}</Button>
      {/if}
      <NextButton name="recipeStep">{t(end ? 'rerun.showResult' : 'rerun.play')}</NextButton>
    {/if}
  {/snippet}
</GuideBar>

<style>
  .step {
    display: flex;
    contain: inline-size;
  }
  b:not(:only-child) {
    flex: none;
  }
  /* Most steps settle at once, and the text would only flicker. */
  .waiting {
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
    margin-left: auto;
    padding-inline: 8px;
    color: var(--text-2);
    animation: appear 300ms step-end;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
  .note {
    color: var(--status-open);
  }
</style>
