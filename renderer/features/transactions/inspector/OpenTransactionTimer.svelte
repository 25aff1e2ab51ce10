<script lang="ts">
  /** The age of an open transaction and the time until the coordinator aborts it. */

  import type { TransactionView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import StateGlyph from '../../../drawings/glyphs/StateGlyph.svelte';
  import { formatDateTime, toWholeSeconds } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TermText from '../../../ui/terms/TermText.svelte';
  import AgeMeter from '../AgeMeter.svelte';
  import TimeoutCountdown from '../TimeoutCountdown.svelte';
  import { formatOpenSeconds } from '../transaction-note.ts';

  interface Props {
    readonly transaction: TransactionView;
  }

  const { transaction }: Props = $props();
  const labWindow = useLabWindow();
  const { ticker, source, cursor, labStore } = labWindow;
  const text = useText();
  const ageMs = $derived((source.nowMs ?? 0) - transaction.startedAtMs);
</script>

<div class="line">
  <StateGlyph state={transaction.state} />
  <span class="faint">
    {text.t('inspector.transaction.openFor', {
      age: formatOpenSeconds(transaction, source.nowMs),
      timeout: toWholeSeconds(transaction.timeoutMs),
    })}
  </span>
</div>
<AgeMeter fraction={ageMs / transaction.timeoutMs} />
{#if source.isLive}
  <TimeoutCountdown
    {transaction}
    nowMs={ticker.nowMs}
    onSkip={() => void labWindow.attempt(() => labStore.skipToTimeout(transaction.transactionalId))}
  />
  <p class="prose"><TermText text={text.t('inspector.transaction.countdown')} /></p>
{:else if source.nowMs !== null && !cursor.isPast}
  <p class="prose">{text.t('source.openAt', { time: formatDateTime(source.nowMs) })}</p>
{/if}

<style>
  .line {
    display: flex;
    align-items: center;
    gap: 8px;
  }
</style>
