<script lang="ts">
  /** The cards of waiting messages. Each card names its ends, because a connector needs both on screen. */

  import type { Snippet } from 'svelte';
  import type { WaitingMessage } from '#core/lab-api/views/protocol-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { useHighlight } from '../../ui/controls/highlight.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import { useNeighbours } from '../labels/neighbours.ts';
  import { formatTransaction } from './cause-labels.ts';
  import {
    formatEnds,
    formatFields,
    formatTitle,
    type MessageCard,
    TITLE_KEY_COLUMNS,
  } from './message-cards.ts';
  import { createKeyLabeller } from './message-labels.ts';

  interface Props {
    readonly cards: readonly MessageCard[];
    readonly controls: Snippet<[WaitingMessage]> | undefined;
  }

  const { cards, controls }: Props = $props();
  const { t } = useText();
  const getHighlight = useHighlight();
  const getNeighbours = useNeighbours();
  const labelKey = $derived(
    createKeyLabeller(
      getNeighbours(),
      cards.map(({ message }) => message?.key),
      TITLE_KEY_COLUMNS,
    ),
  );

  /** Returns true if the next action is about another message. */
  function isLater({ frame, phase }: WaitingMessage): boolean {
    const next = getHighlight().message;
    return next !== undefined && (next.frame !== frame || next.phase !== phase);
  }
</script>

{#each keyBy(cards, ({ node }) => node) as [key, card] (key)}
  {const { message } = $derived(card)}
  {const title = $derived(
    message
      ? formatTitle(message, t, labelKey(message.key, [...card.origins, ...card.destinations]))
      : card.api,
  )}
  {const [origin, destination] = $derived(formatEnds(card, t))}
  <article
    class={[
      card.isDelivered ? 'delivered' : (message?.phase ?? 'repeated'),
      { later: message && isLater(message) },
    ]}
    aria-label="{title}, {origin} → {destination}"
    data-node={card.node}
  >
    <div class="text">
      <p class="title">
        <b class="truncate" {title}>{title}</b>
        {#if card.isDelivered}
          <span class="badge">{t('waiting.delivered')}</span>
        {/if}
      </p>
      <p>
        <!-- A replay page's fonts have no arrow. -->
        {origin} <svg viewBox="0 0 12 8" aria-hidden="true"><path d="M0 3.3h7V.5L12 4 7 7.5V4.7H0z" /></svg>
        <span class="end">{destination}</span>
      </p>
      {#if message}
        <p class="fields">{formatFields(message, t)}</p>
        {#if message.isRetry}
          <p class="note">{t('message.retry')}</p>
        {/if}
        {#if message.overtaken}
          <p class="note">
            {t('waiting.overtaken', { transaction: formatTransaction(message.overtaken.key, 'earlier', t) })}
          </p>
        {:else if message.isAbandoned}
          <p class="note">{t('waiting.abandoned', { phase: message.phase })}</p>
        {/if}
      {:else}
        <p class="mono error">CONCURRENT_TRANSACTIONS</p>
        <p>{t('waiting.repeated')}</p>
      {/if}
    </div>
    {#if message && !card.isDelivered}
      {@render controls?.(message)}
    {/if}
  </article>
{/each}

<style>
  article {
    --tone: var(--accent);
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px;
    padding: 2px 6px 4px;
    border: 2px solid var(--tone);
    border-radius: var(--r-3);
    background: var(--bg-2);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
  }
  .request {
    background: color-mix(in srgb, var(--tone) 10%, var(--bg-2));
  }
  .later {
    --tone: var(--text-2);
    border-color: var(--line-strong);
    background: var(--bg-2);
  }
  .delivered {
    --tone: var(--text-1);
  }
  .repeated {
    --tone: var(--status-open);
  }
  .text {
    display: flex;
    flex: 1 1 11rem;
    flex-wrap: wrap;
    gap: 0 10px;
    min-width: 0;
  }
  .title {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 6px;
    width: 100%;
  }
  b {
    color: var(--tone);
    font-size: var(--fs-base);
  }
  svg {
    width: 12px;
    height: 8px;
    fill: var(--tone);
  }
  .end {
    display: inline-block;
  }
  .fields {
    color: var(--text-2);
  }
  .badge {
    padding-inline: 5px;
    border-radius: var(--r-3);
    background: var(--tone);
    color: var(--accent-text);
    line-height: 1.25;
  }
  .error {
    letter-spacing: -0.03em;
  }
  .note {
    font-weight: var(--fw-strong);
  }
  /* In the broker, a third line would push the partitions out of view. */
  :global(.broker) :is(.title, .note) {
    order: -1;
    width: auto;
  }
</style>
