<script lang="ts">
  /** Switches the demo to the transaction protocol that the course teaches, if it runs with a later one. */
  import BookOpen from '@lucide/svelte/icons/book-open';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';

  const labWindow = useLabWindow();
  const { session, cursor } = labWindow;
  const { t } = useText();
</script>

{#if session.lab?.transactionVersion === 2 && !session.lacks('control')}
  <Button
    kind="quiet"
    size="small"
    icon={BookOpen}
    disabled={cursor.isPast}
    onclick={() => void labWindow.setTransactionVersion(1)}
  >
    {t('demo.runAsInCourse')}
  </Button>
{/if}
