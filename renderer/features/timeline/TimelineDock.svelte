<script lang="ts">
  /** The bar below the screen: the slider and the button that pins a note to its position. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import PositionNoteButton from '../snapshots/notes/PositionNoteButton.svelte';
  import TimelineSlider from './TimelineSlider.svelte';

  const { cursor } = useLabWindow();
  const { t } = useText();
</script>

<section class={{ past: cursor.shown !== null }} aria-label={t('timeline.name')}>
  <TimelineSlider />
  <PositionNoteButton />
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
