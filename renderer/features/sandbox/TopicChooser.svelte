<script lang="ts">
  /** Selects the topics whose lanes the sandbox shows. */
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Popover from '../../ui/overlays/Popover.svelte';

  const { labStore } = useLabWindow();
  const text = useText();
</script>

{#if labStore.topics.length > 1 || labStore.hiddenTopics.length > 0}
  <Popover label={text.t('lab.topics')} align="end">
    {#snippet trigger(props)}
      <Button {...props}>{text.t('lab.topics')}</Button>
    {/snippet}
    <ul>
      {#each labStore.topics as topic (topic)}
        <li>
          <label>
            <input
              type="checkbox"
              checked={!labStore.hiddenTopics.includes(topic)}
              onchange={(event) => labStore.showTopic(topic, event.currentTarget.checked)}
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
    accent-color: var(--accent);
  }
</style>
