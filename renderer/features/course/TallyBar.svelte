<script lang="ts">
  /** The number of claims with each result, as a bar and as text. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { CLAIM_STATUSES } from './claim-results.ts';

  const { scenarios } = useLabWindow();
  const text = useText();
  const tally = $derived(CLAIM_STATUSES.map((status) => ({ status, count: scenarios.countClaims(status) })));
</script>

<div class="tally">
  <div class="bar" aria-hidden="true">
    {#each tally as { status, count } (status)}
      {#if count > 0}
        <i class={status} style:flex-grow={count}></i>
      {/if}
    {/each}
  </div>
  <ul>
    {#each tally as { status, count } (status)}
      <li>
        <Glyph name={status} size={12} /> <b>{count}</b> {text.t(`glyph.${status}`)}
      </li>
    {/each}
  </ul>
</div>

<style>
  .tally {
    display: flex;
    flex: none;
    align-items: center;
    gap: 20px;
  }
  .bar {
    display: flex;
    flex: 1;
    gap: 2px;
    height: 10px;
    min-width: 120px;
  }
  i {
    border-radius: 2px;
    transition: flex-grow var(--ms-2);
  }
  .holds {
    background: var(--result-holds);
  }
  .depends {
    background: repeating-linear-gradient(90deg, var(--result-depends) 0 5px, transparent 5px 8px);
  }
  .contradicted {
    background: repeating-linear-gradient(135deg, var(--text-2) 0 3px, transparent 3px 5px);
  }
  .fails {
    background: var(--result-fails);
  }
  .observed {
    background: var(--text-2);
  }
  .inconclusive {
    border: 1px dashed var(--text-2);
  }
  .notRun {
    border: 1px solid var(--line-strong);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 6px;
    color: var(--text-2);
    white-space: nowrap;
  }
  b {
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
</style>
