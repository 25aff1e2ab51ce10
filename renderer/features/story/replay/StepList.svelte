<script lang="ts">
  /** The headlines of a replay's steps, each of which moves the cursor. */
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import { formatCaption } from '../format-caption.ts';
  import { useReplay } from './replay-store.svelte.ts';

  const replay = useReplay();
  const text = useText();
</script>

<ol>
  {#each replay.steps as { narration }, index (index)}
    {@const isCurrent = index === replay.index}
    <li>
      <button
        type="button"
        aria-current={isCurrent ? 'step' : undefined}
        tabindex={isCurrent ? 0 : -1}
        onclick={() => void replay.show(index)}
        {@attach isCurrent && ((button) => button.scrollIntoView({ block: 'nearest' }))}
      >
        <span class="mono">{index + 1}</span>
        {formatCaption(narration, text).headline}
      </button>
    </li>
  {/each}
</ol>

<style>
  button {
    display: flex;
    align-items: baseline;
    gap: 8px;
    width: 100%;
    padding-block: var(--step-padding, 6px);
    padding-inline: 6px 12px;
    color: var(--text-2);
    text-align: left;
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
