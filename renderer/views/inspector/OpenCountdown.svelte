<script lang="ts">
  import type { TransactionView } from '#core/lab-api/views.ts';
  import { wholeSeconds } from '../../drawings/units.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  /** How long an open transaction may still stay open, and what the coordinator does then. */
  import TimeoutCountdown from '../../ui/TimeoutCountdown.svelte';
  import AgeMeter from '../transactions/AgeMeter.svelte';

  interface Props {
    readonly transaction: TransactionView;
  }

  const { transaction }: Props = $props();
  const labWindow = useLabWindow();
  const { ticker, theatre } = labWindow;
  const text = useText();
  const ageMs = $derived(Math.max(0, ticker.nowMs - transaction.startedAtMs));
</script>

<div class="line">
  <StateGlyph state={transaction.state} />
  <span>
    {text.t('inspector.transaction.openFor', {
      age: wholeSeconds(ageMs),
      timeout: wholeSeconds(transaction.timeoutMs),
    })}
  </span>
</div>
<AgeMeter share={ageMs / transaction.timeoutMs} />
<TimeoutCountdown
  {transaction}
  nowMs={ticker.nowMs}
  onSkip={() => void labWindow.attempt(() => theatre.skipToTimeout(transaction.transactionalId))}
/>
<p>{text.t('inspector.transaction.countdown')}</p>

<style>
  .line {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .line span {
    color: var(--text-3);
  }
  p {
    font-size: var(--fs-read);
    line-height: var(--lh-read);
  }
</style>
