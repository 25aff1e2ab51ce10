<script lang="ts">
  /** A menu that copies or saves the enclosing diagram: the nearest `[data-image]` element, or else the section. */
  import ImageDown from '@lucide/svelte/icons/image-down';
  import type { Snippet } from 'svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import Popover from '../../ui/overlays/Popover.svelte';
  import { useImages } from './image-actions.ts';

  interface Props {
    /** The diagram's part of the suggested file name. */
    readonly name: string;
    /** Returns the element to capture, if it does not enclose the menu. */
    readonly getTarget?: (() => HTMLElement | undefined) | undefined;
    /** Returns the diagram as Mermaid text. */
    readonly toMermaid?: (() => string) | undefined;
    /** Choices that apply to all the commands. */
    readonly options?: Snippet | undefined;
  }

  const { name, getTarget, toMermaid, options }: Props = $props();
  const { t } = useText();
  const images = useImages();
  let anchor: HTMLElement | undefined = $state();
  let isOpen = $state(false);

  function run(action: (target: HTMLElement) => Promise<void>): void {
    isOpen = false;
    const target =
      getTarget?.() ??
      anchor?.closest<HTMLElement>('[data-image]') ??
      anchor?.closest<HTMLElement>('section');
    if (target) void action(target);
  }
</script>

<span class="anchor" bind:this={anchor}>
  <Popover label={t('image.menu')} bind:isOpen align="end">
    {#snippet trigger(props)}
      <IconButton {...props} size="small" icon={ImageDown} label={t('image.menu')} />
    {/snippet}
    <div class="items">
      {#if options}
        <div class="options">{@render options()}</div>
      {/if}
      <button type="button" class="menu-item" onclick={() => run(images.copyPng)}>
        {t('image.copyPng')}
      </button>
      <button type="button" class="menu-item" onclick={() => run((target) => images.saveSvg(target, name))}>
        {t('image.saveSvg')}
      </button>
      {#if toMermaid}
        <button type="button" class="menu-item" onclick={() => run(() => images.copyMermaid(toMermaid()))}>
          {t('image.copyMermaid')}
        </button>
      {/if}
    </div>
  </Popover>
</span>

<style>
  .anchor {
    display: flex;
    flex: none;
  }
  .items {
    display: grid;
    margin: -6px;
  }
  .options {
    padding: 4px 4px 6px;
  }
</style>
