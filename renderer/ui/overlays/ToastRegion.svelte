<script lang="ts">
  /** Stacks toasts at the bottom right, above the timeline. */
  import Toast from './Toast.svelte';
  import type { ToastView } from './toast-view.ts';

  interface Props {
    readonly toasts: readonly ToastView[];
    readonly onClose: (id: string) => void;
    /** Height to keep clear below the toasts, as a CSS length. */
    readonly bottom?: string;
  }

  const { toasts, onClose, bottom = 'var(--h-timeline)' }: Props = $props();
</script>

<div class="region" style:bottom="calc({bottom} + 12px)">
  {#each toasts as toast (toast.id)}
    <Toast {toast} onClose={() => onClose(toast.id)} />
  {/each}
</div>

<style>
  .region {
    position: fixed;
    right: 12px;
    z-index: var(--z-toast);
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
</style>
