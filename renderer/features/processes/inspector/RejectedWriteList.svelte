<script lang="ts">
  /** Rejected writes, newest first. Each button shows one in the inspector. */
  import type { RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatErrorLabel } from '../../../drawings/error-labels.ts';

  interface Props {
    readonly writes: readonly RejectedWriteView[];
  }

  const { writes }: Props = $props();
  const { selection } = useLabWindow();
</script>

<ol class="mono">
  {#each [...writes].reverse() as { id, topic, partition, ordinal, errorCode } (id)}
    <li>
      <button
        type="button"
        aria-current={selection.current?.kind === 'rejectedWrite' && selection.current.id === id}
        onclick={() => selection.select({ kind: 'rejectedWrite', topic, partition, id })}
      >
        {`${topic}-${partition} #${ordinal}`} <span>{formatErrorLabel(errorCode)}</span>
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    max-height: 144px;
    overflow: auto;
    font-size: var(--fs-dense);
  }
  button {
    width: 100%;
    min-height: 24px;
    padding: 2px 8px;
    text-align: left;
    overflow-wrap: anywhere;
  }
  button:is(:hover, [aria-current="true"]) {
    background: var(--bg-3);
  }
  span {
    color: var(--status-rejected);
  }
</style>
