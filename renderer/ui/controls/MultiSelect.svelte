<script lang="ts">
  /** A dropdown for selecting any number of names. */
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import Popover from '../overlays/Popover.svelte';
  import NameFilter from './NameFilter.svelte';

  interface Props {
    readonly label: string;
    /** Label shown when nothing is selected. */
    readonly emptyLabel: string;
    readonly names: readonly string[];
    readonly selectedNames: readonly string[];
    readonly onChoose: (names: readonly string[]) => void;
  }

  const { label, emptyLabel, names, selectedNames, onChoose }: Props = $props();
  const id = $props.id();
  const summary = $derived(selectedNames.length === 0 ? emptyLabel : selectedNames.join(', '));

  function toggle(name: string): void {
    onChoose(
      selectedNames.includes(name)
        ? selectedNames.filter((other) => other !== name)
        : [...selectedNames, name],
    );
  }
</script>

<div class="choice">
  <span class="label" id="{id}-label">{label}</span>
  <Popover {label}>
    {#snippet trigger(props)}
      <button type="button" {...props} class="trigger" aria-labelledby="{id}-label {id}-value">
        <span id="{id}-value">{summary}</span>
        <ChevronDown size={14} strokeWidth={1.5} aria-hidden="true" />
      </button>
    {/snippet}
    <NameFilter {names}>
      {#snippet children(matches)}
        <div class="list">
          <label>
            <input type="checkbox" checked={selectedNames.length === 0} onchange={() => onChoose([])}>
            {emptyLabel}
          </label>
          {#each matches as name (name)}
            <label class="mono">
              <input type="checkbox" checked={selectedNames.includes(name)} onchange={() => toggle(name)}>
              {name}
            </label>
          {/each}
        </div>
      {/snippet}
    </NameFilter>
  </Popover>
</div>

<style>
  .choice {
    display: grid;
    gap: 4px;
    min-width: 0;
  }
  .label {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .trigger {
    display: flex;
    gap: 6px;
    align-items: center;
    justify-content: space-between;
    width: 100%;
    height: var(--h-control);
    padding: 0 8px;
    border: 1px solid var(--line-control);
    border-radius: var(--r-2);
    background: var(--bg-1);
  }
  .trigger span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .list {
    display: grid;
    gap: 2px;
    max-height: 300px;
    overflow: auto;
  }
  label {
    display: flex;
    gap: 8px;
    align-items: center;
    min-height: 26px;
    cursor: pointer;
  }
  input {
    accent-color: var(--brand);
  }
</style>
