<script lang="ts">
  /** The bar below every screen: the slider and the button that pins a note to its position. */
  import StickyNote from '@lucide/svelte/icons/sticky-note';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import TimelineSlider from './TimelineSlider.svelte';

  const labWindow = useLabWindow();
  const { cursor } = labWindow;
  const { draft } = labWindow.snapshots;
  const { t } = useText();
</script>

<section class={{ past: cursor.shown !== null }} aria-label={t('timeline.name')}>
  <TimelineSlider />
  <IconButton
    size="small"
    icon={StickyNote}
    label={t('notes.atPosition')}
    disabled={!draft.canPinPosition}
    onclick={() => void labWindow.attempt(() => draft.editNoteAtPosition())}
  />
</section>

<style>
  section {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 100%;
    padding: 0 8px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .past {
    background: var(--accent-tint);
  }
</style>
