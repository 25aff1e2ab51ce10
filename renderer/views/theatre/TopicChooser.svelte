<script lang="ts">
  /** Which topics have lanes on the stage. */
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Popover from '../../ui/Popover.svelte';

  const { theatre } = useLabWindow();
  const text = useText();
</script>

{#if theatre.topics.length > 1 || theatre.hiddenTopics.length > 0}
  <Popover label={text.t('lab.topics')} align="end">
    {#snippet trigger(props)}
      <Button {...props}>{text.t('lab.topics')}</Button>
    {/snippet}
    <ul>
      {#each theatre.topics as topic (topic)}
        <li>
          <label>
            <input
              type="checkbox"
              checked={!theatre.hiddenTopics.includes(topic)}
              onchange={(event) => theatre.showTopic(topic, event.currentTarget.checked)}
            >
            <span class="mono">{topic}</span>
          </label>
        </li>
      {/each}
    </ul>
  </Popover>
{/if}

<style>
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 28px;
    cursor: pointer;
  }
  input {
    width: 16px;
    height: 16px;
    accent-color: var(--chalk);
  }
</style>
