<script lang="ts">
  /** Shows the demo or the sandbox, unless the selected cluster is read-only. */
  import Lock from '@lucide/svelte/icons/lock';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Demo from '../demo/Demo.svelte';
  import Sandbox from '../sandbox/Sandbox.svelte';

  const labWindow = useLabWindow();
  const { session, panels } = labWindow;
  const { t } = useText();
</script>

{#if session.isReadOnly}
  <h1 class="sr-only">{t(`area.${labWindow.area}`)}</h1>
  <EmptyState
    icon={Lock}
    title={t('writes.readOnly')}
    text={t('writes.readOnly.body')}
    action={{ label: t('writes.enable'), onSelect: () => (panels.isEnablingWrites = true) }}
  />
{:else if labWindow.area === 'demo'}
  <Demo />
{:else}
  <Sandbox />
{/if}
