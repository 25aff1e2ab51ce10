<script lang="ts" module>
  /** With an observer for each label, the browser would lay out the page again after each of them. */
  let observer: ResizeObserver | undefined;
  const listeners = new WeakMap<Element, (width: number) => void>();
</script>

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
  /** A list that is loaded again passes equal texts, which need no work. */
  const whole = $derived(text);
  /** The share of the whole text that has room, and its font. */
  let room = $state.raw<{ readonly share: number; readonly font: 'mono' | 'ui' }>();
  const label = $derived.by(() => {
    if (room === undefined) return whole;
    // Only ratios matter, so the browser's width of the whole text corrects the estimate.
    const style = { size: 1, font: room.font };
    return shorten(whole, measureText(whole, style) * room.share, style);
  });

  function trackRoom(element: HTMLElement) {
    void whole;
    listeners.set(element, (width) => {
      const font = getComputedStyle(element).fontFamily.includes('Mono') ? 'mono' : 'ui';
      const share = width / Number.parseFloat(getComputedStyle(element, '::before').width);
      room = share < 0.999 ? { share, font } : undefined;
    });
    observer ??= new ResizeObserver((entries) => {
      for (const { target, contentRect } of entries) listeners.get(target)?.(contentRect.width);
    });
    observer.observe(element);
    return () => observer?.unobserve(element);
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
  /* A shortened label can be a fraction of a pixel too wide. A second ellipsis would then hide the characters that identify it. */
  .label[title] {
    text-overflow: clip;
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
