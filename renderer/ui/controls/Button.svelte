<script lang="ts">
  /** A labelled button. Use at most one `primary` button per screen. */
  import type { Snippet } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import type { Icon } from '../icon.ts';
  import Spinner from '../Spinner.svelte';
  import { type Highlight, useHighlight } from './highlight.ts';

  interface Props extends Omit<HTMLButtonAttributes, 'children'> {
    readonly kind?: 'normal' | 'primary' | 'quiet' | 'danger';
    readonly size?: 'normal' | 'small';
    readonly icon?: Icon | undefined;
    /** Keyboard shortcut shown after the label. */
    readonly keyHint?: string | undefined;
    /** Shows a spinner and ignores clicks. */
    readonly isBusy?: boolean;
    /**
     * Accepts every click of a rapid series, and a held Enter key, as a button that turns pages should. By default only the first
     * counts, because it can change the button's meaning or put another button under the pointer.
     */
    readonly isRepeatable?: boolean;
    /** Pressed state of a toggle button. */
    readonly isPressed?: boolean | undefined;
    readonly children: Snippet;
  }

  const {
    kind = 'normal',
    size = 'normal',
    icon: IconComponent,
    keyHint,
    isBusy = false,
    isRepeatable = false,
    isPressed,
    children,
    onclick,
    disabled = false,
    ...rest
  }: Props = $props();
  const getHighlight = useHighlight();
  const isNamed = (part: keyof Highlight) => Boolean(rest.name) && rest.name === getHighlight()[part];

  function ignoreRepeatedClick(event: MouseEvent): void {
    if (isRepeatable || event.detail <= 1) return;
    event.preventDefault();
    event.stopPropagation();
  }

  function ignoreHeldEnter(event: KeyboardEvent): void {
    if (!isRepeatable && event.repeat && event.key === 'Enter') event.preventDefault();
  }
</script>

<button
  type="button"
  aria-current={isNamed('ring') ? 'step' : undefined}
  {...rest}
  data-no-image
  class={['button', isNamed('primary') ? 'primary' : kind, size]}
  aria-pressed={isPressed}
  aria-busy={isBusy || rest['aria-busy'] || undefined}
  aria-disabled={isBusy || rest['aria-disabled'] || undefined}
  {disabled}
  onclickcapture={ignoreRepeatedClick}
  onkeydowncapture={ignoreHeldEnter}
  onclick={isBusy ? undefined : onclick}
>
  {#if isBusy && size === 'normal'}
    <Spinner width={40} />
  {:else if IconComponent}
    <IconComponent size={16} strokeWidth={1.5} aria-hidden="true" />
  {/if}
  <span class="word">{@render children()}</span>
  {#if isBusy && size === 'small'}
    <span class="under"><Spinner width={28} /></span>
  {/if}
  {#if keyHint && !isBusy}
    <kbd aria-hidden="true">{keyHint}</kbd>
  {/if}
</button>

<style>
  .button {
    position: relative;
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: 7px;
    height: var(--h-control);
    padding: 0 10px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-2);
    background: var(--bg-3);
    color: var(--text-1);
    font-size: var(--fs-base);
    white-space: nowrap;
    transition: background var(--ms-1);
  }
  .button:hover {
    background: var(--bg-4);
  }
  .button:active {
    background: var(--bg-4);
    border-color: var(--line-control);
  }
  .quiet {
    border-color: transparent;
    background: none;
    color: var(--text-2);
  }
  .quiet:hover {
    background: var(--bg-3);
    color: var(--text-1);
  }
  .danger {
    color: var(--status-aborted);
  }
  .primary {
    height: var(--h-control-lg);
    padding: 0 14px;
    gap: 10px;
    border-color: transparent;
    background: var(--brand);
    color: var(--brand-text);
    font-weight: var(--fw-strong);
    font-size: var(--fs-read);
  }
  .primary:hover,
  .primary:active {
    background: var(--brand-hover);
    border-color: transparent;
  }
  .small {
    height: 24px;
    padding: 0 7px;
    gap: 5px;
    font-size: var(--fs-dense);
  }
  .button:disabled,
  .button[aria-disabled]:where(:not([aria-busy])) {
    color: var(--text-off);
    border-color: var(--line);
    background: transparent;
    cursor: default;
  }
  .quiet:disabled {
    border-color: transparent;
  }
  .under {
    position: absolute;
    bottom: -4px;
    left: 50%;
    translate: -50%;
    scale: 0.6 0.35;
    line-height: 0;
  }
  .button[aria-busy="true"] {
    cursor: progress;
  }
  .button[aria-pressed="true"] {
    border-color: var(--accent);
    color: var(--accent);
    background: var(--accent-tint);
  }
  .button[aria-current="step"] {
    box-shadow:
      0 0 0 1px var(--bg-2),
      0 0 0 3px var(--brand);
  }
  .primary kbd {
    border-color: color-mix(in srgb, currentColor 40%, transparent);
    background: transparent;
    color: inherit;
  }
</style>
