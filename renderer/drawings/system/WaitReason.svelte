<script lang="ts">
  /** The line of a consumer's card that gives the reason why it receives nothing. */

  import { untrack } from 'svelte';
  import type { ConsumerWait } from '#core/lab-api/views/system-views.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { countSeconds } from './client-labels.ts';

  /** A reason that also holds between two records is shown after this pause, so that a busy consumer's card does not flicker. */
  const PAUSE_MS = 2_000;
  /** A fetch shows its offsets when it completes, which takes this long if KafkaJS receives nothing. */
  const UNKNOWN_PAUSE_MS = 5_000;

  interface Props {
    readonly wait: ConsumerWait;
    readonly nowMs: number;
    /** Time stands still at an earlier position, so no pause would end. */
    readonly isPast: boolean;
  }

  const { wait, nowMs, isPast }: Props = $props();
  const { t } = useText();
  const isUnknown = $derived(wait.name === 'unknown');
  const progress = $derived(wait.progress);
  const shownFromMs = $derived(
    progress === undefined ? 0 : untrack(() => nowMs) + (isUnknown ? UNKNOWN_PAUSE_MS : PAUSE_MS),
  );
  const seconds = $derived(countSeconds(wait.expiresAtMs ?? 0, nowMs));
</script>

{#if isPast ? !isUnknown : nowMs >= shownFromMs}
  <p class={{ usual: wait.name === 'caughtUp' || wait.name === 'joining' }} data-wait={wait.name}>
    {t(`client.wait.${wait.name}`, { ...wait.values, seconds })}
  </p>
{/if}

<style>
  p {
    color: var(--status-open);
    font-weight: var(--fw-strong);
    overflow-wrap: anywhere;
  }
  .usual {
    color: var(--text-3);
    font-weight: inherit;
  }
</style>
