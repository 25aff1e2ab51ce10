<script lang="ts">
  /** The time left for the open transaction that expires first, with a button to skip the wait. */
  import FastForward from '@lucide/svelte/icons/fast-forward';
  import type { TransactionView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';

  interface Props {
    readonly transaction: TransactionView;
    /** The number of other open transactions. */
    readonly otherCount: number;
  }

  const { transaction, otherCount }: Props = $props();
  const labWindow = useLabWindow();
  const { ticker, labStore, session } = labWindow;
  const text = useText();
  const { transactionalId, timeoutMs, startedAtMs } = $derived(transaction);
  const seconds = $derived(
    Math.max(0, Math.ceil((timeoutMs - Math.max(0, ticker.nowMs - startedAtMs)) / 1000)),
  );
</script>

<div class="timer" role="timer" title={text.t('timeout.hint')}>
  <b class="ring" style:--share="{(seconds * 1000) / timeoutMs}turn"
    >{text.t('countdown.seconds', { seconds })}</b
  >
  <p>
    <b>{text.t(seconds > 0 ? 'countdown.until' : 'countdown.overdue')}</b>
    <span class="mono truncate">{transactionalId}{otherCount > 0 ? ` + ${otherCount}` : ''}</span>
    <span class="mono">transaction.timeout.ms={timeoutMs}</span>
  </p>
</div>
<Button
  icon={FastForward}
  disabled={session.lacks('control') || labWindow.cursor.isPast}
  title={text.t(session.lacks('control') ? 'remoteLab.noSkip' : 'timeout.skipHint')}
  onclick={() => void labWindow.attempt(() => labStore.skipToTimeout(transactionalId))}
  >{text.t('timeout.skip')}</Button
>

<style>
  .timer {
    display: flex;
    flex: none;
    align-items: center;
    gap: 10px;
  }
  .ring {
    display: grid;
    place-items: center;
    width: 50px;
    height: 50px;
    border: 4px solid transparent;
    border-radius: 50%;
    background:
      linear-gradient(var(--bg-1) 0 0) padding-box,
      conic-gradient(var(--status-open) var(--share), var(--line) 0) border-box;
    color: var(--status-open);
    font-variant-numeric: tabular-nums;
  }
  p {
    display: grid;
    max-width: 220px;
    line-height: 1.25;
  }
  span {
    color: var(--text-2);
    font-size: var(--fs-micro);
  }
</style>
