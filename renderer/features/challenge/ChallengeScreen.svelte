<script lang="ts">
  /** A challenge: its two parts, hints and program beside the game or the test of the fix. */
  import { untrack } from 'svelte';
  import { isFaultMove, type Move } from '#core/lab-api/views/challenge-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import TermText from '../../ui/terms/TermText.svelte';
  import type { ChallengeStore } from './challenge-store.svelte.ts';
  import FixResults from './FixResults.svelte';
  import GameBoard from './GameBoard.svelte';
  import MoveBar from './MoveBar.svelte';
  import ProgramPanel from './ProgramPanel.svelte';

  const PARTS = ['break', 'fix'] as const;

  const { store }: { readonly store: ChallengeStore } = $props();
  const labWindow = useLabWindow();
  const text = useText();
  const { t } = text;
  const { challenge, game, part, replay, hintCounts } = $derived(store);
  const messages = $derived(challenge.text[text.language]);
  const hints = $derived(messages[`${part}Hints`]);
  const isDone = $derived({ break: store.isSolved || store.attack !== undefined, fix: store.isSolved });
  const show = (moves: readonly Move[]) => labWindow.attempt(() => store.setMoves(moves));

  $effect.pre(() => {
    if (game.view === undefined) untrack(() => void labWindow.attempt(() => store.start()));
  });
</script>

<header>
  <p class="path">
    <button type="button" class="link" onclick={() => labWindow.course.showChapter()}>
      {t(`chapter.${challenge.chapter}`)}
    </button>
    / {t('challenge.name')}
  </p>
  <h1>{messages.title}</h1>
  <p class="intro"><TermText text={messages.intro} /></p>
  <div class="button-row">
    {#if store.attack}
      <Button onclick={() => labWindow.attempt(() => store.exportAttack(text.language))}
        >{t('challenge.export')}</Button
      >
    {/if}
    <Button disabled={hintCounts[part] >= hints.length} onclick={() => store.showNextHint()}>
      {t(hintCounts[part] < hints.length - 1 ? 'challenge.hint' : 'challenge.solution')}
    </Button>
    {#if part === 'break'}
      <Button isRepeatable disabled={game.moves.length === 0} onclick={() => show(game.moves.slice(0, -1))}
        >{t('challenge.undo')}</Button
      >
      <Button disabled={game.moves.length === 0} onclick={() => show([])}>{t('challenge.startOver')}</Button>
    {:else}
      <Button disabled={!store.isEdited} onclick={() => store.edit(challenge.program)}
        >{t('challenge.revert')}</Button
      >
    {/if}
  </div>
</header>
<div class="columns">
  <div class={['side', { playing: part === 'break' }]}>
    <div class="card parts">
      {#each PARTS as each, index (each)}
        <button
          type="button"
          aria-current={each === part ? 'step' : undefined}
          disabled={each === 'fix' && !isDone.break}
          onclick={() => store.showPart(each)}
        >
          <span class="number">
            {#if isDone[each]}
              <Glyph name="holds" size={14} />
            {:else}
              {index + 1}
            {/if}
          </span>
          <b>{t(`challenge.part.${each}`)}</b>
          <span class="goal">
            {messages[`${each}Goal`]}
            {each === 'break' ? t('challenge.best', { count: challenge.fewestFaults }) : ''}
          </span>
        </button>
      {/each}
      <div aria-live="polite">
        {#if hintCounts[part] > 0}
          <p class="hint"><TermText text={hints.slice(0, hintCounts[part]).join(' ')} /></p>
        {/if}
      </div>
    </div>
    <!-- Each part starts at the top, because following the attack may have scrolled past the settings. -->
    {#key part}
      <ProgramPanel
        {challenge}
        program={part === 'fix' ? store.program : game.program}
        instances={(part === 'fix' ? replay : game)?.view?.instances ?? []}
        onEdit={part === 'fix' ? (program) => store.edit(program) : undefined}
      />
    {/key}
  </div>
  <div class="card board">
    {#if part === 'fix' && replay?.view}
      <GameBoard game={replay} view={replay.view}>
        <div class="return">
          <Button onclick={() => (store.replay = undefined)} {@attach (button) => button.focus()}
            >{t('challenge.toResults')}</Button
          >
          <p>
            {replay.moves
              .filter(isFaultMove)
              .map((fault) => t(`challenge.effect.${fault}`))
              .join(' ')}
          </p>
        </div>
      </GameBoard>
    {:else if part === 'fix'}
      <FixResults {store} />
    {:else if game.view}
      <GameBoard {game} view={game.view}><MoveBar {store} view={game.view} /></GameBoard>
    {:else if game.isBusy}
      <EmptyState title={t('challenge.starting')} />
    {:else}
      <EmptyState
        title={t('challenge.notStarted')}
        action={{ label: t('challenge.retry'), onSelect: () => void show([]) }}
      />
    {/if}
  </div>
</div>

<style>
  header {
    display: grid;
    flex: none;
    grid-template-columns: 1fr auto;
    align-items: center;
    gap: 0 24px;
  }
  header .button-row {
    grid-area: 1 / 2 / 3;
  }
  h1 {
    font-size: 1.5rem;
    font-weight: var(--fw-strong);
    line-height: 1.3;
  }
  .path,
  .intro,
  .goal {
    color: var(--text-2);
  }
  .path {
    font-size: var(--fs-dense);
  }
  .intro {
    grid-column: 1 / -1;
    font-size: var(--fs-read);
  }
  .columns {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / min(29rem, 40%) minmax(0, 1fr);
    gap: var(--gutter);
    min-height: 32rem;
  }
  .side,
  .card {
    display: flex;
    flex-direction: column;
  }
  .side {
    gap: var(--gutter);
  }
  .card {
    overflow: auto;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--bg-2);
  }
  .parts {
    flex: none;
    max-height: 60%;
  }
  .parts > button {
    display: grid;
    flex: none;
    grid-template-columns: auto 1fr;
    align-items: center;
    gap: 0 10px;
    padding: 8px var(--pad-panel);
    outline-offset: -2px;
    text-align: left;
  }
  .parts > [aria-current] {
    background: var(--accent-tint);
    box-shadow: inset 3px 0 var(--accent);
  }
  .number {
    display: grid;
    grid-row: span 2;
    place-items: center;
    width: 1.5rem;
    height: 1.5rem;
    border: 1px solid var(--line-control);
    border-radius: 50%;
  }
  .hint,
  .return {
    padding: 8px var(--pad-panel);
    border-top: 1px solid var(--line-strong);
  }
  .return {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: center;
    gap: 12px;
  }
  .return p {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  /* At a high zoom, everything has its natural height and the page scrolls. */
  @media (max-width: 799px) {
    header,
    .columns {
      display: flex;
      flex: none;
      flex-direction: column;
      align-items: stretch;
      gap: var(--gutter);
    }
    .side {
      display: contents;
    }
    .parts {
      display: grid;
      grid-template-columns: auto auto;
      max-height: none;
    }
    .parts > div {
      grid-column: 1 / -1;
    }
    .side > :global(section) {
      flex: none;
    }
    /* The read-only program goes below the game, so that the moves are in view. */
    .playing > :global(section) {
      order: 1;
    }
    .board :global(figure) {
      flex: none;
      height: 16rem;
    }
  }
</style>
