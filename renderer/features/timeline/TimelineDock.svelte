<script lang="ts">
  /** The bar below every screen: the slider and, on request, the events in detail. */
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronUp from '@lucide/svelte/icons/chevron-up';
  import StickyNote from '@lucide/svelte/icons/sticky-note';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import TimelineDetail from './TimelineDetail.svelte';
  import TimelineSlider from './TimelineSlider.svelte';

  const labWindow = useLabWindow();
  const { layout, settings, cursor } = labWindow;
  const { draft } = labWindow.snapshots;
  const { t } = useText();
  const isFolded = $derived(layout.isTimelineFolded);
</script>

<section class="fill-column" aria-label={t('timeline.name')}>
  <header class={{ past: cursor.shown !== null }}>
    <TimelineSlider />
    <IconButton
      size="small"
      icon={StickyNote}
      label={t('notes.atPosition')}
      disabled={!draft.canPinPosition}
      onclick={() => void labWindow.attempt(() => draft.editNoteAtPosition())}
    />
    <IconButton
      size="small"
      icon={isFolded ? ChevronUp : ChevronDown}
      label={t(isFolded ? 'timeline.unfold' : 'timeline.fold')}
      keyHint="`"
      aria-expanded={!isFolded}
      onclick={() => settings.foldTimeline(!isFolded)}
    />
  </header>
  {#if !isFolded}
    <TimelineDetail />
  {/if}
</section>

<style>
  section {
    height: 100%;
  }
  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: 6px;
    height: 31px;
    padding: 0 8px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .past {
    background: var(--accent-tint);
  }
</style>
