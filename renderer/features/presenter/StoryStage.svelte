<script lang="ts">
  /** A lesson, a replay or the sandbox in the presenter view. */
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { onMount, untrack } from 'svelte';
  import type { Feature } from '../../app/feature.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import KnownContent from '../../ui/KnownContent.svelte';
  import ClientColumn from '../sandbox/ClientColumn.svelte';
  import { formatNarration } from '../story/format-narration.ts';
  import Stage from './Stage.svelte';
  import { useSlides } from './slide-store.svelte.ts';
  import { shortenNarration } from './slides.ts';

  const { features }: { readonly features: readonly Feature[] } = $props();
  const labWindow = useLabWindow();
  const store = useSlides();
  const text = useText();
  const { t } = text;
  const { slides, index } = $derived(store);
  const story = $derived(store.story.value);
  const shown = $derived(store.shown.value);
  const isSandbox = $derived(labWindow.presented === 'sandbox');
  const { headline, body } = $derived.by(() => {
    if (shown) return formatNarration(shortenNarration(shown.slide.narration), text);
    if (!store.story.isLoaded || slides.length > 0) return { headline: '', body: '' };
    return { headline: t('presenter.empty'), body: isSandbox ? t('presenter.empty.sandbox') : '' };
  });
  const previousSeq = $derived(slides.findLast(({ seq }) => seq < (shown?.slide.seq ?? 0))?.seq ?? null);
  const notes = $derived(story?.notes.filter((note) => 'seq' in note && note.seq === shown?.slide.seq) ?? []);
  const paragraphs = $derived([
    story?.title,
    story?.description,
    shown && formatNarration(shown.slide.narration, text).body,
    ...notes.map((note) => note.text),
  ]);

  onMount(() => {
    void store.story.reload();
    return () => {
      store.story.clear();
      store.shown.clear();
    };
  });
  $effect(() => {
    void [slides, index];
    untrack(() => void store.shown.reload());
  });
</script>

<Stage
  {features}
  {headline}
  sentence={body}
  scene={shown?.scene}
  highlightAfterSeq={previousSeq}
  detailsLabel={t(isSandbox ? 'presenter.controls' : 'presenter.details')}
  startsWithDetails={isSandbox}
>
  <Button icon={ChevronLeft} disabled={index <= 0} onclick={() => store.show(index - 1)}
    >{t('presenter.back')}</Button
  >
  {#if slides.length > 0}
    <span>{t('stepper.step', { step: index + 1, count: slides.length })}</span>
  {/if}
  <Button
    icon={ChevronRight}
    data-primary
    disabled={index >= slides.length - 1}
    onclick={() => store.show(index + 1)}
  >
    {t('presenter.next')}
  </Button>
  {#if store.shown.known?.is === 'unknown'}
    <KnownContent known={store.shown.known} />
  {/if}
  {#snippet details()}
    {#if isSandbox}
      <ClientColumn />
    {:else}
      {#each paragraphs.filter(Boolean) as paragraph}
        <p class="prose">{paragraph}</p>
      {/each}
      <p class="prose faint">{t('presenter.selectHint')}</p>
    {/if}
  {/snippet}
</Stage>
