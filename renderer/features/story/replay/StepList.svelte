<script lang="ts">
  /** The headlines of a replay's steps, under the names of their recipes. */
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import { listHeadings, type OutlineStep } from './outline.ts';

  interface Props {
    readonly steps: readonly OutlineStep[];
    readonly index: number;
    readonly onShow: (index: number) => void;
  }

  const { steps, index, onShow }: Props = $props();
  const { t } = useText();
  const headings = $derived(listHeadings(steps, t));
  let list: HTMLElement;

  function moveFocus(event: KeyboardEvent, from: number): void {
    const to = { ArrowUp: from - 1, ArrowDown: from + 1, Home: 0, End: steps.length - 1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    list.querySelectorAll('button')[to]?.focus();
  }
</script>

<ol bind:this={list}>
  {#each steps as { headline }, step (step)}
    {const isCurrent = $derived(step === index)}
    <li>
      {#if headings[step]}
        <h3>{headings[step]}</h3>
      {/if}
      <button
        type="button"
        aria-current={isCurrent ? 'step' : undefined}
        tabindex={isCurrent ? 0 : -1}
        onclick={() => onShow(step)}
        onkeydown={(event) => moveFocus(event, step)}
        {@attach isCurrent && ((button) => button.scrollIntoView({ block: 'nearest' }))}
      >
        <span class="mono">{step + 1}</span>
        {headline}
      </button>
    </li>
  {/each}
</ol>

<style>
  h3 {
    padding: 8px 12px 2px;
    font-size: inherit;
    font-weight: var(--fw-strong);
  }
  button {
    display: flex;
    align-items: baseline;
    gap: 8px;
    width: 100%;
    padding-block: var(--step-padding, 6px);
    padding-inline: 6px 12px;
    color: var(--text-2);
    text-align: left;
    outline-offset: -2px;
    overflow-wrap: anywhere;
  }
  button:hover,
  [aria-current] {
    color: var(--text-1);
  }
  [aria-current] {
    background: var(--accent-tint);
  }
  span {
    flex: none;
    min-width: 2ch;
    text-align: right;
  }
</style>
