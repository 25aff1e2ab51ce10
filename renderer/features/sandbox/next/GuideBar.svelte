<script lang="ts">
  /** The frame of the bar that leads through a recipe or an experiment: a text, its buttons, and Close. */
  import Check from '@lucide/svelte/icons/check';
  import X from '@lucide/svelte/icons/x';
  import type { Snippet } from 'svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import type { RecipeProgress } from '../recipes/recipe-progress.ts';

  interface Props {
    readonly status: RecipeProgress['status'] | 'ended' | undefined;
    readonly isOnSlide: boolean;
    /** The accessible name of the text. */
    readonly label: string;
    readonly closeLabel: string;
    /** Close is disabled without it. */
    readonly onClose: (() => unknown) | undefined;
    readonly children: Snippet;
    readonly actions: Snippet;
  }

  const { status, isOnSlide, label, closeLabel, onClose, children, actions }: Props = $props();
  const { t } = useText();
  const isStarted = $derived(onClose !== undefined);
  let bar: HTMLElement | undefined = $state();

  // The focused button is about to be replaced. Another button must not get the focus, or one more Enter would press it.
  $effect.pre(() => {
    void status;
    if (bar?.contains(document.activeElement)) bar.focus({ preventScroll: true });
  });

  // The focus ring of the button that started the run would look like the ring of its step.
  $effect(() => {
    if (isStarted && document.activeElement?.matches('body, main button'))
      bar?.focus({ preventScroll: true });
  });
</script>

<div class={['bar', status, { slide: isOnSlide }]} data-status={status} tabindex="-1" bind:this={bar}>
  {#if status === 'reached'}
    <Check size={18} role="img" aria-label={t('recipe.reached')} />
  {/if}
  <p role="status" aria-label={label}>{@render children()}</p>
  {@render actions()}
  <IconButton icon={X} label={closeLabel} disabled={!isStarted} onclick={() => onClose?.()} />
</div>

<style>
  /* Room for two lines, so that the picture stays in place from step to step. */
  .bar {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    justify-content: end;
    gap: 2px 8px;
    min-height: calc(2lh + 8px);
    padding: 3px 8px 3px 14px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-3);
    outline: none;
    background: var(--bg-2);
    font-size: var(--fs-lead);
    line-height: 1.2;
  }
  .reached {
    border-color: var(--status-committed);
    background: var(--status-committed-tint);
  }
  .missed {
    border-color: var(--status-open);
    background: var(--status-open-tint);
  }
  .slide {
    --fs-base: calc(18 * var(--unit));
    --fs-micro: var(--fs-base);
    --fs-read: var(--fs-base);
    --fs-lead: var(--fs-base);
    --h-control: calc(36 * var(--unit));
    --h-control-lg: var(--h-control);
    margin-inline: calc(24 * var(--unit));
  }
  p {
    flex: 1 1 16rem;
    overflow-wrap: anywhere;
  }
  p :global(b) {
    margin-right: 8px;
  }
</style>
