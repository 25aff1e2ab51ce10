<script lang="ts">
  /** The values that a run observed. An expected value has no tick, which would read as a confirmation of a false claim. */

  import { type ClaimRun, formatCheck } from '#core/lab-api/texts/claim-messages.ts';
  import SourceLabels from './SourceLabels.svelte';

  const { run }: { readonly run: ClaimRun } = $props();
</script>

<SourceLabels sources={run.outcome.sources} />
<dl>
  {#each run.checks as check, i (i)}
    {const [label, value] = $derived(formatCheck(check, run))}
    <div>
      <dt>{label}</dt>
      <dd class={{ failed: check.result === 'failed' }}>{value}</dd>
    </div>
  {/each}
</dl>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr));
    gap: 0 24px;
    padding: 4px 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  dt {
    color: var(--text-2);
  }
  dd {
    margin: 0;
  }
  .failed {
    color: var(--result-fails);
  }
</style>
