<script lang="ts">
  /** The strip of process cards of the sandbox; it scrolls sideways when they do not fit. */
  import type { ProcessView } from '#core/lab-api/views.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import ProcessCard from '../../ui/ProcessCard.svelte';
  import type { ProcessAction } from '../../ui/process-action.ts';

  const labWindow = useLabWindow();
  const { theatre, ticker, selection, frame } = labWindow;
  /** The command under way on each card. */
  let busy: { readonly [process: string]: ProcessAction } = $state.raw({});

  async function act(process: ProcessView, action: ProcessAction): Promise<void> {
    busy = { ...busy, [process.id]: action };
    await labWindow.processAction(process.id, action);
    busy = Object.fromEntries(Object.entries(busy).filter(([id]) => id !== process.id));
  }
</script>

<div class="strip">
  {#each theatre.sandboxProcesses as process (process.id)}
    <ProcessCard
      {process}
      nowMs={ticker.nowMs}
      startedAtMs={labWindow.runStartMs}
      layout="lab"
      lineCount={frame.density === 'compact' ? 2 : 3}
      isCompact={frame.density === 'compact'}
      isSelected={selection.current?.kind === 'process' && selection.current.process === process.id}
      busyAction={busy[process.id] ?? null}
      onAction={(action) => void act(process, action)}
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
