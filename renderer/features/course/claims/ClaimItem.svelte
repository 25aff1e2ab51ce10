<script lang="ts">
  /** What courses say, what Kafka does, and the scenarios that check or measure it on this computer. */

  import type { Snippet } from 'svelte';
  import { formatMessage } from '#core/base/format-message.ts';
  import type { InputOf } from '#core/lab-api/contract.ts';
  import {
    CLAIM_MESSAGES,
    formatVariant,
    type Judgement,
    judgeClaim,
    judgeMisconception,
  } from '#core/lab-api/texts/claim-messages.ts';
  import type { Statement } from '#core/lab-api/views/scenario-text.ts';
  import type { ClaimId } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatFailureDetails } from '../../../i18n/format-errors.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import ErrorBlock from '../../../ui/ErrorBlock.svelte';
  import Progress from '../../../ui/Progress.svelte';
  import ClaimChart from './ClaimChart.svelte';
  import ClaimJudgement from './ClaimJudgement.svelte';
  import ClaimResult from './ClaimResult.svelte';
  import { STATUS_GLYPHS } from './claim-results.ts';

  const { claim, children }: { readonly claim: ClaimId; readonly children?: Snippet } = $props();
  const labWindow = useLabWindow();
  const { course, session } = labWindow;
  const text = useText();
  const { t } = text;
  const courseText = $derived(course.claimText.value?.[text.language]);
  const claimText = $derived(courseText?.claims[claim]);
  const view = $derived(course.scenarios.value);
  const scenarios = $derived(view?.scenarios.filter(({ claims }) => claims.includes(claim)) ?? []);
  const allVariants = $derived(scenarios.flatMap(({ variants }) => variants));
  const runs = $derived(
    (view?.lastRuns ?? []).flatMap((run) => {
      const outcome = run.outcomes.find((each) => each.claim === claim);
      if (outcome === undefined) return [];
      const checks = run.steps.flatMap((step) => step.checks).filter((check) => check.claim === claim);
      const variant = formatVariant(run, allVariants);
      return {
        ...run,
        outcome,
        checks,
        variant,
        text: courseText?.scenarios[run.scenario],
        language: text.language,
      };
    }),
  );
  /** The runs that test the claim itself, not a part of its note. */
  const claimRuns = $derived(runs.filter((run) => run.text?.statement === undefined));

  /** Cancels the running scenario, whose load would distort a measurement, and starts `next`. */
  async function replaceRun(next: InputOf<'scenarios.run'> | null): Promise<void> {
    await labWindow.attempt(async () => {
      await session.call('scenarios.cancel', null);
      if (next) await session.call('scenarios.run', next);
    });
    await course.scenarios.reload();
  }
</script>

{#snippet quote({ status = 'true', statement, note }: Statement, judgements: readonly Judgement[])}
  <section>
    <p>
      <small><Chip glyph={STATUS_GLYPHS[status]} label={t(`claims.status.${status}`)} /></small>
      {status === 'true' ? statement : `“${statement}”`}
    </p>
    {#each new Map(judgements.map((each) => [each.sentence, each])) as [sentence, judgement] (sentence)}
      <ClaimJudgement {judgement} {status} />
    {/each}
  </section>
  <p>
    {#if note}
      <small>{t(status === 'true' ? 'claims.details' : 'claims.actual')}</small> {note}
    {/if}
  </p>
{/snippet}

{#snippet result(run: (typeof runs)[number])}
  <div class="result">
    <b>{formatMessage(CLAIM_MESSAGES[text.language].observed, { variant: run.variant })}</b>
    {#if run.error}
      <ErrorBlock isBar title={t('lesson.error')} {...formatFailureDetails(run.error, text)} />
    {/if}
    {#each run.charts as chart (chart.id)}
      <ClaimChart scenario={run.scenario} {chart} scenarioText={run.text} />
    {/each}
    <ClaimResult {run} />
  </div>
{/snippet}

<article aria-label={claim}>
  <span class="id mono faint">{claim}</span>
  {#each claimText?.misconceptions ?? [] as each (each.statement)}
    {@render quote(
      each,
      claimRuns.map((run) => judgeMisconception(each, run)),
    )}
  {/each}
  {#if claimText}
    {@render quote(claimText, claimRuns.map(judgeClaim))}
  {/if}
  {#each scenarios as { id, variants } (id)}
    {const ownRuns = $derived(runs.filter(({ scenario }) => scenario === id))}
    {const statement = $derived(courseText?.scenarios[id]?.statement)}
    {#if statement}
      {@render quote({ statement }, ownRuns.map(judgeClaim))}
    {/if}
    <div class="row">
      {#if view?.current?.scenario === id}
        {const { steps } = $derived(view.current)}
        {const step = $derived(Math.max(1, steps.filter(({ state }) => state !== 'waiting').length))}
        <Progress label={t('lesson.running')} value={null} />
        <span role="status">{t('scenarios.step', { step, count: steps.length })}</span>
        <Button size="small" onclick={() => replaceRun(null)}>{t('action.cancel')}</Button>
      {:else}
        <!-- The other versions are offered once there is a result to compare them with. -->
        {#each ownRuns.length > 0 ? variants : variants.slice(0, 1) as variant (formatVariant(variant))}
          {const { profile, transactionVersion } = $derived(variant)}
          <Button
            size="small"
            onclick={() => replaceRun({ scenario: id, variant: { profile, transactionVersion } })}
          >
            {variants.length > 1
              ? t('claims.checkVariant', { variant: formatVariant(variant, variants) })
              : t('claims.check')}
          </Button>
        {/each}
      {/if}
      {#if scenarios.length > 1}
        <span>{courseText?.scenarios[id]?.title}</span>
      {/if}
    </div>
    {#each ownRuns as run (run.runId)}
      {@render result(run)}
    {/each}
  {/each}
  {#if children}
    <div class="row">{@render children()}</div>
  {/if}
</article>

<style>
  article {
    position: relative;
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px 24px;
    margin-top: 6px;
    padding: 10px 14px;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  p {
    font-size: var(--fs-read);
    line-height: var(--lh-read);
  }
  small {
    display: flex;
    align-items: center;
    min-height: 1.5rem;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .id {
    position: absolute;
    top: 10px;
    right: 14px;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    align-items: center;
    gap: 8px;
  }
  .result {
    display: grid;
    grid-column: 1 / -1;
    gap: 8px;
  }
</style>
