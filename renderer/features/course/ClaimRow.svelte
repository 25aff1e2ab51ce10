<script lang="ts">
  /** A claim's ID, text and result. */
  import type { ClaimId } from '#core/lab-api/views/scenario-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import { GLYPH_COLOURS } from '../../drawings/glyphs/glyph-name.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import { formatClaimResult } from './claim-results.ts';

  interface Props {
    readonly claim: ClaimId;
    readonly isSelected: boolean;
    /** Whether this row is the list's tab stop. */
    readonly isTabStop: boolean;
    readonly onKeyDown: (event: KeyboardEvent) => void;
  }

  const { claim, isSelected, isTabStop, onKeyDown }: Props = $props();
  const labWindow = useLabWindow();
  const { scenarios, selection } = labWindow;
  const text = useText();

  const status = $derived(scenarios.getClaimStatus(claim));
  const messages = $derived(scenarios.findClaimText(text.language, claim));
  /** A short label for a version-dependent or measured result. */
  const note = $derived.by(() => {
    const notableRun = scenarios
      .getClaimRuns(claim)
      .find(({ verdict }) => 'version' in verdict || 'value' in verdict);
    return notableRun === undefined ? '' : formatClaimResult(notableRun, text);
  });
  const running = $derived.by(() => {
    const { current } = scenarios;
    return current !== null && scenarios.find(current.scenario)?.claims.includes(claim) ? current : null;
  });
  const step = $derived(
    running === null ? 0 : running.steps.filter(({ state }) => state !== 'waiting').length,
  );
</script>

<div
  class={['row', { selected: isSelected, quiet: status === 'notRun' }]}
  role="option"
  aria-selected={isSelected}
  tabindex={isTabStop ? 0 : -1}
  data-claim={claim}
  title={messages?.statement ?? claim}
  onclick={() => selection.select({ kind: 'claim', claim })}
  ondblclick={() => void labWindow.runClaim(claim)}
  onkeydown={onKeyDown}
>
  <span class="id mono">{claim}</span>
  <span class="description truncate">{messages?.short ?? ''}</span>
  {#if running}
    <Chip glyph="waiting" label={text.t('scenarios.step', { step, count: running.steps.length })} />
  {:else}
    {#if note}
      <span class="note mono truncate" title={note} style:color="var(--{GLYPH_COLOURS[status]})">{note}</span>
    {/if}
    <Glyph name={status} size={12} />
    <span class="sr-only">{text.t(`glyph.${status}`)}</span>
  {/if}
</div>

<style>
  .row {
    display: flex;
    flex: 1 1 0;
    max-height: 25px;
    align-items: center;
    gap: 10px;
    min-height: 18px;
    padding: 0 12px;
    border-left: 2px solid transparent;
    cursor: default;
  }
  .row:hover {
    background: var(--bg-3);
  }
  .selected {
    border-left-color: var(--accent);
    background: var(--accent-tint);
  }
  .id {
    flex: none;
    width: 32px;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  .description {
    flex: 1;
  }
  .quiet .description {
    color: var(--text-2);
  }
  .note {
    flex: none;
    max-width: 50%;
    font-size: var(--fs-dense);
  }
</style>
