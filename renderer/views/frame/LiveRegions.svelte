<script lang="ts">
  /** What a screen reader is told without asking: the demo's sentences, and in the free lab a summary each second. */
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import { formatNarration } from '../demo/demo-text.ts';

  const labWindow = useLabWindow();
  const { demo, theatre, announcer } = labWindow;
  const text = useText();
  const isDemo = $derived(labWindow.area === 'theatre' && theatre.mode === 'demo');

  const sentence = $derived.by(() => {
    if (isDemo) {
      const view = demo.view;
      if (view === null) return '';
      const { headline, explanation } = formatNarration(view, text);
      return `${headline} ${explanation}`;
    }
    return announcer.bursts
      .map(({ partition, appends, markers }) => {
        const key = appends === 0 ? 'burst.markers' : markers === 0 ? 'burst.appends' : 'burst.both';
        const what = text.t(key, { count: appends + markers, appends, markers });
        return text.t('burst.on', { what, partition });
      })
      .join('. ');
  });
</script>

<div class="sr-only" aria-live="polite">{sentence}</div>
