<script lang="ts">
  /** A radio group of filter chips. */
  import { RadioGroup } from 'bits-ui';

  interface Props {
    readonly label: string;
    readonly options: readonly { readonly value: string; readonly label: string }[];
    readonly value: string;
    readonly onChange: (value: string) => void;
  }

  const { label, options, value, onChange }: Props = $props();
</script>

<RadioGroup.Root {value} onValueChange={onChange} orientation="horizontal" aria-label={label}>
  {#snippet child({ props })}
    <div {...props} class="chips">
      {#each options as option (option.value)}
        <RadioGroup.Item value={option.value}>
          {#snippet child({ props: item })}
            <button type="button" {...item} class="chip">{option.label}</button>
          {/snippet}
        </RadioGroup.Item>
      {/each}
    </div>
  {/snippet}
</RadioGroup.Root>

<style>
  .chips {
    display: flex;
    gap: 6px;
    min-width: 0;
  }
  .chip {
    position: relative;
    flex: none;
    height: 20px;
    padding: 0 7px;
    border: 1px solid var(--line-strong);
    border-radius: 10px;
    color: var(--text-2);
    font-size: var(--fs-micro);
    line-height: 1;
    white-space: nowrap;
  }
  .chip::before {
    position: absolute;
    inset: -3px 0;
    content: "";
  }
  .chip:hover {
    border-color: var(--line-control);
    color: var(--text-1);
  }
  .chip[aria-checked="true"] {
    border-color: var(--accent);
    background: var(--accent-tint);
    color: var(--accent);
  }
</style>
