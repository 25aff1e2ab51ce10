<script lang="ts">
  /** The moves of part 1 or, once there are none, its result. */
  import { GAME_LIMITS, type GameView, isFaultMove, type Move } from '#core/lab-api/views/challenge-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { describeItem } from '../../drawings/sequence/sequence-labels.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import type { ChallengeStore } from './challenge-store.svelte.ts';

  interface Props {
    readonly store: ChallengeStore;
    readonly view: GameView;
  }

  const { store, view }: Props = $props();
  const labWindow = useLabWindow();
  const { t } = useText();
  const { game } = $derived(store);
  const faultCount = $derived(game.moves.filter(isFaultMove).length);
  /** Unavailable faults stay in place, so that no button moves under the pointer. */
  const moves = $derived([...new Set<Move>(['deliver', ...store.challenge.faults, ...view.legalMoves])]);
  const prompt = $derived.by(() => {
    const { waiting, sequence } = view;
    if (waiting === null) return t('challenge.nothingWaits');
    const item = sequence.items.find((each) => each.kind === 'request' && each.frame === waiting.frame);
    return t('challenge.waiting', {
      process: waiting.process,
      request: item ? describeItem(item, sequence, t).title : waiting.api,
    });
  });
  let pointedMove: Move | undefined = $state();
  let bar: HTMLElement | undefined = $state();

  // A new view can remove or disable the control that requested it. Before the first move, the goal stays in view.
  $effect(() => {
    void view;
    if (document.activeElement?.matches('body, :disabled'))
      bar?.querySelector<HTMLElement>('button:enabled')?.focus({ preventScroll: game.moves.length === 0 });
  });
</script>

<section
  class={{ won: view.isGoalReached }}
  aria-label={t('challenge.yourMove')}
  aria-busy={game.isBusy}
  bind:this={bar}
>
  {#if game.isPast}
    <b>{t('challenge.past')}</b>
    <Button onclick={() => labWindow.attempt(() => game.show(game.moves))}>{t('challenge.toLatest')}</Button>
  {:else if view.isGoalReached}
    <b>{t('challenge.broken', { count: faultCount, best: store.challenge.fewestFaults })}</b>
    <Button kind="primary" onclick={() => store.showPart('fix')}>{t('challenge.toFix')}</Button>
  {:else if view.legalMoves.length === 0}
    <b>{t('challenge.notBroken')}</b>
    <Button onclick={() => labWindow.attempt(() => store.setMoves([]))}>{t('challenge.retry')}</Button>
  {:else}
    <b aria-live="polite">{prompt}</b>
    <div class="button-row">
      {#each moves as move (move)}
        <Button
          kind={move === 'deliver' ? 'primary' : 'normal'}
          isRepeatable
          disabled={!view.legalMoves.includes(move)}
          onclick={() => labWindow.attempt(() => store.play(move))}
          onpointerenter={() => (pointedMove = move)}
          onpointerleave={() => (pointedMove = undefined)}
          onfocus={() => (pointedMove = move)}
          onblur={() => (pointedMove = undefined)}
        >
          {t(`challenge.move.${move}`)}
        </Button>
      {/each}
    </div>
    <p>
      {#if faultCount >= GAME_LIMITS.faults}
        {t('challenge.noFaultsLeft', { count: faultCount })}
      {:else}
        {t(pointedMove && pointedMove !== 'deliver' ? `challenge.effect.${pointedMove}` : 'challenge.rules')}
      {/if}
    </p>
  {/if}
</section>

<style>
  section {
    --h-control: var(--h-control-lg);
    display: grid;
    flex: none;
    align-content: center;
    justify-items: start;
    gap: 6px;
    min-height: 6.25rem;
    padding: 8px var(--pad-panel);
    border-top: 1px solid var(--line-strong);
    background: var(--status-open-tint);
  }
  .won {
    background: var(--status-committed-tint);
  }
  b {
    font-size: var(--fs-read);
  }
  p {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
</style>
