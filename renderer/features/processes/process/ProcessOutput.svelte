<script lang="ts">
  /**
   * The last lines of a process's output, with a hatched background while the process is paused. Lines that refer to a
   * request are buttons, which share one tab stop and are navigated with the arrow keys.
   */
  import type { OutputLine } from '#core/lab-api/views/lab-views.ts';
  import { formatRunTime } from '../../../i18n/format-units.ts';

  interface Props {
    readonly label: string;
    readonly lines: readonly OutputLine[];
    readonly startedAtMs: number;
    readonly lineCount: number;
    readonly isPaused: boolean;
    /** A status line shown after the output, such as the time spent paused. */
    readonly statusLine: string | null;
    readonly isCompact: boolean;
    readonly onOpenFrame: (frame: number) => void;
  }

  const { label, lines, startedAtMs, lineCount, isPaused, statusLine, isCompact, onOpenFrame }: Props =
    $props();

  const shown = $derived.by(() => {
    const count = Math.max(1, statusLine === null ? lineCount : lineCount - 1);
    return lines.slice(-count).map((line, index) => ({ line, key: lines.length - count + index }));
  });

  let list: HTMLElement | undefined = $state();
  /** The last focused line, which remains the tab stop. By default the newest link is the tab stop. */
  let focusedKey = $state<number | null>(null);
  const tabStopKey = $derived.by(() => {
    const links = shown.filter(({ line }) => line.frame !== null).map(({ key }) => key);
    return focusedKey !== null && links.includes(focusedKey) ? focusedKey : (links.at(-1) ?? null);
  });

  function onKeyDown(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const step = event.key === 'ArrowUp' ? -1 : event.key === 'ArrowDown' ? 1 : 0;
    if (step === 0) return;
    const links = [...(list?.querySelectorAll<HTMLElement>('button') ?? [])];
    links[links.indexOf(event.currentTarget) + step]?.focus();
    event.preventDefault();
    event.stopPropagation();
  }

  /** Animates the hatch when the process pauses, but not when an already paused card is mounted. */
  let animatesHatch = $state(false);
  let wasPaused: boolean | undefined;
  $effect.pre(() => {
    animatesHatch = isPaused && wasPaused === false;
    wasPaused = isPaused;
  });
</script>

<div class={['output', { compact: isCompact }]} style:--lines={lineCount}>
  {#if isPaused}
    <div class={['hatch', { sweeps: animatesHatch }]}></div>
  {/if}
  <ol bind:this={list} aria-label={label}>
    {#each shown as { line, key } (key)}
      <li class={line.tone}>
        <time>{formatRunTime(line.atMs - startedAtMs)}</time>
        {#if line.frame !== null}
          {@const frame = line.frame}
          <button
            type="button"
            title={line.text}
            tabindex={key === tabStopKey ? 0 : -1}
            onfocus={() => (focusedKey = key)}
            onkeydown={onKeyDown}
            onclick={() => onOpenFrame(frame)}
          >
            {line.text}
          </button>
        {:else}
          <span title={line.text}>{line.text}</span>
        {/if}
      </li>
    {/each}
    {#if statusLine !== null}
      <li class="signal"><time></time><span>{statusLine}</span></li>
    {/if}
  </ol>
</div>

<style>
  .output {
    position: relative;
    flex: 1;
    min-height: calc(var(--lines) * 1.45em + 15px);
    padding: 7px 10px 8px;
    background: var(--bg-well);
    color: var(--text-2);
    font: var(--fs-dense) / 1.45 var(--font-mono);
  }
  .compact {
    min-height: calc(var(--lines) * 1.36em + 10px);
    padding-block: 5px;
    line-height: 1.36;
  }
  .hatch {
    position: absolute;
    inset: 0;
    background: repeating-linear-gradient(45deg, transparent 0 9px, var(--process-paused-tint) 9px 11px);
    pointer-events: none;
  }
  .sweeps {
    animation: sweep var(--ms-3) var(--ease-inout);
  }
  @keyframes sweep {
    from {
      clip-path: inset(0 100% 0 0);
    }
    to {
      clip-path: inset(0);
    }
  }
  ol {
    position: relative;
  }
  li {
    display: flex;
    gap: 10px;
  }
  time {
    flex: none;
    min-width: 8ch;
    color: var(--text-3);
    text-align: right;
  }
  span,
  button {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  button {
    padding: 0;
    color: inherit;
    text-align: left;
  }
  button:hover {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .good {
    color: var(--status-committed);
  }
  .rejected {
    color: var(--status-rejected);
  }
  .signal {
    color: var(--process-paused);
  }
</style>
