<script lang="ts">
  /** A modal dialog. */
  import X from '@lucide/svelte/icons/x';
  import { Dialog } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import { useText } from '../../i18n/use-text.svelte.ts';

  interface Props {
    isOpen: boolean;
    readonly title: string;
    readonly description?: string | undefined;
    readonly children: Snippet;
    /** Buttons, the primary one last. */
    readonly actions?: Snippet | undefined;
    readonly onClose?: (() => void) | undefined;
    /** Width in CSS pixels. */
    readonly width?: number;
    /** Selector of the element that gets the focus. The default is the first control. */
    readonly initialFocus?: string | undefined;
  }

  let {
    isOpen = $bindable(),
    title,
    description,
    children,
    actions,
    onClose,
    width = 520,
    initialFocus,
  }: Props = $props();
  const text = useText();
  let content: HTMLElement | null = $state(null);

  function onOpenAutoFocus(event: Event): void {
    // The tooltip of a focused button would become bits-ui's active focus scope, and the dialog would not get the focus.
    if (document.activeElement instanceof HTMLElement && !content?.contains(document.activeElement))
      document.activeElement.blur();
    const target = initialFocus && content?.querySelector<HTMLElement>(initialFocus);
    if (!target) return;
    event.preventDefault();
    target.focus();
  }
</script>

<Dialog.Root bind:open={isOpen} onOpenChange={(open) => open || onClose?.()}>
  <!-- The portal takes its position in the document when it mounts, and the dialog opened last must be on top. -->
  {#if isOpen}
    <Dialog.Portal>
      <Dialog.Overlay class="scrim" />
      <Dialog.Content bind:ref={content} {onOpenAutoFocus}>
        {#snippet child({ props })}
          <div {...props} class="dialog" style:width="{width}px">
            <div class="head">
              <Dialog.Title level={2}>
                {#snippet child({ props: heading })}
                  <h2 {...heading}>{title}</h2>
                {/snippet}
              </Dialog.Title>
            </div>
            {#if description}
              <div class="description"><Dialog.Description>{description}</Dialog.Description></div>
            {/if}
            <div class="body">{@render children()}</div>
            {#if actions}
              <footer>{@render actions()}</footer>
            {/if}
            <Dialog.Close>
              {#snippet child({ props: close })}
                <button type="button" {...close} class="close" aria-label={text.t('ui.close')}>
                  <X size={16} strokeWidth={1.5} aria-hidden="true" />
                </button>
              {/snippet}
            </Dialog.Close>
          </div>
        {/snippet}
      </Dialog.Content>
    </Dialog.Portal>
  {/if}
</Dialog.Root>

<style>
  .dialog {
    position: fixed;
    top: 50%;
    left: 50%;
    translate: -50% -50%;
    z-index: var(--z-dialog);
    display: flex;
    flex-direction: column;
    max-width: calc(100vw - 32px);
    max-height: calc(100vh - 32px);
    border-radius: var(--r-3);
    background: var(--bg-2);
    box-shadow: var(--shadow-2);
  }
  .dialog:focus-visible {
    outline: none;
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: 40px;
    padding: 10px 46px 0 16px;
  }
  h2 {
    font-size: var(--fs-lead);
    font-weight: var(--fw-strong);
  }
  .close {
    position: absolute;
    top: 10px;
    right: 10px;
    display: grid;
    place-items: center;
    width: 28px;
    height: 28px;
    padding: 0;
    border-radius: var(--r-2);
    color: var(--text-2);
  }
  .close:hover {
    background: var(--bg-3);
    color: var(--text-1);
  }
  .description {
    padding: 2px 16px 0;
    color: var(--text-2);
  }
  .body {
    min-height: 0;
    overflow: auto;
    padding: 14px 16px 16px;
  }
  footer {
    display: flex;
    justify-content: flex-end;
    align-items: center;
    gap: 8px;
    padding: 12px 16px;
    border-top: 1px solid var(--line);
  }
</style>
