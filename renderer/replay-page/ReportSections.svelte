<script lang="ts">
  /** The result of a fault search, with the application's output beside it. */
  import type { ReportSection } from '#core/lab-api/views/replay-views.ts';

  const { sections }: { readonly sections: readonly ReportSection[] } = $props();
  const log = $derived(sections.find(({ kind }) => kind === 'log'));
</script>

{#snippet list(lines: readonly string[])}
  <ul>
    {#each lines as line}
      <li>{line}</li>
    {/each}
  </ul>
{/snippet}

<div class="report">
  <div class="findings">
    {#each sections as { heading, kind, lines }, i (i)}
      {#if kind === 'details'}
        <details>
          <summary>{heading}</summary>
          {@render list(lines)}
        </details>
      {:else if kind === 'list'}
        <section>
          <h2>{heading}</h2>
          {@render list(lines)}
        </section>
      {:else if kind !== 'log'}
        <section>
          <h2>{heading}</h2>
          {#each lines as line}
            <p class={{ mono: kind === 'command' }}>{line}</p>
          {/each}
        </section>
      {/if}
    {/each}
  </div>
  {#if log}
    <section class="log">
      <h2>{log.heading}</h2>
      <textarea class="mono" readonly aria-label={log.heading} value={log.lines.join('\n')}></textarea>
    </section>
  {/if}
</div>

<style>
  .report {
    display: flex;
    flex-wrap: wrap;
    gap: 10px 24px;
    margin-top: 6px;
  }
  .findings,
  section {
    display: flex;
    flex-direction: column;
    gap: 2px;
    min-width: 0;
  }
  .findings {
    flex: 3 1 26rem;
    gap: 8px;
  }
  .log {
    flex: 2 1 22rem;
  }
  h2 {
    font-size: inherit;
  }
  p + p {
    margin-top: 6px;
  }
  ul {
    padding-left: 18px;
    list-style: disc;
  }
  .mono {
    padding: 6px 10px;
    border: 1px solid var(--line);
    border-radius: var(--r-2);
    background: var(--bg-well);
    color: inherit;
    font-size: var(--fs-dense);
  }
  p.mono {
    user-select: all;
  }
  textarea {
    flex: 1;
    min-height: 10rem;
    max-height: 30rem;
    resize: none;
  }
</style>
