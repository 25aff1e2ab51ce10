<script lang="ts">
  /** Shows how many items arrived while a list was scrolled away, and scrolls back to the newest. */
  import { useText } from '../../i18n/use-text.svelte.ts';

  interface Props {
    readonly count: number;
    readonly onFollow: () => void;
  }

  const { count, onFollow }: Props = $props();
  const text = useText();
</script>

<button type="button" onclick={onFollow}>{text.t('ui.follow', { count })}</button>

<style>
  button {
    height: 24px;
    padding: 0 10px;
    border: 1px solid var(--accent);
    border-radius: 12px;
    background: var(--bg-2);
    color: var(--accent);
    font-size: var(--fs-dense);
    white-space: nowrap;
    cursor: pointer;
  }
</style>
