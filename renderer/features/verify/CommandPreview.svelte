<script lang="ts">
  /** The command line that runs the same search as the form, or the reason why there is none. */
  import type { ApplicationSettings } from '#core/lab-api/verify-contract.ts';
  import { toLabFailure } from '../../app/connection/lab-session.svelte.ts';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { formatFailure } from '../../i18n/format-errors.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import CommandBlock from '../../ui/CommandBlock.svelte';

  const { settings }: { readonly settings: ApplicationSettings } = $props();
  const { session } = useLabWindow();
  const text = useText();
  const id = $props.id();
  let preview: string | ReturnType<typeof toLabFailure> | undefined = $state.raw();

  $effect(() => {
    if (!session.isOpen) return;
    let isCurrent = true;
    void session
      .call('verify.preview', { ...settings })
      .then(({ commandLine }) => commandLine, toLabFailure)
      .then((result) => {
        if (isCurrent) preview = result;
      });
    return () => {
      isCurrent = false;
    };
  });
</script>

<section aria-labelledby={id}>
  <p><span {id}>{text.t('verify.commandLine')}</span> · {text.t('verify.commandLine.about')}</p>
  {#if typeof preview === 'string'}
    <CommandBlock command={preview} />
  {:else if preview}
    <p class="error">{formatFailure(preview, text).title}</p>
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: 4px;
    padding-top: 10px;
    border-top: 1px solid var(--line);
    color: var(--text-2);
    font-size: var(--fs-dense);
  }
  .error {
    color: var(--status-aborted);
  }
</style>
