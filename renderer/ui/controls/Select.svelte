<script lang="ts" generics="V extends string">
  /** A single-choice dropdown. */
  import Check from '@lucide/svelte/icons/check';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import { Select } from 'bits-ui';

  interface Props {
    readonly label: string;
    readonly options: readonly { readonly value: V; readonly label: string }[];
    value: V;
    readonly onChange?: (value: V) => void;
    readonly isMono?: boolean;
    /** Places the label before the dropdown instead of above it. */
    readonly isInline?: boolean;
  }

  let { label, options, value = $bindable(), onChange, isMono = false, isInline = false }: Props = $props();
  const id = $props.id();
  const selectedOption = $derived(options.find((option) => option.value === value));
</script>

<div class={['select', { inline: isInline }]}>
  <span class="label" id="{id}-label">{label}</span>
  <Select.Root type="single" bind:value onValueChange={(next) => onChange?.(next as V)}>
    <Select.Trigger aria-labelledby="{id}-label">
      {#snippet child({ props })}
        <button type="button" {...props} class={['trigger', { mono: isMono }]}>
          <span>{selectedOption?.label ?? value}</span>
          <ChevronDown size={14} strokeWidth={1.5} aria-hidden="true" />
        </button>
      {/snippet}
    </Select.Trigger>
    <Select.Portal>
      <Select.Content sideOffset={4} collisionPadding={8}>
        {#snippet child({ props, wrapperProps })}
          <div {...wrapperProps}>
            <div {...props} class={['list', { mono: isMono }]}>
              {#each options as option (option.value)}
                <Select.Item value={option.value} label={option.label}>
                  {#snippet child({ props: item, selected })}
                    <div {...item} class="item">
                      <span class="tick"
                        >{#if selected}
                          <Check size={14} strokeWidth={1.5} />
                        {/if}</span
                      >
                      {option.label}
                    </div>
                  {/snippet}
                </Select.Item>
              {/each}
            </div>
          </div>
        {/snippet}
      </Select.Content>
    </Select.Portal>
  </Select.Root>
</div>

<style>
  .select {
    display: flex;
    flex-direction: column;
    gap: 4px;
    min-width: 0;
  }
  .inline {
    flex-direction: row;
    align-items: center;
    gap: 8px;
    white-space: nowrap;
  }
  .label {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .trigger {
    min-width: 0;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    height: var(--h-control);
    padding: 0 7px 0 9px;
    border: 1px solid var(--line-control);
    border-radius: var(--r-2);
    background: var(--bg-well);
    color: var(--text-1);
    font-size: var(--fs-base);
    text-align: left;
  }
  .trigger > span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .trigger:hover {
    border-color: var(--text-3);
  }
  .mono {
    font-family: var(--font-mono);
    font-size: var(--fs-dense);
  }
  .list {
    /* Above a dialog that contains the control. */
    z-index: var(--z-palette);
    min-width: var(--bits-select-anchor-width);
    max-height: min(320px, var(--bits-select-content-available-height));
    overflow: auto;
    padding: 4px;
    border-radius: var(--r-2);
    background: var(--bg-2);
    box-shadow: var(--shadow-2);
  }
  .item {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 28px;
    padding: 0 10px 0 4px;
    border-radius: var(--r-1);
    white-space: nowrap;
    cursor: pointer;
  }
  .tick {
    width: 16px;
    display: grid;
    place-items: center;
  }
  .item[data-highlighted] {
    background: var(--bg-3);
  }
</style>
