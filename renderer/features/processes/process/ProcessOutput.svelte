<script lang="ts">
  /** The output of a process. A line that refers to a request selects it. */
  import type { OutputLine } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatRelativeTime } from '../../../i18n/format-units.ts';

  const { lines }: { readonly lines: readonly OutputLine[] } = $props();
  const labWindow = useLabWindow();
</script>

<ol class="mono">
  {#each lines as line, i (i)}
    <li class={line.tone}>
      <time>{formatRelativeTime(line.atMs, labWindow.runStartMs)}</time>
      {#if line.frame !== null}
        {const frame = $derived(line.frame)}
        <button type="button" onclick={() => labWindow.selectFrame(frame)}>{line.text}</button>
      {:else}
        <span>{line.text}</span>
      {/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    padding: 8px 10px;
    border-radius: var(--r-2);
    background: var(--bg-well);
    font-size: var(--fs-dense);
    line-height: 1.5;
  }
  li {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 10px;
    align-items: center;
    overflow-wrap: anywhere;
  }
  button {
    min-height: 24px;
    padding: 0;
    text-align: left;
  }
  button:hover {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  time {
    color: var(--text-3);
  }
  span,
  button {
    color: var(--text-2);
  }
  .signal span {
    color: var(--process-paused);
  }
  .good :is(span, button) {
    color: var(--status-committed);
  }
  .rejected :is(span, button) {
    color: var(--status-rejected);
  }
</style>
