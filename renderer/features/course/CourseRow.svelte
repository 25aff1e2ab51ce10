<script lang="ts">
  /** A chapter or a lesson in a list. A tick replaces its marker once the learner has finished it. */

  import Check from '@lucide/svelte/icons/check';
  import { useText } from '../../i18n/use-text.svelte.ts';

  interface Props {
    readonly marker: string | number;
    readonly title: string;
    readonly summary: string;
    readonly isDone: boolean;
    readonly isCurrent?: boolean;
    readonly isOptional?: boolean;
    readonly onOpen: () => void;
  }

  const { marker, title, summary, isDone, isCurrent = false, isOptional = false, onOpen }: Props = $props();
  const { t } = useText();
</script>

<li>
  <button type="button" aria-current={isCurrent} onclick={onOpen}>
    <span class={['marker', { done: isDone }]} aria-hidden="true">
      {#if isDone}
        <Check size={14} strokeWidth={3} />
      {:else}
        {marker}
      {/if}
    </span>
    <span>
      <span class="title">
        <b>{title}</b>
        {#if isOptional}
          <small>{t('course.optional')}</small>
        {/if}
      </span>
      {summary}
    </span>
    {#if isDone}
      <span class="sr-only">{t('course.finished')}</span>
    {/if}
  </button>
</li>

<style>
  button {
    display: flex;
    align-items: center;
    gap: 12px;
    width: 100%;
    padding: 5px 14px;
    border: 0;
    border-bottom: 1px solid var(--line);
    background: none;
    color: var(--text-2);
    font: inherit;
    text-align: left;
    outline-offset: -2px;
    cursor: pointer;
  }
  button:hover {
    background: var(--bg-3);
  }
  button[aria-current="true"] {
    background: var(--accent-tint);
    box-shadow: inset 2px 0 var(--accent);
  }
  .title {
    display: flex;
    align-items: baseline;
    gap: 8px;
  }
  small {
    flex: none;
    font-size: var(--fs-dense);
  }
  b {
    color: var(--text-1);
    font-size: var(--fs-read);
    font-weight: var(--fw-strong);
  }
  .marker {
    display: grid;
    flex: none;
    place-items: center;
    width: 24px;
    height: 24px;
    border: 1px solid var(--line-control);
    border-radius: 50%;
    color: var(--text-1);
    font-weight: var(--fw-strong);
  }
  .done {
    border: 0;
    background: var(--status-committed);
    color: var(--status-on);
  }
</style>
