<script lang="ts">
  /** The title bar's menu that selects, opens and closes sources. */
  import Check from '@lucide/svelte/icons/check';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import X from '@lucide/svelte/icons/x';
  import { DropdownMenu } from 'bits-ui';
  import { untrack } from 'svelte';
  import { SAVED_BYTES_MAX } from '#core/lab-api/views/snapshot-views.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatBytes } from '../../i18n/format-units.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/overlays/Dialog.svelte';
  import RenameRunDialog from './RenameRunDialog.svelte';
  import {
    formatSourceName,
    listOpenActions,
    listRecent,
    listSavedRuns,
    listSources,
    type SourceChoice,
  } from './source-choices.ts';

  /** The saved runs are drawn this many at a time as the list scrolls, so that hundreds do not delay the menu. */
  const PAGE_ROWS = 25;

  const labWindow = useLabWindow();
  const { source, panels, opener } = labWindow;
  const { t } = useText();
  const recent = $derived(listRecent(labWindow, t));
  const savedRuns = $derived(listSavedRuns(labWindow, t));
  const savedBytes = $derived(opener.savedRuns.value?.runs.reduce((sum, run) => sum + run.sizeBytes, 0) ?? 0);
  let rowCount = $state(PAGE_ROWS);
  let toDelete: (typeof savedRuns)[number] | undefined = $state.raw();
  let toRename: typeof toDelete = $state.raw();

  // A run can get a title, or be deleted in another window, without an event.
  $effect(() => {
    if (panels.isSourceMenuOpen) untrack(() => opener.savedRuns.invalidate());
    else rowCount = PAGE_ROWS;
  });

  function onScroll({ currentTarget: list }: { readonly currentTarget: HTMLElement }): void {
    if (list.scrollTop + 2 * list.clientHeight >= list.scrollHeight) rowCount += PAGE_ROWS;
  }

  function deleteRun(path: string): void {
    toDelete = undefined;
    void labWindow.attempt(() => opener.deleteSavedRun(path));
  }
</script>

