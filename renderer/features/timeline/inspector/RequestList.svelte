<script lang="ts">
  /** A list of requests. Clicking one selects it. */
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { FrameView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatErrorLabel, getErrorColour } from '../../../drawings/error-labels.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';

  interface Props {
    readonly frames: readonly FrameView[];
  }

  const { frames }: Props = $props();
  const { selection } = useLabWindow();
  const text = useText();
</script>

<ol class="mono">
  {#each frames as frame}
    <li>
      <button type="button" onclick={() => selection.select({ kind: 'frame', frame })}>
        <span class="faint">{toProcessLabel(frame.processId) ?? '–'}</span>
        <span class="truncate">{frame.api}</span>
        <span class="faint">v{frame.version}</span>
        <span style:color="var(--{getErrorColour(frame.errorCode)})">
          {#if frame.responseSize < 0}
            <span aria-hidden="true">–</span>
            <span class="sr-only">{text.t('inspector.noResponse')}</span>
          {:else}
            <span aria-hidden="true">{frame.errorCode === 0 ? 'ok' : frame.errorCode}</span>
            <span class="sr-only">{formatErrorLabel(frame.errorCode)}</span>
          {/if}
        </span>
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    font-size: var(--fs-dense);
  }
  button {
    display: grid;
    grid-template-columns: 16px minmax(0, 1fr) 32px 26px;
    gap: 6px;
    align-items: center;
    width: 100%;
    height: 24px;
    padding: 0 2px;
    border-radius: var(--r-1);
    text-align: left;
    white-space: nowrap;
  }
  button:hover {
    background: var(--bg-3);
  }
</style>
