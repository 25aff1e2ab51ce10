<script lang="ts">
  /** Opens the editor of the note at the position on screen. */
  import StickyNote from '@lucide/svelte/icons/sticky-note';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import IconButton from '../../../ui/controls/IconButton.svelte';

  const labWindow = useLabWindow();
  const { draft } = labWindow.snapshots;
  const { t } = useText();
</script>

<IconButton
  size="small"
  icon={StickyNote}
  label={t('notes.atPosition')}
  disabled={!draft.canPinPosition}
  onclick={() => void labWindow.attempt(() => draft.editNoteAtPosition())}
/>
