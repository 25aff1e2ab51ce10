<script lang="ts">
  /** Reports an uncaught error in the page and offers to save diagnostics or to reload. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorBlock from '../../ui/ErrorBlock.svelte';
  import { reloadPage, saveView } from '../saved-view.ts';
  import type { DiagnosticsStore } from './diagnostics-store.svelte.ts';

  interface Props {
    readonly diagnostics: DiagnosticsStore;
    /** Renders a banner that can be dismissed, for an error that left the page usable. */
    readonly isBar?: boolean;
  }

  const { diagnostics, isBar = false }: Props = $props();
  const { t } = useText();

  function reload(): void {
    // After a rendering failure, discard the saved view, because restoring it would fail again.
    if (!isBar) saveView({ area: 'start' });
    reloadPage();
  }
</script>

<ErrorBlock
  {isBar}
  title={t('pageError.title')}
  text={t('pageError.body')}
  onClose={isBar ? () => (diagnostics.hasNewError = false) : undefined}
>
  {#snippet actions()}
    <Button onclick={() => void diagnostics.save()}>{t('diagnostics.save')}</Button>
    <Button kind={isBar ? 'normal' : 'primary'} onclick={reload}>{t('pageError.reload')}</Button>
  {/snippet}
</ErrorBlock>
