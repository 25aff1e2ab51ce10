<script lang="ts">
  /** The root component. It replaces the application with an error screen if rendering fails. */
  import App from './App.svelte';
  import { DiagnosticsStore } from './app/errors/diagnostics-store.svelte.ts';
  import PageError from './app/errors/PageError.svelte';
  import { createTranslator } from './i18n/messages.svelte.ts';
  import { setText } from './i18n/use-text.svelte.ts';
  import { setDiagnostics } from './ui/PanelBoundary.svelte';

  const diagnostics = new DiagnosticsStore();
  setDiagnostics(diagnostics);
  // Uses the document's language, because `App` owns the settings and may fail before it loads them.
  setText(createTranslator(() => (document.documentElement.lang === 'ko' ? 'ko' : 'en')));
</script>

<svelte:boundary onerror={(error) => reportError(error)}>
  <App {diagnostics} />
  {#snippet failed()}
    <main><PageError {diagnostics} /></main>
  {/snippet}
</svelte:boundary>

<style>
  main {
    display: flex;
    height: 100vh;
    background: var(--bg-1);
  }
</style>
