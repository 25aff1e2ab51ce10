<script lang="ts">
  /** One claim: its number, its words, and what its runs have shown. */
  import { claimText } from '#core/lab-api/scenario-text/languages.ts';
  import type { ClaimId } from '#core/lab-api/scenario-views.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import { GLYPH_COLOURS } from '../../drawings/glyphs/glyph-name.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Chip from '../../ui/Chip.svelte';
  import { verdictText } from './rules-text.ts';

  interface Props {
    readonly claim: ClaimId;
    readonly isSelected: boolean;
    /** The keyboard stops here. */
    readonly isStop: boolean;
    readonly onSelect: () => void;
    readonly onOpen: () => void;
    readonly onKeyDown: (event: KeyboardEvent) => void;
  }

  const { claim, isSelected, isStop, onSelect, onOpen, onKeyDown }: Props = $props();
  const { scenarios } = useLabWindow();
  const text = useText();

  const standing = $derived(scenarios.standingOf(claim));
  const words = $derived(claimText(text.language, claim));
  /** The verdict that is not simply "holds", in a word. */
  const note = $derived.by(() => {
    const telling = scenarios.runsOf(claim).find(({ verdict }) => 'version' in verdict || 'value' in verdict);
    if (telling === undefined) return '';
    const label = verdictText(telling.verdict, text);
    const isEmulatedFigure = 'value' in telling.verdict && telling.sources.includes('emulated-brokers');
    return isEmulatedFigure ? `${text.t('scenarios.source.emulated-brokers')}: ${label}` : label;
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
  class={['row', { selected: isSelected, quiet: standing === 'notRun' }]}
  role="option"
  aria-selected={isSelected}
  tabindex={isStop ? 0 : -1}
  data-claim={claim}
  title={words?.says ?? claim}
  onclick={onSelect}
  ondblclick={onOpen}
  onkeydown={onKeyDown}
>
  <span class="id mono">{claim}</span>
  <span class="says">{words?.short ?? words?.says ?? ''}</span>
  {#if running}
    <Chip glyph="waiting" label={text.t('scenarios.step', { step, count: running.steps.length })} />
  {:else}
    {#if note}
      <span class="note mono" title={note} style:color="var(--{GLYPH_COLOURS[standing]})">{note}</span>
    {/if}
    <Glyph name={standing} size={12} />
    <span class="sr-only">{text.t(`glyph.${standing}`)}</span>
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
    border-left-color: var(--chalk);
    background: var(--chalk-wash);
  }
  .id {
    flex: none;
    width: 32px;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  .says {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .quiet .says {
    color: var(--text-2);
  }
  .note {
    flex: none;
    max-width: 50%;
    overflow: hidden;
    font-size: var(--fs-dense);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
