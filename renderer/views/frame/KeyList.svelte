<script lang="ts">
  /** Every key the window knows. */
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import type { MessageKey } from '../../text/en.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import { formatShortcut } from '../../ui/shortcuts.ts';

  const KEYS: readonly { readonly keys: readonly string[]; readonly says: MessageKey }[] = [
    { keys: ['Ctrl K'], says: 'keys.palette' },
    { keys: ['/'], says: 'keys.filter' },
    { keys: ['1', '2', '3'], says: 'keys.areas' },
    { keys: ['Space', '→', '←'], says: 'keys.demo' },
    { keys: ['F', 'T', 'K K'], says: 'keys.process' },
    { keys: ['N'], says: 'keys.newProducer' },
    { keys: ['B'], says: 'keys.bytes' },
    { keys: ['X'], says: 'xrayView.keys' },
    { keys: ['L'], says: 'keys.lane' },
    { keys: ['['], says: 'keys.eventBefore' },
    { keys: [']'], says: 'keys.eventAfter' },
    { keys: ['O'], says: 'keys.order' },
    { keys: ['Enter', 'Esc'], says: 'keys.ruler' },
    { keys: ['←', '→'], says: 'keys.rulerRecords' },
    { keys: ['Tab', 'G'], says: 'keys.rulerFields' },
    { keys: ['C', 'H', 'J', 'T'], says: 'keys.rulerCopy' },
    { keys: ['Alt ←', 'Alt →'], says: 'keys.history' },
    { keys: ['Esc'], says: 'keys.clear' },
    { keys: ['I'], says: 'keys.inspector' },
    { keys: ['`'], says: 'keys.timeline' },
    { keys: ['Shift T'], says: 'keys.events' },
    { keys: ['F6'], says: 'keys.regions' },
    { keys: ['P'], says: 'keys.presenter' },
    { keys: ['?'], says: 'keys.help' },
  ];

  const { panels } = useLabWindow();
  const text = useText();
</script>

<Dialog bind:isOpen={panels.isKeysOpen} title={text.t('keys.title')}>
  <dl>
    {#each KEYS as { keys, says } (says)}
      <dt>
        {#each keys as key (key)}
          <kbd>{formatShortcut(key)}</kbd>
        {/each}
      </dt>
      <dd>{text.t(says)}</dd>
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
