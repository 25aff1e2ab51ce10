<script lang="ts">
  /** The inspector's title, history buttons and close button. */
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import X from '@lucide/svelte/icons/x';
  import Glyph from '../../drawings/glyphs/Glyph.svelte';
  import type { GlyphName } from '../../drawings/glyphs/glyph-name.ts';
  import Label from '../../drawings/labels/Label.svelte';
  import { type FitLabel, fitText } from '../../drawings/labels/labels.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import { useLabWindow } from '../lab-window.svelte.ts';

  interface Props {
    readonly glyph: GlyphName;
    readonly title: string;
    /** A suffix of the title that is never truncated. */
    readonly end?: string | undefined;
    readonly isMono?: boolean;
    /** Shortens a title that is a name. */
    readonly shorten?: FitLabel;
  }

  const { glyph, title, end, isMono = false, shorten = fitText }: Props = $props();
  const { selection } = useLabWindow();
  const text = useText();
</script>

<header>
  <Glyph name={glyph} size={14} />
  <h2 class={{ mono: isMono }} title={end === undefined ? title : `${title} ${end}`}>
    <Label text={title} {shorten} />
    {#if end}
      <b>&nbsp;{end}</b>
    {/if}
  </h2>
  <span class="space"></span>
  {#if selection.canGoBack || selection.canGoForward}
    <IconButton
      size="small"
      icon={ChevronLeft}
      label={text.t('inspector.back')}
      keyHint="Alt ←"
      disabled={!selection.canGoBack}
      onclick={() => selection.back()}
    />
    <IconButton
      size="small"
      icon={ChevronRight}
      label={text.t('inspector.forward')}
      keyHint="Alt →"
      disabled={!selection.canGoForward}
      onclick={() => selection.forward()}
    />
  {/if}
  <IconButton
    size="small"
    icon={X}
    label={text.t('keys.clear')}
    keyHint="Esc"
    onclick={() => selection.clear()}
  />
</header>

<style>
  header {
    position: sticky;
    top: 0;
    z-index: 2;
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 40px;
    padding: 0 8px 0 12px;
    border-bottom: 1px solid var(--line);
    background: var(--bg-2);
  }
  h2 {
    display: flex;
    min-width: 0;
    font-size: var(--fs-base);
    font-weight: var(--fw-strong);
    white-space: nowrap;
  }
  b {
    flex: none;
    font-weight: inherit;
  }
</style>
