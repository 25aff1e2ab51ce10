<script lang="ts">
  /** A producer process: its identity, epoch, latest transaction and output. */

  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { formatSeconds } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import TimeoutCountdown from '../../transactions/TimeoutCountdown.svelte';
  import { formatExit } from '../inspector/process-details.ts';
  import EpochLine from './EpochLine.svelte';
  import ProcessOutput from './ProcessOutput.svelte';
  import { compareEpoch, describeOutcome, describeProcessState } from './producer-state-labels.ts';

  interface Props {
    readonly process: ProcessView;
    readonly nowMs: number;
    /** Output lines shown. */
    readonly lineCount: number;
    readonly isCompact: boolean;
    /** Text shown instead of the output before the process starts. */
    readonly note: string;
  }

  const { process, nowMs, lineCount, isCompact, note }: Props = $props();
  const labWindow = useLabWindow();
  const { selection } = labWindow;
  const text = useText();
  const isSelected = $derived(
    selection.current?.kind === 'process' && selection.current.process === process.id,
  );
  const label = $derived(toProcessLabel(process.id));
  const outcome = $derived(describeOutcome(process, text.t));
  const isStarted = $derived(process.state !== 'notStarted');
  const { glyph, label: stateLabel } = $derived(describeProcessState(process, text.t));
  const secondsInState = $derived(formatSeconds(nowMs - process.sinceMs, 0));
  const chipLabel = $derived(
    process.state === 'paused'
      ? text.t('process.pausedFor', { state: stateLabel, seconds: secondsInState })
      : stateLabel,
  );
  const osProcessLabel = $derived.by(() => {
    const { exit, osPid } = process;
    if (exit) return formatExit(process, text);
    return osPid === null ? '' : text.t('process.osProcess', { osPid });
  });
</script>

{#snippet heading()}
  <span class="badge" aria-hidden="true">{label}</span>
  <span class="title"><b title={process.name}>{process.name}</b><span>{osProcessLabel}</span></span>
{/snippet}

<section
  class={['card', process.state, { compact: isCompact, selected: isSelected }]}
  aria-label={text.t('process.name', { id: label, state: stateLabel })}
>
  <header>
    {#if isStarted}
      <button
        type="button"
        class="identity"
        onclick={() => selection.select({ kind: 'process', process: process.id })}
        aria-pressed={isSelected}
      >
        {@render heading()}
      </button>
    {:else}
      <span class="identity">{@render heading()}</span>
    {/if}
    <Chip {glyph} label={chipLabel} />
  </header>
  {#if isStarted}
    <EpochLine
      epoch={process.clientState?.epoch}
      producerId={process.clientState?.producerId}
      isStale={compareEpoch(process) === 'stale'}
    >
      {#if outcome}
        <Chip {...outcome} isFlat />
      {/if}
    </EpochLine>
    <ProcessOutput
      label={text.t('process.output', { id: label })}
      lines={process.output}
      startedAtMs={labWindow.runStartMs}
      {lineCount}
      isPaused={process.state === 'paused'}
      statusLine={process.state === 'paused'
        ? text.t('process.pausedOutput', { seconds: secondsInState })
        : null}
      {isCompact}
      onOpenFrame={(frame) => labWindow.selectFrame(frame)}
    />
    {#if process.openTransaction !== null}
      <div class="timeout">
        <TimeoutCountdown transaction={process.openTransaction} {nowMs} />
      </div>
    {/if}
  {:else}
    <p class="waiting">{note}</p>
  {/if}
</section>

<style>
  .card {
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 168px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--bg-2);
    box-shadow: var(--shadow-1);
  }
  .compact {
    min-height: 146px;
  }
  header {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 0 8px;
    align-items: center;
    justify-content: space-between;
    min-height: 38px;
    padding: 0 8px 0 10px;
    border-bottom: 1px solid var(--line);
  }
  .compact header {
    min-height: 34px;
  }
  .identity {
    display: flex;
    gap: 8px;
    align-items: center;
    min-width: 0;
    padding: 2px 0;
    text-align: left;
  }
  .badge {
    display: grid;
    flex: none;
    place-items: center;
    min-width: 22px;
    height: 22px;
    padding: 0 2px;
    border-radius: 11px;
    background: var(--text-1);
    color: var(--bg-1);
    font: var(--fw-strong) 0.75rem / 1 var(--font-mono);
  }
  .title {
    display: flex;
    flex-direction: column;
    min-width: 0;
    line-height: 1.15;
  }
  .title b {
    overflow: hidden;
    font-weight: var(--fw-strong);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .title span {
    color: var(--text-3);
    font: var(--fs-micro) / 1.15 var(--font-mono);
    white-space: nowrap;
  }
  .timeout {
    padding: 4px 10px;
    border-top: 1px solid var(--line);
  }
  .notStarted {
    border-style: dashed;
    background: transparent;
    box-shadow: none;
  }
  .notStarted .badge {
    background: none;
    box-shadow: inset 0 0 0 1.5px var(--line-strong);
    color: var(--text-3);
  }
  .paused {
    border-color: color-mix(in srgb, var(--process-paused) 55%, var(--line));
  }
  .paused header {
    background: var(--process-paused-tint);
  }
  .paused .badge {
    background: var(--process-paused);
    color: var(--status-on);
  }
  .fenced {
    border-color: color-mix(in srgb, var(--process-fenced) 60%, var(--line));
  }
  .fenced .badge {
    background: none;
    box-shadow: inset 0 0 0 1.8px var(--process-fenced);
    color: var(--process-fenced);
  }
  .dead .badge {
    background: var(--process-dead);
  }
  .selected {
    border-color: var(--accent);
    box-shadow: 0 0 0 1px var(--accent);
  }
  button.identity:hover b {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .waiting {
    margin: auto 0;
    padding: 0 12px 12px;
    color: var(--text-2);
  }
</style>
