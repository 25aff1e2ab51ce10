<script lang="ts">
  /** An icon-only button. `label` is both its accessible name and its tooltip. */
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import type { Icon } from '../icon.ts';
  import Tooltip from '../overlays/Tooltip.svelte';

  interface Props extends HTMLButtonAttributes {
    readonly icon: Icon;
    readonly label: string;
    readonly size?: 'normal' | 'small';
    readonly keyHint?: string | undefined;
    readonly isPressed?: boolean | undefined;
  }

  const { icon: IconComponent, label, size = 'normal', keyHint, isPressed, ...rest }: Props = $props();
</script>

<Tooltip text={label} {keyHint}>
  {#snippet trigger(props)}
    <button
      type="button"
      {...props}
      {...rest}
      data-no-image
      class={['icon-button', { small: size === 'small' }]}
      aria-label={label}
      aria-pressed={isPressed}
    >
      <IconComponent size={16} strokeWidth={1.5} aria-hidden="true" />
    </button>
  {/snippet}
</Tooltip>

<style>
  .icon-button {
    display: inline-grid;
    place-items: center;
    flex: none;
    width: var(--h-control);
    height: var(--h-control);
    padding: 0;
    border: 1px solid transparent;
    border-radius: var(--r-2);
    color: var(--text-2);
    transition: background var(--ms-1);
  }
  .small {
    width: 24px;
    height: 24px;
  }
  .icon-button:hover {
    background: var(--bg-3);
    color: var(--text-1);
  }
  .icon-button:active {
    background: var(--bg-4);
  }
  .icon-button:disabled {
    color: var(--text-off);
    background: none;
    cursor: default;
  }
  .icon-button[aria-pressed="true"] {
    border-color: var(--accent);
    color: var(--accent);
    background: var(--accent-tint);
  }
</style>
