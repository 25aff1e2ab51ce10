<script lang="ts">
  /** Shows a control's name or a term's definition on keyboard focus, and after 350 ms of hovering. */
  import { Tooltip } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import { formatShortcut } from '../shortcuts.ts';

  interface Props {
    readonly text: string;
    readonly keyHint?: string | undefined;
    /** Renders the trigger element, which must spread the attributes passed in. */
    readonly trigger: Snippet<[Record<string, unknown>]>;
  }

  const { text, keyHint, trigger }: Props = $props();
</script>

<Tooltip.Provider delayDuration={350} disableHoverableContent>
  <Tooltip.Root>
    <Tooltip.Trigger>
      {#snippet child({ props })}
        {@render trigger(props)}
      {/snippet}
    </Tooltip.Trigger><!-- A space here would follow an inline trigger. --><Tooltip.Portal>
      <Tooltip.Content side="bottom" sideOffset={6} collisionPadding={8}>
        {#snippet child({ props, wrapperProps })}
          <div {...wrapperProps}>
            <div {...props} class="tooltip" role="tooltip">
              {text}
              {#if keyHint}
                <kbd>{formatShortcut(keyHint)}</kbd>
              {/if}
            </div>
          </div>
        {/snippet}
      </Tooltip.Content>
    </Tooltip.Portal>
  </Tooltip.Root>
</Tooltip.Provider>

<style>
  .tooltip {
    z-index: var(--z-toast);
    display: flex;
    gap: 8px;
    align-items: center;
    max-width: 320px;
    padding: 4px 8px;
    border-radius: var(--r-2);
    background: var(--bg-4);
    box-shadow: var(--shadow-2);
    color: var(--text-1);
    font-size: var(--fs-dense);
    pointer-events: none;
  }
</style>
