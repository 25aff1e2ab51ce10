<script lang="ts">
  /** The slide that answers a question, with the controls that keep it and play it. */
  import type { Experiment } from '#core/lab-api/experiment/experiment.ts';
  import type { AnswerView } from '#core/lab-api/experiment/experiment-contract.ts';
  import { listTransactions } from '#core/lab-api/experiment/experiment-parts.ts';
  import { KEPT_QUESTIONS_MAX, type TitledQuestion } from '#core/lab-api/experiment/what-if.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Select from '../../../ui/controls/Select.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import TermText from '../../../ui/terms/TermText.svelte';
  import ImageMenu from '../../images/ImageMenu.svelte';
  import KillTable from '../../story/figure/KillTable.svelte';
  import SceneFigure from '../../story/figure/SceneFigure.svelte';
  import { useWhatIf } from './what-if-store.svelte.ts';

  interface Props {
    /** Undefined for the result of a run that was played live. */
    readonly asked: TitledQuestion | undefined;
    readonly answer: AnswerView | undefined;
    readonly experiment: Experiment;
  }

  const { asked, answer, experiment }: Props = $props();
  const labWindow = useLabWindow();
  const whatIf = useWhatIf();
  const text = useText();
  const { t } = text;
  const slide = $derived(answer && 'scene' in answer ? answer : undefined);
  const kills = $derived(slide?.scene.diagram === 'kills' ? slide.scene : undefined);
  let rowIndex = $derived(
    Math.max(
      0,
      kills?.table.rows.findIndex(({ outcomes }) => outcomes.some(({ tone }) => tone === 'fails')) ?? 0,
    ),
  );
  let picture: HTMLElement | undefined = $state();

  function play({ question, title }: TitledQuestion): void {
    const row = kills?.table.rows[rowIndex];
    const heading = (row?.title ?? title)[text.language];
    labWindow.openRerun(labWindow.source.openedId, { question, experiment, heading, choice: row?.choice });
  }
</script>

<section class="fill-column pane" aria-label={t('whatIf.answer')} aria-busy={!answer && !whatIf.isCancelled}>
  <div class="fill-column slide">
    {#if slide}
      {const { headline, body } = $derived(slide.text[text.language])}
      <div class="picture" bind:this={picture}>
        <h2>{headline}</h2>
        <p><TermText text={body} /></p>
        {#if kills}
          <KillTable {...kills} bind:selected={rowIndex} />
        {:else}
          <SceneFigure scene={slide.scene} />
        {/if}
      </div>
    {:else if answer && 'failure' in answer}
      <ErrorBlock title={t('whatIf.noAnswer')} text={text.format(answer.failure)} />
    {:else}
      <EmptyState
        title={t(whatIf.isCancelled ? 'whatIf.cancelled' : 'whatIf.working')}
        text={t('whatIf.simulated')}
      />
    {/if}
  </div>
  <footer>
    {#if asked?.question.kill}
      {const { question } = $derived(asked)}
      {const { process, transaction } = $derived(asked.question.kill)}
      {const all = $derived(listTransactions(experiment.steps, process))}
      {#if all.length > 1}
        <Select
          label={t('whatIf.transaction')}
          isInline
          options={all.map((_, index) => ({ value: String(index), label: String(index + 1) }))}
          value={String(transaction)}
          onChange={(index) =>
            void whatIf.ask({ ...question, kill: { process, transaction: Number(index) } })}
        />
      {/if}
    {/if}
    <span class="space"></span>
    {#if asked}
      {const isKept = $derived(whatIf.isKept(asked.question))}
      <label>
        <input
          type="checkbox"
          checked={isKept}
          disabled={!isKept && (!whatIf.canKeep || (answer && !slide))}
          onchange={() => whatIf.toggleKept(asked.question)}
        >
        {isKept || whatIf.kept.length < KEPT_QUESTIONS_MAX
          ? t('whatIf.keep')
          : t('whatIf.keep.full', { count: KEPT_QUESTIONS_MAX })}
      </label>
    {/if}
    {#if slide}
      <ImageMenu name="what-if" getTarget={() => picture} />
    {/if}
    {#if asked}
      <Button kind="primary" disabled={!slide} onclick={() => play(asked)}>{t('whatIf.play')}</Button>
    {/if}
  </footer>
</section>

<style>
  .pane {
    min-width: 0;
  }
  .slide {
    overflow-y: auto;
  }
  .picture {
    display: grid;
    flex: none;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    padding: 10px 16px;
    background: var(--bg-2);
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--fs-headline);
    font-weight: var(--fw-strong);
  }
  p {
    color: var(--text-2);
  }
  footer,
  label {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  footer {
    flex-wrap: wrap;
    gap: 6px 12px;
    padding: 6px 16px 8px;
  }
</style>
