<script lang="ts">
  /** The title bar's menu that selects, opens and closes sources. */
  import Check from '@lucide/svelte/icons/check';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import X from '@lucide/svelte/icons/x';
  import { DropdownMenu } from 'bits-ui';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import { listOpenActions, listRecent, listSources, type SourceChoice } from './source-choices.ts';

  const labWindow = useLabWindow();
  const { source, panels } = labWindow;
  const { t } = useText();
  const recent = $derived(listRecent(labWindow, t));
</script>

{#snippet row({ title, hint, icon: ChoiceIcon, run, isSelected, close }: SourceChoice)}
  <div class={['row', { selected: isSelected }]}>
    <DropdownMenu.Item onSelect={run}>
      {#snippet child({ props })}
        <div {...props} class="item choice" aria-current={isSelected}>
          <ChoiceIcon size={16} strokeWidth={1.5} aria-hidden="true" />
          <span class="labels"
            ><b class="truncate">{title}</b> <span class="truncate" title={hint}>{hint}</span></span
          >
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
        title={source.view && !source.view.archive ? source.view.path : source.name}
      >
        <span>{t('source.label')}</span>
        <b class="truncate">{source.name ?? t(`source.kind.${source.kind}`)}</b>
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
    width: 360px;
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
    padding: 0 12px;
  }
  hr {
    margin: 4px 0;
    border: 0;
    border-top: 1px solid var(--line);
  }
</style>
