<script lang="ts">
  /** Screen reader announcements: the demo's narration, or elsewhere a summary of appends each second. */
  import { toDemoNarration } from '#core/lab-api/views/story-views.ts';
  import { formatNarration } from '../../features/story/format-narration.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { useLabWindow } from '../lab-window.svelte.ts';

  const labWindow = useLabWindow();
  const { demo, announcer } = labWindow;
  const text = useText();

  const announcement = $derived.by(() => {
    if (labWindow.isDemoShown) {
      const view = demo.view;
      if (view === null) return '';
      const { headline, body } = formatNarration(toDemoNarration(view), text);
      return `${headline} ${body}`;
    }
    return announcer.bursts
      .map(({ partition, appends, markers }) => {
        const key = appends === 0 ? 'burst.markers' : markers === 0 ? 'burst.appends' : 'burst.both';
        const summary = text.t(key, { count: appends + markers, appends, markers });
        return text.t('burst.on', { summary, partition });
      })
      .join('. ');
  });
</script>

<div class="sr-only" aria-live="polite">{announcement}</div>
