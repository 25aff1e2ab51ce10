<script lang="ts">
  import type { TransactionView } from '#core/lab-api/views/lab-views.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import StateGlyph from '../../../drawings/glyphs/StateGlyph.svelte';
  import { toWholeSeconds } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  /** The age of an open transaction and the time until the coordinator aborts it. */
  import TermText from '../../../ui/terms/TermText.svelte';
  import AgeMeter from '../AgeMeter.svelte';
  import TimeoutCountdown from '../TimeoutCountdown.svelte';

  interface Props {
    readonly transaction: TransactionView;
  }

  const { transaction }: Props = $props();
  const labWindow = useLabWindow();
  const { ticker, labStore } = labWindow;
  const text = useText();
  const ageMs = $derived(Math.max(0, ticker.nowMs - transaction.startedAtMs));
</script>

<div class="line">
  <StateGlyph state={transaction.state} />
  <span class="faint">
    {text.t('inspector.transaction.openFor', {
      age: toWholeSeconds(ageMs),
      timeout: toWholeSeconds(transaction.timeoutMs),
    })}
  </span>
</div>
<AgeMeter share={ageMs / transaction.timeoutMs} />
<TimeoutCountdown
  {transaction}
  nowMs={ticker.nowMs}
  onSkip={() => void labWindow.attempt(() => labStore.skipToTimeout(transaction.transactionalId))}
/>
<p class="prose"><TermText text={text.t('inspector.transaction.countdown')} /></p>

<style>
  .line {
    display: flex;
    align-items: center;
    gap: 8px;
  }
</style>
