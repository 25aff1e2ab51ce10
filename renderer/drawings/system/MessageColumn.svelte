<script lang="ts">
  /** The cards between the producers and the broker. Where there is room, each is level with its client or just below its coordinator. */
  import type { Snippet } from 'svelte';
  import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import type { Boxes } from './connector-layout.ts';
  import MessageCards from './MessageCards.svelte';
  import type { MessageCard } from './message-cards.ts';

  interface Props {
    readonly boxes: Boxes;
    readonly cards: readonly MessageCard[];
    readonly omittedCount: number;
    readonly isStacked: boolean;
    readonly controls: Snippet<[WaitingMessage]> | undefined;
  }

  const { boxes, cards, omittedCount, isStacked, controls }: Props = $props();
  const { t } = useText();
  const groups = $derived(
    [...Map.groupBy(cards, ({ sender }) => sender)]
      .map(([sender, members]) => {
        const box = isStacked ? undefined : boxes[sender];
        return { sender, members, top: box?.[sender.startsWith('client:') ? 'top' : 'bottom'] ?? 0 };
      })
      .sort((a, b) => a.top - b.top),
  );
</script>

<div class={['column', { stacked: isStacked }]} data-scroller>
  <div style:flex-basis="{groups[0]?.top ?? 0}px"></div>
  {#each groups as { sender, members, top }, index (sender)}
    <div class="group" style:flex-basis="{(groups[index + 1]?.top ?? top) - top}px">
      <MessageCards cards={members} {controls} />
    </div>
  {/each}
  {#if omittedCount > 0}
    <p>{t('word.omitted', { count: omittedCount, side: 'more' })}</p>
  {/if}
</div>

<style>
  .column {
    display: flex;
    flex: none;
    flex-direction: column;
    width: 12.25rem;
    margin-inline: var(--cards-margin, 26px);
    overflow: hidden auto;
  }
  :global(.slide) > .column,
  .stacked {
    grid-area: messages;
  }
  /* The gaps between the cards shrink before the slide does. */
  :global(.slide.picture:not(.stacked)) > .column {
    align-self: stretch;
    contain: size;
  }
  .stacked {
    display: block;
    width: auto;
    margin: 0;
  }
  .group {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(11rem, 1fr));
    align-content: start;
    gap: 6px;
    padding-bottom: 6px;
  }
  p {
    position: sticky;
    bottom: 0;
    background: var(--bg-2);
    color: var(--accent);
    font-weight: var(--fw-strong);
    text-align: center;
  }
</style>
