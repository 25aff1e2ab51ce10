<script lang="ts">
  /** A labelled input for several lines of prose or data. */
  import type { HTMLTextareaAttributes } from 'svelte/elements';

  interface Props extends Pick<HTMLTextareaAttributes, 'placeholder' | 'readonly' | 'onpaste'> {
    readonly label: string;
    readonly value: string;
    readonly onInput: (value: string) => void;
    readonly rows: number;
    /** In UTF-16 code units. */
    readonly maxLength?: number;
    readonly isLabelHidden?: boolean;
    /** Places the label before the input. */
    readonly isInline?: boolean;
    readonly isMono?: boolean;
    /** Scrolls long lines instead of wrapping them. */
    readonly keepsLines?: boolean;
  }

  const { label, value, onInput, maxLength, isLabelHidden, isInline, isMono, keepsLines, ...rest }: Props =
    $props();
  const id = $props.id();
</script>

<div class={{ inline: isInline }}>
  <label for={id} class={{ 'sr-only': isLabelHidden }}>{label}</label>
  <textarea
    {id}
    {value}
    {...rest}
    class={{ mono: isMono }}
    style:white-space={keepsLines ? 'pre' : undefined}
    spellcheck={isMono ? false : undefined}
    maxlength={maxLength}
    oninput={(event) => onInput(event.currentTarget.value)}
  ></textarea>
</div>

<style>
  div {
    display: grid;
    gap: 4px;
    min-width: 0;
  }
  .inline {
    grid-template-columns: auto minmax(0, 1fr);
    align-items: baseline;
    gap: 8px;
  }
  .mono {
    font-family: var(--font-mono);
    font-size: var(--fs-dense);
  }
  label {
    color: var(--text-2);
    font-size: var(--fs-dense);
    overflow-wrap: anywhere;
  }
  textarea {
    padding: 5px 9px;
    border: 1px solid var(--line-control);
    border-radius: var(--r-2);
    background: var(--bg-well);
    color: var(--text-1);
    resize: vertical;
  }
</style>
