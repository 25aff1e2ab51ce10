<script lang="ts">
  /** A game's sequence diagram, its output and the result of the checks, with a slider over its moves. */
  import type { Snippet } from 'svelte';
  import { toAnomalyMessage } from '#core/lab-api/texts/challenge-text.ts';
  import type { GameView } from '#core/lab-api/views/challenge-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import SceneFigure from '../story/figure/SceneFigure.svelte';
  import type { GameStore } from './game-store.svelte.ts';

  interface Props {
    readonly game: GameStore;
    readonly view: GameView;
    /** The controls below the result. */
    readonly children: Snippet;
  }

  const { game, view, children }: Props = $props();
  const labWindow = useLabWindow();
  const { t } = useText();
  const lastMove = $derived(game.moves[game.position - 1]);
  const goTo = (position: number) => labWindow.attempt(() => game.show(game.moves, position));
</script>

<SceneFigure
  scene={{ diagram: 'sequence', atMs: 0, panels: [{ view: view.sequence }] }}
  highlightAfterSeq={view.previousSeq}
/>
<div class="result" role="status">
  <span
    >{t('transactional.id' in game.program.settings ? 'challenge.visibleCommitted' : 'challenge.visible')}
    <span class="mono">{view.visibleValues.join(', ') || t('sequence.none')}</span></span
  >
  {#each view.anomalies as anomaly}
    <b>{t(...toAnomalyMessage(anomaly))}</b>
  {:else}
    {#if view.defect === 'incomplete' && view.unprocessedValues.length > 0}
      <b>{t('challenge.unprocessed', { values: view.unprocessedValues.join(', ') })}</b>
    {:else if view.defect}
      <b>{t(`challenge.defect.${view.defect}`)}</b>
    {:else}
      <span>{t('challenge.holds')}</span>
    {/if}
  {/each}
  {#each view.instances as { process, error } (process)}
    {#if error !== null}
      <p>{t('challenge.exception', { process })} <span class="mono">{error}</span></p>
    {/if}
  {/each}
</div>
{@render children()}
<div class="slider">
  <Button size="small" isRepeatable disabled={game.position === 0} onclick={() => goTo(game.position - 1)}
    >{t('challenge.back')}</Button
  >
  <Button size="small" isRepeatable disabled={!game.isPast} onclick={() => goTo(game.position + 1)}
    >{t('challenge.next')}</Button
  >
  <input
    type="range"
    aria-label={t('challenge.moves')}
    min="0"
    max={game.moves.length}
    value={game.position}
    disabled={game.moves.length === 0}
    oninput={({ currentTarget }) => goTo(currentTarget.valueAsNumber)}
  >
  <span>
    {lastMove === undefined
      ? t('challenge.start')
      : t('challenge.position', {
          position: game.position,
          count: game.moves.length,
          move: t(`challenge.move.${lastMove}`),
        })}
  </span>
</div>

<style>
  .result,
  .slider {
    display: flex;
    align-items: center;
    gap: 2px 8px;
    padding: 6px var(--pad-panel);
    border-top: 1px solid var(--line-strong);
    color: var(--text-2);
  }
  .result {
    flex-wrap: wrap;
    justify-content: space-between;
  }
  b {
    color: var(--result-fails);
  }
  p {
    width: 100%;
    font-size: var(--fs-dense);
  }
  input {
    flex: 1;
    min-width: 0;
    accent-color: var(--accent);
  }
  .slider span {
    width: 15rem;
    font-size: var(--fs-dense);
  }
</style>
