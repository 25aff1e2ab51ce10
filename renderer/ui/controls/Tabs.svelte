<script lang="ts" generics="I extends string">
  /** A tab list. The caller renders the selected tab's content. */
  import { Tabs } from 'bits-ui';
  import './segments.css';

  interface Props {
    readonly label: string;
    readonly tabs: readonly { readonly id: I; readonly label: string }[];
    readonly selected: I;
    readonly onSelect: (id: I) => void;
  }

  const { label, tabs, selected, onSelect }: Props = $props();

  function select(id: string): void {
    const tab = tabs.find((candidate) => candidate.id === id);
    if (tab && tab.id !== selected) {
      onSelect(tab.id);
    }
  }
</script>

<Tabs.Root value={selected} onValueChange={select} style="min-width: 0">
  <Tabs.List aria-label={label} class="segments">
    {#each tabs as tab (tab.id)}
      <Tabs.Trigger value={tab.id}>{tab.label}</Tabs.Trigger>
    {/each}
  </Tabs.List>
</Tabs.Root>
