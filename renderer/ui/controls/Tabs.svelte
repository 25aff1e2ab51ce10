<script lang="ts" generics="I extends string">
  /** A tab list with an optional content panel. */
  import { Tabs } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import './segments.css';

  interface Props {
    readonly label: string;
    readonly tabs: readonly { readonly id: I; readonly label: string; readonly disabled?: boolean }[];
    readonly selected: I;
    readonly onSelect: (id: I) => void;
    readonly isMono?: boolean;
    /** Renders the selected tab's content. Omit it if the caller renders the content elsewhere. */
    readonly panel?: Snippet<[I]> | undefined;
  }

  const { label, tabs, selected, onSelect, isMono = false, panel }: Props = $props();

  function select(id: string): void {
    const tab = tabs.find((candidate) => candidate.id === id);
    if (tab && tab.id !== selected) {
      onSelect(tab.id);
    }
  }
</script>

<Tabs.Root value={selected} onValueChange={select}>
  {#snippet child({ props })}
    <div {...props} class={['root', { filled: panel }]}>
      <Tabs.List aria-label={label}>
        {#snippet child({ props: list })}
          <div {...list} class={['segments', 'tabs', { mono: isMono }]}>
            {#each tabs as tab (tab.id)}
              <Tabs.Trigger value={tab.id} disabled={tab.disabled ?? false}>
                {#snippet child({ props: trigger })}
                  <button type="button" {...trigger}>{tab.label}</button>
                {/snippet}
              </Tabs.Trigger>
            {/each}
          </div>
        {/snippet}
      </Tabs.List>
      {#if panel}
        <Tabs.Content value={selected}>
          {#snippet child({ props: content })}
            <div {...content} class="panel">{@render panel(selected)}</div>
          {/snippet}
        </Tabs.Content>
      {/if}
    </div>
  {/snippet}
</Tabs.Root>

<style>
  .root {
    min-width: 0;
  }
  .filled {
    display: flex;
    flex-direction: column;
    min-height: 0;
    flex: 1;
  }
  .tabs {
    align-self: flex-start;
  }
  .panel {
    min-height: 0;
    flex: 1;
    display: flex;
    flex-direction: column;
  }
</style>
