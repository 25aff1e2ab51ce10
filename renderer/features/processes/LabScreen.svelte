<script lang="ts">
  /** Shows the demo or the sandbox, unless the selected cluster is read-only. */
  import Lock from '@lucide/svelte/icons/lock';
  import { untrack } from 'svelte';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Demo from '../demo/Demo.svelte';
  import Sandbox from '../sandbox/Sandbox.svelte';
  import { useSandbox } from '../sandbox/sandbox-store.svelte.ts';

  const labWindow = useLabWindow();
  const { session, panels, demo, logs } = labWindow;
  const { t } = useText();
  const sandbox = useSandbox();
  const demoTopic = $derived(demo.hasStarted ? demo.view?.values.topic : undefined);

  $effect(() => {
    if (labWindow.area === 'sandbox' && sandbox.known === null) return;
    const topic = labWindow.area === 'demo' ? demoTopic : sandbox.topic?.name;
    untrack(() => logs.preferTopic(topic));
  });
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
