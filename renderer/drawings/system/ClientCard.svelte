<script lang="ts">
  /** A client's name, status and epoch. The sandbox, the demo and stories add their own content below them. */

  import type { Snippet } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import type { ClientSummary } from '#core/lab-api/views/client-views.ts';
  import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
  import type { ProducerCall } from '#core/lab-api/views/protocol-views.ts';
  import type { SystemNode } from '#core/lab-api/views/system-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Glyph from '../glyphs/Glyph.svelte';
  import { GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
  import Label from '../labels/Label.svelte';
  import type { FitLabel } from '../labels/labels.ts';
  import {
    classifyEpoch,
    describeStatus,
    formatClientName,
    formatEpochComparison,
    isAbsent,
    isFencedAfterEnd,
  } from './client-labels.ts';

  interface Props {
    readonly client: ClientSummary & { readonly settings?: ProducerSettings | null };
    readonly node?: SystemNode;
    /** Replaces the name that its role and label give it. */
    readonly title?: string | undefined;
    /** Keeps the line of the epoch while there is none, so that the content below does not move. */
    readonly isTransactional?: boolean;
    /** The Java call of a producer that is stepped. */
    readonly call?: ProducerCall | undefined;
    /** Shown after the name. */
    readonly detail?: string | undefined;
    /** Wraps a header that does not fit instead of truncating its detail, which moves the content below. */
    readonly wrapsHeader?: boolean;
    readonly isOneLine?: boolean;
    readonly isSelected?: boolean;
    /** Makes the header a button. */
    readonly onSelect?: (() => void) | undefined;
    readonly children?: Snippet;
    /** Shortens its names among those of the other cards. */
    readonly shortenName?: FitLabel;
  }

  const {
    client,
    node,
    title,
    shortenName,
    isTransactional = true,
    call,
    detail = '',
    wrapsHeader = false,
    isOneLine = false,
    isSelected = false,
    onSelect,
    children,
  }: Props = $props();
  const { t } = useText();
  const name = $derived(title ?? formatClientName(client, t));
  const { glyph, label } = $derived(describeStatus(client, t));
  const epoch = $derived(
    call?.status === 'pending' && !client.heldEpoch
      ? t('client.epoch.none')
      : t('process.epoch', { epoch: client.heldEpoch?.epoch ?? t('process.noValue') }),
  );
</script>

{#snippet header()}
  <b class="truncate" title={name}><Label text={name} shorten={shortenName} /></b>
  {#if isOneLine && client.heldEpoch}
    <span class="held">{epoch}</span>
  {/if}
  <span class="detail" title={detail}><span class="truncate">{detail}</span></span>
  <span class="status" style:color="var(--{GLYPH_COLOURS[glyph]})"
    ><Glyph name={glyph} size={11} />{label}</span
  >
{/snippet}

<section
  class={[
    classifyEpoch(client),
    {
      absent: isAbsent(client),
      fenced: isFencedAfterEnd(client),
      selected: isSelected,
      open: !isOneLine,
      wraps: wrapsHeader,
    },
  ]}
  aria-label="{name}, {label}"
  data-node={node}
  data-names={toProcessLabel(client.id)}
  data-colour={GLYPH_COLOURS[glyph]}
>
  {#if onSelect}
    <button type="button" class="header" aria-pressed={isSelected} onclick={onSelect}>
      {@render header()}
    </button>
  {:else}
    <div class="header">{@render header()}</div>
  {/if}
  {#if client.settings?.hasOwnName}
    <p class="own-name"><Label text={client.settings.name} shorten={shortenName} /></p>
  {/if}
  {#if !isOneLine}
    {#if isTransactional && client.status !== 'stopped'}
      <p class="epoch"><b title={t('term.epoch')}>{epoch}</b> {formatEpochComparison(client, t)}</p>
    {/if}
    {#if call}
      <p class="mono call">
        {t('client.call', {
          status: call.status,
          call: call.name === 'send' ? 'send().get()' : `${call.name}()`,
        })}
      </p>
    {/if}
    {@render children?.()}
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--card-gap, 6px);
    min-width: 0;
    padding-inline: 10px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    background: var(--bg-2);
  }
  .open {
    padding-bottom: 9px;
  }
  .current {
    --tone: var(--status-committed);
  }
  .stale {
    --tone: var(--status-rejected);
    --ring: var(--status-rejected);
    border-color: var(--ring);
    background: var(--process-fenced-tint);
  }
  .fenced {
    --tone: var(--status-rejected);
  }
  .absent {
    border-style: dashed;
    background: var(--bg-1);
  }
  .selected {
    border-color: var(--ring, var(--accent));
    box-shadow: 0 0 0 1px var(--ring, var(--accent));
  }
  .header {
    display: flex;
    align-items: center;
    gap: 4px;
    min-height: 32px;
    margin-inline: -10px;
    padding: 0 10px;
    outline-offset: -2px;
    text-align: left;
  }
  .open .header {
    margin-bottom: -6px;
  }
  .header b {
    font-size: var(--fs-read);
  }
  :where(button):hover b {
    text-decoration: underline;
  }
  .detail {
    display: flex;
    flex: 1;
  }
  :where(section:not(.wraps)) .detail {
    container: detail / inline-size;
  }
  /* Too narrow for a letter and an ellipsis. */
  @container detail (width < 1.6em) {
    .detail span {
      display: none;
    }
  }
  .held,
  .detail {
    white-space: nowrap;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  .own-name {
    margin-block: -6px 4px;
    color: var(--text-2);
    font-size: var(--fs-dense);
    line-height: 1.2;
  }
  .open .own-name {
    margin-block: calc(2px - var(--card-gap, 6px)) -2px;
  }
  .status {
    display: flex;
    flex: none;
    align-items: center;
    gap: 4px;
    font-size: var(--fs-dense);
    font-weight: var(--fw-strong);
  }
  .wraps .header {
    flex-wrap: wrap;
    row-gap: 0;
    padding-block: 5px;
  }
  .wraps .detail {
    flex-basis: auto;
    min-width: 0;
  }
  .wraps .status {
    flex-shrink: 1;
  }
  .epoch {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 6px;
    color: var(--tone, var(--text-3));
  }
  .call {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .epoch b {
    font-size: var(--epoch-size, 1.5rem);
    line-height: 1.15;
  }
</style>