{#snippet action(text: string, label: string, onSelect: () => void)}
  <DropdownMenu.Item {onSelect} aria-label={label}>
    {#snippet child({ props })}
      <div {...props} class="item action">{text}</div>
    {/snippet}
  </DropdownMenu.Item>
{/snippet}

{#snippet row(
  { title, hint, icon: ChoiceIcon, run, isSelected, close }: SourceChoice,
  saved?: typeof toDelete,
)}
  <div class={['row', { selected: isSelected }]}>
    <DropdownMenu.Item onSelect={run}>
      {#snippet child({ props })}
        <div {...props} class="item choice" aria-current={isSelected}>
          <ChoiceIcon size={16} strokeWidth={1.5} aria-hidden="true" />
          <span class="labels"
            ><b class="truncate" {title}>{title}</b> <span class="truncate" title={hint}>{hint}</span>
            {#if saved?.warning}
              <span class="warning">{saved.warning}</span>
            {/if}
          </span>
          {#if isSelected}
            <Check size={16} strokeWidth={1.5} aria-hidden="true" />
          {/if}
        </div>
      {/snippet}
    </DropdownMenu.Item>
    {#if close}
      <DropdownMenu.Item onSelect={close.run} aria-label={close.label} title={close.label}>
        {#snippet child({ props })}
          <div {...props} class="item"><X size={14} strokeWidth={1.5} aria-hidden="true" /></div>
        {/snippet}
      </DropdownMenu.Item>
    {:else if saved}
      {#if saved.rerun}
        {@render action(t('rerunDialog.action'), t('rerunDialog.title', { title }), saved.rerun)}
      {/if}
      {#if !saved.view.isCorrupt}
        {@render action(
          t('savedRun.rename'),
          t('savedRun.rename.label', { title }),
          () => (toRename = saved),
        )}
      {/if}
      {@render action(t('savedRun.delete'), t('savedRun.delete.label', { title }), () => (toDelete = saved))}
    {/if}
  </div>
{/snippet}

<DropdownMenu.Root bind:open={panels.isSourceMenuOpen}>
  <DropdownMenu.Trigger>
    {#snippet child({ props })}
      <button
        type="button"
        {...props}
        aria-keyshortcuts="S"
        class={{ archive: source.view?.archive }}
        title={source.view && !source.view.archive ? source.view.path : source.name}
      >
        <span>{t('source.label')}</span>
        <b class="truncate">{formatSourceName(labWindow, t)}</b>
        <ChevronDown size={14} strokeWidth={1.5} aria-hidden="true" />
      </button>
    {/snippet}
  </DropdownMenu.Trigger>
  <DropdownMenu.Portal>
    <DropdownMenu.Content
      align="start"
      sideOffset={4}
      collisionPadding={8}
      preventScroll={false}
      aria-label={t('source.label')}
    >
      {#snippet child({ props, wrapperProps })}
        <div {...wrapperProps}>
          <div {...props} class="menu">
            {#each listSources(labWindow, t) as choice (choice.id)}
              {@render row(choice)}
            {/each}
            {#if opener.savedRuns.known === null || savedRuns.length > 0}
              <DropdownMenu.Group>
                <DropdownMenu.GroupHeading>
                  <span class="heading">
                    <b>{t('savedRun.list')}</b>
                    <span title={t('savedRun.space.hint')}>
                      {savedRuns.length === 0
                        ? t('ui.loading')
                        : t('savedRun.space', {
                            count: savedRuns.length,
                            size: formatBytes(savedBytes),
                            max: SAVED_BYTES_MAX / 1024 ** 2,
                          })}
                    </span>
                  </span>
                </DropdownMenu.GroupHeading>
                <div class="saved" onscroll={onScroll}>
                  {#each savedRuns.slice(0, rowCount) as saved (saved.id)}
                    {@render row(saved, saved)}
                  {/each}
                </div>
              </DropdownMenu.Group>
            {/if}
            <hr>
            {#each listOpenActions(labWindow, t) as choice (choice.id)}
              {@render row(choice)}
            {/each}
            {#if recent.length > 0}
              <hr>
              <DropdownMenu.Group>
                <DropdownMenu.GroupHeading
                  ><span class="heading">{t('recent.title')}</span></DropdownMenu.GroupHeading
                >
                {#each recent as choice (choice.id)}
                  {@render row(choice)}
                {/each}
              </DropdownMenu.Group>
            {/if}
          </div>
        </div>
      {/snippet}
    </DropdownMenu.Content>
  </DropdownMenu.Portal>
</DropdownMenu.Root>
{#if toRename}
  <RenameRunDialog run={toRename.view} onClose={() => (toRename = undefined)} />
{/if}
{#if toDelete}
  {const { id, title, hint } = $derived(toDelete)}
  <Dialog
    isOpen
    title={t('savedRun.delete.title')}
    description={t('savedRun.delete.warning')}
    onClose={() => (toDelete = undefined)}
  >
    <p class="labels"><b>{title}</b> <span>{hint}</span></p>
    {#snippet actions()}
      <Button onclick={() => (toDelete = undefined)}>{t('action.cancel')}</Button>
      <Button kind="danger" onclick={() => deleteRun(id)}>{t('savedRun.delete')}</Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  button {
    display: grid;
    flex: none;
    grid-template-columns: auto minmax(0, auto) auto;
    align-items: center;
    gap: 7px;
    max-width: 250px;
    height: 26px;
    margin-left: 8px;
    padding: 0 8px 0 10px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--bg-2);
    white-space: nowrap;
  }
  /* Leaves room for a log snapshot's buttons beside a long title. */
  @media (min-width: 1024px) and (max-width: 1359px) {
    .archive {
      max-width: 165px;
    }
  }
  span {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  b {
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  .menu {
    z-index: var(--z-popover);
    width: min(680px, 100vw - 16px);
    max-height: var(--bits-dropdown-menu-content-available-height);
    overflow-y: auto;
    padding: 4px;
    border: 1px solid var(--line);
    border-radius: var(--r-3);
    outline: none;
    background: var(--bg-2);
    box-shadow: var(--shadow-2);
  }
  .row {
    display: flex;
  }
  .selected {
    background: var(--accent-tint);
    box-shadow: inset 2px 0 0 var(--accent);
  }
  .item {
    display: flex;
    align-items: center;
    gap: 10px;
    padding: 7px 12px;
    outline-offset: -2px;
    cursor: pointer;
  }
  .item[data-highlighted] {
    background: var(--bg-4);
  }
  .choice,
  .labels {
    flex: 1;
    min-width: 0;
  }
  .labels {
    display: grid;
    font-size: inherit;
  }
  .heading {
    display: flex;
    justify-content: space-between;
    padding: 8px 12px 4px;
  }
  .saved {
    max-height: min(290px, 40vh);
    overflow-y: auto;
  }
  .warning {
    color: var(--text-1);
    font-weight: var(--fw-medium);
    overflow-wrap: anywhere;
  }
  .action {
    padding-inline: 8px;
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  hr {
    margin: 4px 0;
    border: 0;
    border-top: 1px solid var(--line);
  }
</style>
