<script lang="ts">
  /** Stops or crashes all brokers. The Start button is in `FaultBanner`, which every screen shows. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';

  const labWindow = useLabWindow();
  const { session } = labWindow;
  const { t } = useText();
</script>

{#each ['broker.stop', 'broker.crash'] as const as call (call)}
  <Button
    size="small"
    title={t(session.lacks('control') ? 'remoteLab.noControl' : `${call}.hint`)}
    disabled={session.lacks('control') || session.lab?.broker.state !== 'running' || labWindow.cursor.isPast}
    onclick={() => labWindow.attempt(() => session.call(call, null))}
  >
    {t(call, { count: session.brokerCount || 1 })}
  </Button>
{/each}
