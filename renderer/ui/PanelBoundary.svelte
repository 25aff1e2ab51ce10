<script lang="ts">
  /** Keeps a rendering error inside one part of the window, and reports it for the diagnostics. */
  import type { Snippet } from 'svelte';
  import { useText } from '../i18n/use-text.svelte.ts';
  import Button from './controls/Button.svelte';
  import ErrorBlock from './ErrorBlock.svelte';

  interface Props {
    /** Identifies the contents. After an error, they are rendered again when it changes. */
    readonly subject?: unknown;
    readonly children: Snippet;
  }

  const { subject, children }: Props = $props();
  const { t } = useText();
  let failure: { readonly subject: unknown; readonly reset: () => void } | undefined;

  $effect(() => {
    if (subject !== failure?.subject) retry();
  });

  function onError(error: unknown, reset: () => void): void {
    failure = { subject, reset };
    reportError(error);
  }

  function retry(): void {
    const reset = failure?.reset;
    failure = undefined;
    reset?.();
  }
</script>

<svelte:boundary onerror={onError}>
  {@render children()}
  {#snippet failed()}
    <ErrorBlock title={t('ui.panelFailed')}>
      {#snippet actions()}
        <Button onclick={retry}>{t('ui.retry')}</Button>
      {/snippet}
    </ErrorBlock>
  {/snippet}
</svelte:boundary>
