<script lang="ts">
  import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
  import type { CheckLink, ScenarioCheckView, ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import Glyph from '../../../drawings/glyphs/Glyph.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  /** A run's checks, with expected and observed values and links to the underlying data. */
  import WrappableText from '../../../ui/WrappableText.svelte';
  import { RESULT_GLYPHS } from '../claim-results.ts';
  import SourceLabels from '../SourceLabels.svelte';

  interface Props {
    readonly run: ScenarioRunView;
    readonly messages: ScenarioText | undefined;
  }

  const { run, messages }: Props = $props();
  const labWindow = useLabWindow();
  const text = useText();
  /** Equal values longer than this are shown once, across both columns. */
  const UNMERGED_CHARACTERS_MAX = 40;
  const checks = $derived(run.steps.flatMap((step) => step.checks));

  /** Opens the batch, request, process or transaction that a scenario check refers to. */
  async function openReference(ref: CheckLink): Promise<void> {
    if (ref.kind === 'batch') await labWindow.openBatch(ref, ref.baseOffset);
    else if (ref.kind === 'frame') labWindow.selectFrame(ref.frame);
    else if (ref.kind === 'process') labWindow.selection.select({ kind: 'process', process: ref.process });
    else await labWindow.openTransaction(ref.transactionalId);
  }

  function getTitle(check: ScenarioCheckView): string {
    return messages?.checks[check.id] ?? check.id;
  }
</script>

{#snippet observed(check: ScenarioCheckView)}
  <span class="mono"><WrappableText value={check.observed} /></span>
  <SourceLabels sources={check.sources.filter((source) => source !== 'measured')} />
{/snippet}

{#if checks.length === 0}
  <p>{text.t('scenarios.noChecks')}</p>
{:else}
  <table>
    <thead>
      <tr>
        <th scope="col">{text.t('scenarios.assertion')}</th>
        <th scope="col">{text.t('scenarios.expected')}</th>
        <th scope="col">{text.t('scenarios.observed')}</th>
        <th scope="col"><span class="sr-only">{text.t('scenarios.resultLabel')}</span></th>
        <th scope="col"><span class="sr-only">{text.t('scenarios.sourceColumn')}</span></th>
      </tr>
    </thead>
    <tbody>
      {#each checks as check, i (i)}
        <tr>
          <th scope="row"><span class="claim mono">{check.claim}</span> {getTitle(check)}</th>
          {#if check.expected === check.observed && check.observed.length > UNMERGED_CHARACTERS_MAX}
            <td class="value" colspan="2">{@render observed(check)}</td>
          {:else}
            <td class="value mono"><WrappableText value={check.expected || '–'} /></td>
            <td class="value">{@render observed(check)}</td>
          {/if}
          <td class="result">
            <Glyph name={RESULT_GLYPHS[check.result]} size={12} />
            <span class={{ 'sr-only': check.result === 'passed' }}
              >{text.t(`scenarios.result.${check.result}`)}</span
            >
          </td>
          <td>
            {#if check.refs[0]}
              {@const ref = check.refs[0]}
              <button
                type="button"
                class="link"
                aria-label="{text.t('scenarios.open')}: {getTitle(check)}"
                onclick={() => void openReference(ref)}
              >
                {text.t('scenarios.open')}
              </button>
            {/if}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  p {
    padding: 12px;
    color: var(--text-3);
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 5px 10px;
    border-bottom: 1px solid var(--line);
    font-weight: var(--fw-normal, 400);
    text-align: left;
    vertical-align: top;
    overflow-wrap: anywhere;
  }
  thead th {
    position: sticky;
    top: 0;
    background: var(--bg-2);
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  tbody th {
    width: 36%;
  }
  .result {
    color: var(--text-2);
    font-size: var(--fs-dense);
    white-space: nowrap;
  }
  .value {
    max-width: 24ch;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .claim {
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  button {
    white-space: nowrap;
  }
</style>
