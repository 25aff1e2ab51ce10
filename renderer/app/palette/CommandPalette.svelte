<script lang="ts">
  /** The command palette, which searches areas, commands, definitions, lessons and lab resources. */
  import Search from '@lucide/svelte/icons/search';
  import { Command, Dialog } from 'bits-ui';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { keyBy } from '../../ui/key-by.ts';
  import Omitted from '../../ui/Omitted.svelte';
  import { getAreaKey, isInspectTab } from '../areas.ts';
  import { type Feature, listAreas } from '../feature.ts';
  import { useLabWindow } from '../lab-window.svelte.ts';
  import { findMatches, type PaletteEntry, type PaletteGroup, searchPalette } from './palette-search.ts';

  const { features }: { readonly features: readonly Feature[] } = $props();
  const labWindow = useLabWindow();
  const { panels } = labWindow;
  const text = useText();
  let query = $state('');
  const groups = $derived(panels.isPaletteOpen ? searchPalette(listGroups(), query) : []);
  const firstValue = $derived(groups[0]?.entries[0] ? toValue(groups[0].title, groups[0].entries[0]) : '');
  /** Resets when the first result changes, because results can load after the query was typed. */
  let selectedValue = $derived(firstValue);

  $effect(() => {
    if (!panels.isPaletteOpen) query = '';
  });

  function listGroups(): readonly PaletteGroup[] {
    const areas = listAreas(features).map(({ id, icon }) => ({
      title: text.t(`area.${id}`),
      hint: getAreaKey(id) ?? (isInspectTab(id) ? text.t('area.inspect') : ''),
      icon,
      run: () => labWindow.goTo(id),
    }));
    const commands = features.flatMap((feature) => feature.commands?.() ?? []);
    return [
      { title: text.t('palette.goTo'), search: (term) => findMatches(term, areas) },
      { title: text.t('palette.do'), search: (term) => findMatches(term, commands) },
      { title: text.t('palette.do'), prefix: '>', search: (term) => findMatches(term, commands) },
      ...features.flatMap((feature) => feature.paletteGroups?.() ?? []),
    ];
  }

  function toValue(groupTitle: string, entry: PaletteEntry): string {
    return `${groupTitle} ${entry.id ?? entry.title}`;
  }

  function run(action: () => void): void {
    panels.isPaletteOpen = false;
    action();
  }
</script>

<Dialog.Root bind:open={panels.isPaletteOpen}>
  <Dialog.Portal>
    <Dialog.Overlay class="scrim" style="z-index: var(--z-palette)" />
    <Dialog.Content aria-label={text.t('palette.label')}>
      {#snippet child({ props })}
        <div {...props} class="palette">
          <Command.Root bind:value={selectedValue} shouldFilter={false} label={text.t('palette.label')}>
            <div class="query">
              <Search size={16} strokeWidth={1.5} aria-hidden="true" />
              <Command.Input
                bind:value={query}
                placeholder={text.t('palette.placeholder')}
                aria-label={text.t('palette.placeholder')}
                class="palette-input"
              />
              <kbd>Esc</kbd>
            </div>
            <Command.List class="palette-list">
              <Command.Viewport>
                {#each groups as group (group.title)}
                  <Command.Group value={group.title}>
                    <Command.GroupHeading class="palette-heading">{group.title}</Command.GroupHeading>
                    <Command.GroupItems>
                      {#each keyBy(group.entries, (entry) => entry.id ?? entry.title) as [key, entry] (key)}
                        <Command.Item
                          value={toValue(group.title, entry)}
                          class="palette-item"
                          onSelect={() => run(entry.run)}
                        >
                          <entry.icon size={16} strokeWidth={1.5} aria-hidden="true" />
                          <span class="title">{entry.title}</span>
                          <span class="hint">{entry.hint}</span>
                          {#if entry.description}
                            <span class="description">{entry.description}</span>
                          {/if}
                        </Command.Item>
                      {/each}
                    </Command.GroupItems>
                    {#if group.omittedCount > 0}
                      <div class="palette-heading"><Omitted count={group.omittedCount} /></div>
                    {/if}
                  </Command.Group>
                {:else}
                  <p class="none">{text.t('palette.none')}</p>
                {/each}
              </Command.Viewport>
            </Command.List>
          </Command.Root>
          <div class="help">
            <span><kbd>↑</kbd><kbd>↓</kbd>{text.t('palette.choose')}</span>
            <span><kbd>&gt;</kbd>{text.t('palette.commandsOnly')}</span>
            <span><kbd>@</kbd>{text.t('palette.offset')}</span>
          </div>
        </div>
      {/snippet}
    </Dialog.Content>
  </Dialog.Portal>
</Dialog.Root>

<style>
  .palette {
    position: fixed;
    top: 12vh;
    left: 50%;
    z-index: var(--z-palette);
    width: 640px;
    max-width: calc(100vw - 48px);
    overflow: hidden;
    border-radius: var(--r-3);
    background: var(--bg-2);
    box-shadow: var(--shadow-2);
    translate: -50% 0;
  }
  .query {
    display: flex;
    align-items: center;
    gap: 10px;
    height: 48px;
    padding: 0 14px;
    border-bottom: 1px solid var(--line);
  }
  .palette :global(.palette-input) {
    flex: 1;
    border: 0;
    outline: 0;
    background: none;
    font-size: var(--fs-lead);
  }
  .palette :global(.palette-list) {
    max-height: 62vh;
    overflow: auto;
    padding-bottom: 6px;
  }
  .palette :global(.palette-heading) {
    padding: 8px 14px 4px;
    color: var(--text-3);
    font-size: var(--fs-micro);
    font-weight: var(--fw-medium);
  }
  .palette :global(.palette-item) {
    display: grid;
    grid-template-columns: 16px minmax(0, max-content) 1fr;
    align-items: center;
    gap: 2px 10px;
    min-height: 34px;
    padding: 6px 14px;
    cursor: pointer;
  }
  .palette :global(.palette-item svg) {
    color: var(--text-3);
  }
  .palette :global(.palette-item[data-selected]) {
    background: var(--accent-tint);
    box-shadow: inset 2px 0 0 var(--accent);
  }
  .title {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .hint {
    color: var(--text-3);
    font-size: var(--fs-dense);
    text-align: right;
    overflow-wrap: anywhere;
  }
  .description {
    grid-column: 2 / -1;
    contain: inline-size;
    color: var(--text-2);
  }
  .none {
    padding: 14px;
    color: var(--text-2);
  }
  .help {
    display: flex;
    gap: 16px;
    padding: 8px 14px;
    border-top: 1px solid var(--line);
    color: var(--text-3);
    font-size: var(--fs-micro);
  }
  .help span {
    display: flex;
    align-items: center;
    gap: 5px;
  }
</style>
