<script lang="ts">
  /** A single-line input with an optional hint or error. Escape clears a search field, except in a dialog, which closes. */
  import type { Icon } from '../icon.ts';

  interface Props {
    readonly label: string;
    value: string;
    readonly onInput?: (value: string) => void;
    /** Called on Enter, or on blur after a change. */
    readonly onCommit?: (value: string) => void;
    readonly placeholder?: string;
    /** In UTF-16 code units. */
    readonly maxLength?: number;
    readonly isLabelHidden?: boolean;
    /** Places the label before the input, whose width is then `--field-width` if that is set. */
    readonly isInline?: boolean;
    readonly isMono?: boolean;
    readonly disabled?: boolean;
    readonly size?: 'normal' | 'header';
    readonly type?: 'text' | 'number' | 'search' | 'password';
    readonly icon?: Icon | undefined;
    readonly error?: string | undefined;
    readonly hint?: string | undefined;
  }

  let {
    label,
    value = $bindable(),
    onInput,
    onCommit,
    placeholder,
    maxLength,
    isLabelHidden = false,
    isInline = false,
    isMono = false,
    disabled = false,
    size = 'normal',
    type = 'text',
    icon: IconComponent,
    error,
    hint,
  }: Props = $props();

  const id = $props.id();
  const describedBy = $derived(error ? `${id}-error` : hint ? `${id}-hint` : undefined);

  function setValue(next: string): void {
    value = next;
    onInput?.(next);
  }

  function onKeyDown(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const isInDialog = event.currentTarget.closest('[data-dialog-content]') !== null;
    if (event.key === 'Escape' && type === 'search' && !isInDialog && value !== '') {
      event.stopPropagation();
      setValue('');
      onCommit?.('');
    } else if (event.key === 'Enter') {
      onCommit?.(value);
    }
  }
</script>

<div class={['text-field', { inline: isInline }]}>
  {#if !isLabelHidden}
    <label for={id}>{label}</label>
  {/if}
  <div class={['box', size, { mono: isMono, invalid: error }]}>
    {#if IconComponent}
      <IconComponent size={14} strokeWidth={1.5} aria-hidden="true" />
    {/if}
    <input
      {id}
      {type}
      {value}
      {placeholder}
      {disabled}
      maxlength={maxLength}
      autocomplete="off"
      spellcheck="false"
      aria-label={isLabelHidden ? label : undefined}
      aria-invalid={error ? 'true' : undefined}
      aria-describedby={describedBy}
      oninput={(event) => setValue(event.currentTarget.value)}
      onchange={(event) => onCommit?.(event.currentTarget.value)}
      onkeydown={onKeyDown}
    >
  </div>
  {#if error}
    <p class="error" id="{id}-error">{error}</p>
  {:else if hint}
    <p class="hint" id="{id}-hint">{hint}</p>
  {/if}
</div>

<style>
  .text-field {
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
  label {
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .box {
    display: flex;
    align-items: center;
    gap: 8px;
    height: var(--h-control);
    padding: 0 9px;
    border: 1px solid var(--line-control);
    border-radius: var(--r-2);
    background: var(--bg-well);
    color: var(--text-3);
  }
  .inline .box {
    flex: auto;
    width: var(--field-width, 0);
  }
  .header {
    height: 24px;
    padding: 0 7px;
  }
  .box:hover {
    border-color: var(--text-3);
  }
  .box:focus-within {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
  input {
    flex: 1;
    min-width: 0;
    padding: 0;
    border: 0;
    outline: 0;
    background: none;
    color: var(--text-1);
    font-size: var(--fs-base);
  }
  .header input,
  .mono input {
    font-size: var(--fs-dense);
  }
  .mono input {
    font-family: var(--font-mono);
  }
  input::placeholder {
    color: var(--text-3);
    opacity: 1;
  }
  .invalid {
    border-color: var(--status-aborted);
  }
  .error {
    color: var(--status-aborted);
    font-size: var(--fs-dense);
  }
  /* Float the error so that the header's height does not change during typing. */
  .header + .error {
    position: absolute;
    top: 28px;
    right: 0;
    z-index: var(--z-popover);
    width: 300px;
    padding: 6px 9px;
    border-radius: var(--r-2);
    background: var(--bg-3);
    box-shadow: var(--shadow-2);
  }
  .hint {
    color: var(--text-3);
    font-size: var(--fs-dense);
  }
  input:disabled {
    color: var(--text-off);
  }
</style>
