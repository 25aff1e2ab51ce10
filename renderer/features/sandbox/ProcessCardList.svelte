<script lang="ts">
  /** The sandbox's process cards in a horizontally scrolling row. */
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import ProcessCard from '../lab/process/ProcessCard.svelte';
  import type { ProcessAction } from '../lab/process/process-action.ts';

  const labWindow = useLabWindow();
  const { labStore, ticker, selection, layout } = labWindow;
  /** The command in progress, by process ID. */
  let busy: { readonly [process: string]: ProcessAction } = $state.raw({});

  async function runAction(process: ProcessView, action: ProcessAction): Promise<void> {
    busy = { ...busy, [process.id]: action };
    await labWindow.runProcessAction(process.id, action);
    busy = Object.fromEntries(Object.entries(busy).filter(([id]) => id !== process.id));
  }
</script>

<div class="strip">
  {#each labStore.sandboxProcesses as process (process.id)}
    <ProcessCard
      {process}
      nowMs={ticker.nowMs}
      startedAtMs={labWindow.runStartMs}
      layout="lab"
      lineCount={layout.density === 'compact' ? 2 : 3}
      isCompact={layout.density === 'compact'}
      isSelected={selection.current?.kind === 'process' && selection.current.process === process.id}
      busyAction={busy[process.id] ?? null}
      onAction={(action) => void runAction(process, action)}
      onSelect={() => selection.select({ kind: 'process', process: process.id })}
      onOpenFrame={(number) => labWindow.selectFrame(number)}
    />
  {/each}
</div>

<style>
  .strip {
    display: grid;
    flex: none;
    grid-auto-columns: minmax(296px, calc((100% - 2 * var(--gutter)) / 3));
    grid-auto-flow: column;
    gap: var(--gutter);
    overflow-x: auto;
  }
</style>
