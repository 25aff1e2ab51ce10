<script lang="ts">
  import type { MessageKey } from '../../i18n/en.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import { formatShortcut } from '../../ui/shortcuts.ts';
  import { AREAS } from '../areas.ts';
  import { useLabWindow } from '../lab-window.svelte.ts';

  /** The keyboard shortcuts listed in the help dialog. */
  const SHORTCUTS: readonly { readonly keys: readonly string[]; readonly description: MessageKey }[] = [
    { keys: ['Ctrl K'], description: 'keys.palette' },
    { keys: ['/'], description: 'keys.filter' },
    { keys: [`1–${AREAS.length}`], description: 'keys.areas' },
    { keys: ['Space', '→', '←'], description: 'keys.demo' },
    { keys: ['F', 'T', 'K K'], description: 'keys.process' },
    { keys: ['N'], description: 'keys.newProducer' },
    { keys: ['B'], description: 'keys.bytes' },
    { keys: ['X'], description: 'traceView.keys' },
    { keys: ['L'], description: 'keys.lane' },
    { keys: ['['], description: 'keys.eventBefore' },
    { keys: [']'], description: 'keys.eventAfter' },
    { keys: ['O'], description: 'keys.order' },
    { keys: ['Enter', 'Esc'], description: 'keys.hexView' },
    { keys: ['←', '→'], description: 'keys.hexViewRecords' },
    { keys: ['Tab', 'G'], description: 'keys.hexViewFields' },
    { keys: ['C', 'H', 'J', 'T'], description: 'keys.hexViewCopy' },
    { keys: ['Alt ←', 'Alt →'], description: 'keys.history' },
    { keys: ['Esc'], description: 'keys.clear' },
    { keys: ['I'], description: 'keys.inspector' },
    { keys: ['`'], description: 'keys.timeline' },
    { keys: ['Shift T'], description: 'keys.events' },
    { keys: ['F6'], description: 'keys.regions' },
    { keys: ['P'], description: 'keys.presenter' },
    { keys: ['?'], description: 'keys.help' },
  ];

  const { panels } = useLabWindow();
  const text = useText();
</script>

<Dialog bind:isOpen={panels.isShortcutsOpen} title={text.t('keys.title')}>
  <dl>
    {#each SHORTCUTS as { keys, description } (description)}
      <dt>
        {#each keys as key (key)}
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
  kbd {
    min-width: 20px;
    padding: 1px 5px;
    border: 1px solid var(--line-strong);
    border-bottom-width: 2px;
    border-radius: var(--r-1);
    background: var(--bg-3);
    color: var(--text-2);
    font-size: var(--fs-micro);
    text-align: center;
  }
</style>
