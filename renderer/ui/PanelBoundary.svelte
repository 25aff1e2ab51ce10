<script lang="ts" module>
  import { getContext, type Snippet, setContext } from 'svelte';

  /** The window's diagnostics. A replay page has none. */
  interface Diagnostics {
    /** Marks an error as shown by its panel, so that the window does not report it as well. */
    markContained(error: unknown): void;
    save(): Promise<void>;
  }

  const DIAGNOSTICS = Symbol();

  /** Provides the diagnostics to every boundary below the calling component. */
  export function setDiagnostics(diagnostics: Diagnostics): void {
    setContext(DIAGNOSTICS, diagnostics);
  }
</script>

<script lang="ts">
  /** Keeps a rendering error inside one part of the window, and reports it for the diagnostics. */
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
  const diagnostics = getContext<Diagnostics | undefined>(DIAGNOSTICS);
  let failure: { readonly subject: unknown; readonly reset: () => void } | undefined;

  $effect(() => {
    if (subject !== failure?.subject) retry();
  });

  function onError(error: unknown, reset: () => void): void {
    failure = { subject, reset };
    diagnostics?.markContained(error);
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
        {#if diagnostics}
          <Button onclick={() => void diagnostics.save()}>{t('diagnostics.save')}</Button>
        {/if}
      {/snippet}
    </ErrorBlock>
  {/snippet}
</svelte:boundary>
