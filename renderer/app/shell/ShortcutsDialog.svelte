<script lang="ts">
  /** Lists the keyboard shortcuts of all features. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import { formatShortcut } from '../../ui/shortcuts.ts';
  import type { Shortcut } from '../keyboard-shortcuts.ts';
  import { useLabWindow } from '../lab-window.svelte.ts';

  const { shortcuts }: { readonly shortcuts: readonly Shortcut[] } = $props();
  const { panels } = useLabWindow();
  const text = useText();
</script>

<Dialog bind:isOpen={panels.isShortcutsOpen} title={text.t('keys.title')}>
  <dl>
    {#each shortcuts.filter(({ labels }) => labels?.length !== 0) as {
      keys,
      labels,
      description,
    } (description)}
      <dt>
        {#each labels ?? Object.keys(keys ?? {}) as key (key)}
          <kbd>{formatShortcut(key)}</kbd>
        {/each}
      </dt>
      <dd>{text.t(description)}</dd>
    {/each}
  </dl>
</Dialog>

<style>
  dl {
    display: grid;
    grid-template-columns: max-content 1fr;
    gap: 6px 16px;
  }
  dt {
    display: flex;
    gap: 4px;
    align-items: start;
  }
  dd {
    color: var(--text-2);
  }
</style>
