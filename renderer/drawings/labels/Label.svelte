<script lang="ts">
  /** A name, key or value on one line. It is as wide as its whole text if there is room, and is otherwise shortened to its width. */
  import { measureText } from '../marks/text-width.ts';
  import { type FitLabel, fitName } from './labels.ts';

  interface Props {
    readonly text: string;
    /** The `fit` of the `Labels` of its list. By default, the text is a name without neighbours. */
    readonly shorten?: FitLabel | undefined;
  }

  const { text, shorten = fitName }: Props = $props();
  /** The share of the whole text that has room, and its font. */
  let room = $state.raw<{ readonly share: number; readonly font: 'mono' | 'ui' }>();
  const label = $derived.by(() => {
    if (room === undefined) return text;
    // Only ratios matter, so the browser's width of the whole text corrects the estimate.
    const style = { size: 1, font: room.font };
    return shorten(text, measureText(text, style) * room.share, style);
  });

  function trackRoom(element: HTMLElement) {
    void text;
    const observer = new ResizeObserver(([entry]) => {
      const [width, whole] = [entry?.contentRect.width ?? 0, getComputedStyle(element, '::before').width];
      const font = getComputedStyle(element).fontFamily.includes('Mono') ? 'mono' : 'ui';
      const share = width / Number.parseFloat(whole);
      room = share < 0.999 ? { share, font } : undefined;
    });
    observer.observe(element);
    return () => observer.disconnect();
  }
</script>

<span class="label truncate" data-text={text} title={label === text ? undefined : text} {@attach trackRoom}
  >{#if label === text}
    {text}
  {:else}
    <span aria-hidden="true">{label}</span><span class="sr-only">{text}</span>
  {/if}</span
>

<style>
  .label {
    position: relative;
    display: block;
    min-width: 0;
    max-width: max-content;
  }
  /* The element's width must come from the whole text, because the label depends on that width. */
  .label::before {
    content: attr(data-text);
    display: block;
    width: max-content;
    height: 0;
    visibility: hidden;
  }
</style>
