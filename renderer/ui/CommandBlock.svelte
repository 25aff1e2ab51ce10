<script lang="ts">
  /** A shell command with a copy button. Values that the user must replace are underlined. */
  import Check from '@lucide/svelte/icons/check';
  import Copy from '@lucide/svelte/icons/copy';
  import { useText } from '../i18n/use-text.svelte.ts';
  import IconButton from './controls/IconButton.svelte';
  import { Copier } from './copier.svelte.ts';
  import WrappableText from './WrappableText.svelte';

  interface Props {
    readonly command: string;
    /** A substring to replace for another cluster, such as `localhost:9092`. */
    readonly changeable?: string;
  }

  const { command, changeable = '' }: Props = $props();
  const text = useText();
  const copier = new Copier();
  const parts = $derived(changeable ? command.split(changeable) : [command]);
</script>

<div class="command">
  <code
    >{#each parts as part, i (i)}
      <span><WrappableText value={part} separator="," /></span
      ><u><WrappableText value={i < parts.length - 1 ? changeable : ''} separator="," /></u>
    {/each}</code
  >
  <IconButton
    size="small"
    icon={copier.isCopied('command') ? Check : Copy}
    label={text.t(copier.isCopied('command') ? 'ui.copied' : 'ui.copy')}
    onclick={() => copier.copy(command, 'command')}
  />
</div>

<style>
  .command {
    display: flex;
    align-items: flex-start;
    gap: 8px;
    padding: 6px 6px 6px 10px;
    border: 1px solid var(--line);
    border-radius: var(--r-2);
    background: var(--bg-well);
    font: var(--fs-dense) / 1.5 var(--font-mono);
    color: var(--text-1);
  }
  code {
    flex: 1;
    min-width: 0;
    padding: 2px 0;
    font: inherit;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  u {
    text-decoration: underline dotted;
    text-decoration-color: var(--text-3);
    text-underline-offset: 3px;
  }
</style>
