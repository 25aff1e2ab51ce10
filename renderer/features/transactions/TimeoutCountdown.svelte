<script lang="ts">
  /** The time left until an open transaction times out, with a button to skip the wait. */
  import FastForward from '@lucide/svelte/icons/fast-forward';
  import type { TransactionView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';

  interface Props {
    readonly transaction: Pick<TransactionView, 'startedAtMs' | 'timeoutMs'>;
    readonly nowMs: number;
    /** Undefined hides the button. */
    readonly onSkip?: (() => void) | undefined;
  }

  const { transaction, nowMs, onSkip }: Props = $props();
  const { session, cursor } = useLabWindow();
  const text = useText();
  const ageMs = $derived(Math.max(0, nowMs - transaction.startedAtMs));
  const seconds = $derived(Math.ceil((transaction.timeoutMs - ageMs) / 1000));
</script>

<div class="countdown">
  <span role="timer" title={text.t('timeout.hint')}>
    {seconds > 0 ? text.t('timeout.remaining', { seconds }) : text.t('timeout.overdue')}
  </span>
  {#if onSkip}
    <Button
      size="small"
      icon={FastForward}
      disabled={session.lacks('control') || cursor.isPast}
      title={text.t(session.lacks('control') ? 'remoteLab.noSkip' : 'timeout.skipHint')}
      onclick={onSkip}
    >
      {text.t('timeout.skip')}
    </Button>
  {/if}
</div>

<style>
  .countdown {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 8px;
    align-items: center;
    justify-content: space-between;
  }
  span {
    color: var(--status-open);
    font-size: var(--fs-dense);
    font-variant-numeric: tabular-nums;
  }
</style>
