<script lang="ts">
  /** Shows how many items arrived while a list was scrolled away, and scrolls back to the newest. */
  import { useText } from '../../i18n/use-text.svelte.ts';

  interface Props {
    readonly count: number;
    /** Position in the nearest positioned ancestor. `end` is its bottom right corner. */
    readonly position: 'top' | 'bottom' | 'end';
    readonly onFollow: () => void;
  }

  const { count, position, onFollow }: Props = $props();
  const text = useText();
</script>

{#if count > 0}
  <button type="button" class={position} data-no-image onclick={onFollow}>
    {text.t('ui.follow', { count })}
  </button>
{/if}

<style>
  button {
    position: absolute;
    height: 24px;
    padding: 0 10px;
    border: 1px solid var(--accent);
    border-radius: 12px;
    background: var(--bg-2);
    color: var(--accent);
    font-size: var(--fs-dense);
    white-space: nowrap;
  }
  .top,
  .bottom {
    left: 50%;
    translate: -50%;
  }
  .top {
    top: 34px;
  }
  .bottom {
    bottom: 8px;
  }
  .end {
    right: 0;
    bottom: 0;
  }
</style>
