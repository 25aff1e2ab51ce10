<script lang="ts">
  /** The Lab area, which shows the demo or the sandbox. */
  import Lock from '@lucide/svelte/icons/lock';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Demo from '../demo/Demo.svelte';
  import Sandbox from '../sandbox/Sandbox.svelte';

  const { labStore, session, panels } = useLabWindow();
  const { t } = useText();
</script>

{#if session.isReadOnly}
  <h1 class="sr-only">{t('area.lab')}</h1>
  <EmptyState
    icon={Lock}
    title={t('writes.readOnly')}
    text={t('writes.readOnly.body')}
    action={{ label: t('writes.enable'), onSelect: () => (panels.isEnablingWrites = true) }}
  />
{:else if labStore.mode === 'demo'}
  <Demo />
{:else}
  <Sandbox />
{/if}
