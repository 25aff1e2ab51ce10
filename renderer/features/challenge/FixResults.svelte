<script lang="ts">
  /** The test of a fix: its result, its trials and, once it passes, the explanation. */
  import type { ChallengeTrial } from '#core/lab-api/views/challenge-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import TermText from '../../ui/terms/TermText.svelte';
  import TrialGrid from '../verify/TrialGrid.svelte';
  import type { GridTrial } from '../verify/trial-grid.ts';
  import type { ChallengeStore } from './challenge-store.svelte.ts';

  const NAMED_TRIALS = ['baseline', 'attack'] as const;

  const { store }: { readonly store: ChallengeStore } = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const { t } = text;
  const { search } = $derived(store);
  const status = $derived(search?.status ?? 'idle');
  const cells = $derived(search?.cells ?? []);
  const finished = $derived(
    [search?.baseline, search?.attack, ...cells.map(({ trial }) => trial)].flatMap((trial) => trial ?? []),
  );
  const counts = $derived({
    count: finished.length,
    failed: finished.filter(({ result }) => result !== 'passed').length,
  });
  const trials = $derived(
    cells.map(({ api, nth, fault, trial }, id) => ({
      id,
      row: `${api} #${nth}`,
      column: t(`challenge.move.${fault}`),
      ...describeTrial(trial),
    })),
  );

  function describeTrial(trial: ChallengeTrial | null): Pick<GridTrial, 'status' | 'anomaly'> {
    if (trial === null) return { status: 'pending' };
    if (trial.result === 'passed') return { status: 'passed' };
    return { status: 'failed', anomaly: t(`challenge.result.${trial.result}`) };
  }

  function open(trial: ChallengeTrial | null | undefined): void {
    if (trial) void labWindow.attempt(() => store.openTrial(trial));
  }
</script>

<section aria-busy={status === 'running'}>
  <header>
    <h2 aria-live="polite">{t(`challenge.search.${status}`, counts)}</h2>
    <Button
      kind={status === 'idle' ? 'primary' : 'normal'}
      onclick={() =>
        status === 'running' ? store.discardSearch() : labWindow.attempt(() => store.testFix())}
      {@attach (button) => {
        if (document.activeElement === document.body) button.focus();
      }}
    >
      {t(status === 'running' ? 'challenge.stop' : 'challenge.test')}
    </Button>
    <p>{t(`challenge.search.${status}.detail`, counts)}</p>
  </header>
  <div class="button-row">
    {#each NAMED_TRIALS as name (name)}
      {const trial = $derived(search?.[name])}
      {#if trial}
        <Button onclick={() => open(trial)}>
          {t(`challenge.trial.${name}`)}
          <Chip
            glyph={trial.result === 'passed' ? 'holds' : 'fails'}
            label={t(`challenge.result.${trial.result}`)}
            isFlat
          />
        </Button>
      {/if}
    {/each}
  </div>
  {#if trials.length > 0}
    <div><TrialGrid {trials} selectedId={null} onSelect={(id) => open(cells[id]?.trial)} /></div>
  {/if}
  {#if status === 'passed' || (status === 'idle' && store.isSolved)}
    <div class="explanation">
      {#if status === 'idle'}
        <b>{t('challenge.solvedBefore')}</b>
      {/if}
      <p><TermText text={store.challenge.text[text.language].explanation} /></p>
      <Button kind="primary" onclick={() => labWindow.course.continueChapter()}
        >{t(labWindow.course.nextChallenge ? 'challenge.nextChallenge' : 'lesson.finish')}</Button
      >
    </div>
  {/if}
</section>

<style>
  section,
  .explanation {
    display: grid;
    gap: 14px;
    padding: 16px;
  }
  header {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: center;
    gap: 6px 16px;
  }
  h2 {
    font-size: var(--fs-title);
    font-weight: var(--fw-strong);
  }
  header p {
    grid-column: 1 / -1;
    color: var(--text-2);
  }
  section p {
    font-size: var(--fs-read);
    line-height: 1.55;
  }
  .explanation {
    justify-items: start;
    border-radius: var(--r-2);
    background: var(--status-committed-tint);
  }
</style>
