<script lang="ts">
  /** A titled section with a toolbar and a scrollable body. */
  import type { Snippet } from 'svelte';
  import type { Known } from '#core/base/known.ts';
  import KnownContent from './KnownContent.svelte';
  import PanelBoundary from './PanelBoundary.svelte';

  interface Props {
    readonly title: string;
    /** Controls that take the place of the visible title. */
    readonly heading?: Snippet | undefined;
    readonly subtitle?: string | undefined;
    readonly count?: number | undefined;
    readonly tools?: Snippet | undefined;
    readonly children: Snippet;
    /** Whether the panel fills the available height and scrolls its body. */
    readonly isFilled?: boolean;
    readonly isPadded?: boolean;
    /** The value that the body shows. Null while it loads. */
    readonly known?: Known<unknown> | null | undefined;
  }

  const {
    title,
    heading,
    subtitle,
    count,
    tools,
    children,
    isFilled = false,
    isPadded = false,
    known,
  }: Props = $props();

  const id = $props.id();
  const FOCUSABLE = 'button, a[href], input, select, textarea, [tabindex="0"]';
  let scrollTop = $state(0);
  let body: HTMLElement | undefined = $state();
  /** Whether the body overflows with no focusable child, and so needs focus itself for keyboard scrolling. */
  let needsFocus = $state(false);
  const focusAttributes = $derived(needsFocus ? { tabindex: 0, role: 'group', 'aria-labelledby': id } : {});

  $effect(() => {
    const watched = body;
    if (watched === undefined) return;
    const updateNeedsFocus = (): void => {
      needsFocus =
        watched.scrollHeight > watched.clientHeight + 1 && watched.querySelector(FOCUSABLE) === null;
    };
    const resizeObserver = new ResizeObserver(updateNeedsFocus);
    resizeObserver.observe(watched);
    const mutationObserver = new MutationObserver(updateNeedsFocus);
    mutationObserver.observe(watched, { childList: true, subtree: true });
    updateNeedsFocus();
    return () => {
      resizeObserver.disconnect();
      mutationObserver.disconnect();
    };
  });
</script>

<section class={['panel', { filled: isFilled }]} aria-label={title} aria-busy={known === null || undefined}>
  <header class={{ scrolled: scrollTop > 0 }}>
    <h2 class={heading ? 'sr-only' : 'truncate'} {id} {title}>{title}</h2>
    {@render heading?.()}
    {#if count !== undefined}
      <span class="count">{count}</span>
    {/if}
    {#if subtitle}
      <span class="subtitle truncate">{subtitle}</span>
    {/if}
    <span class="space"></span>
    {@render tools?.()}
  </header>
  <div
    bind:this={body}
    class={['body', { padded: isPadded }]}
    {...focusAttributes}
    onscroll={(event) => (scrollTop = event.currentTarget.scrollTop)}
  >
    <KnownContent {known}><PanelBoundary>{@render children()}</PanelBoundary></KnownContent>
  </div>
</section>

<style>
  .panel {
    display: flex;
    flex: none;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    background: var(--bg-2);
    box-shadow: var(--shadow-1);
  }
  .filled {
    flex: 1 1 0;
  }
  header {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    min-height: 34px;
    padding: 0 var(--pad-panel);
    border-bottom: 1px solid var(--line);
    color: var(--text-3);
  }
  .scrolled {
    border-bottom-color: var(--line-strong);
  }
  h2 {
    color: var(--text-1);
    font-size: var(--fs-base);
    font-weight: var(--fw-strong);
  }
  .subtitle {
    /* Takes only spare width, so that the title is not truncated. */
    flex: 1000 1 0;
    max-width: max-content;
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  .count {
    padding: 0 6px;
    border-radius: 9px;
    background: var(--bg-4);
    color: var(--text-2);
    font-size: var(--fs-micro);
    line-height: 18px;
  }
  .body {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    overflow: auto;
  }
  .body:focus-visible {
    outline-offset: -2px;
  }
  .padded {
    padding: var(--pad-panel);
  }
  @media (max-width: 1099px) {
    header {
      flex-wrap: wrap;
      row-gap: 2px;
      padding-block: 2px;
    }
  }
</style>
