<script lang="ts">
  /** Findings of one kind, folded into a row that counts them and names their subjects. Errors and a lone group start unfolded. */
  import { untrack } from 'svelte';
  import { partitionName } from '#core/base/topic-partition.ts';
  import type { FindingView } from '#core/lab-api/views/diagnosis-views.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import { useDiagnosis } from './diagnosis-store.svelte.ts';
  import FindingCard from './FindingCard.svelte';
  import SeverityIcon from './SeverityIcon.svelte';

  interface Props {
    readonly key: string;
    readonly findings: readonly FindingView[];
    readonly onAbort: (finding: FindingView) => void;
  }

  const { key, findings, onAbort }: Props = $props();
  const diagnosis = useDiagnosis();
  const text = useText();
  const [first] = $derived(findings);
  const subjects = $derived(
    new Set(
      findings.flatMap(({ transactionalId, evidence }) => transactionalId ?? evidence.map(partitionName)),
    ),
  );
  const isAlone = $derived(findings.length === diagnosis.result?.findings.length);
  // A single finding that the user may be reading stays visible when a second one joins it.
  let isOpen = $state(
    untrack(
      () =>
        findings.length === 1 || (diagnosis.openGroups.get(key) ?? (first?.severity === 'error' || isAlone)),
    ),
  );
</script>

{#snippet cards()}
  {#each findings as finding, i (i)}
    <FindingCard {finding} onAbort={() => onAbort(finding)} />
  {/each}
{/snippet}

{#if findings.length === 1}
  {@render cards()}
{:else if first}
  {const { severity, title } = $derived(first)}
  <details
    bind:open={isOpen}
    ontoggle={({ currentTarget }) => diagnosis.openGroups.set(key, currentTarget.open)}
  >
    <summary>
      <b><SeverityIcon {severity} />{text.t(`findings.severity.${severity}`)}: {text.format(title)}</b>
      {text.t('findings.count', { count: findings.length })}
      <span class="faint">{[...subjects].join(', ')}</span>
    </summary>
    <div>{@render cards()}</div>
  </details>
{/if}

<style>
  summary {
    padding: 12px;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
    cursor: pointer;
    outline-offset: -2px;
  }
  b {
    display: inline-flex;
    gap: 7px;
    align-items: center;
    margin-right: 8px;
    font-size: var(--fs-read);
    vertical-align: bottom;
  }
  span {
    margin-left: 8px;
  }
  div {
    margin-left: 16px;
    border-left: 1px solid var(--line);
  }
</style>
