<script lang="ts">
  /** The banner above every screen: brokers that are down, active fault rules and, outside the sandbox, waiting messages. */
  import Clock from '@lucide/svelte/icons/clock';
  import PowerOff from '@lucide/svelte/icons/power-off';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import X from '@lucide/svelte/icons/x';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { useSandbox } from '../sandbox/sandbox-store.svelte.ts';
  import { describeFault } from './fault-rules.ts';
  import { useFaults } from './feature.ts';

  const { isOnSlide = false }: { readonly isOnSlide?: boolean } = $props();
  const labWindow = useLabWindow();
  const { session, cursor, source } = labWindow;
  const { t } = useText();
  const faults = useFaults();
  const sandbox = useSandbox();
  const { held, stepping } = $derived(faults.value);
  const rules = $derived(source.isLive ? faults.value.rules : []);
  const isWaiting = $derived(labWindow.workspace !== 'sandbox' && held.length > 0);
  const brokerState = $derived(session.lab?.broker.state ?? 'running');
  const count = $derived(session.brokerCount || 1);
  const isDown = $derived(source.isLive && session.isClusterDown);
  let isExpanded = $state(false);

  function showMessages(): void {
    sandbox.tab = 'system';
    labWindow.goTo('sandbox');
  }
  /** Only the sandbox has cards to refer to. Elsewhere, reading them would keep the processes loading. */
  const cards = $derived(labWindow.workspace === 'sandbox' ? labWindow.labStore.sandboxProcesses : []);
</script>

{#if session.connectionState === 'connected' && (isDown || isWaiting || rules.length > 0)}
  <section class={{ slide: isOnSlide }} aria-label={t('fault.banner')}>
    {#if isDown}
      <div class="down">
        <PowerOff size={16} aria-hidden="true" />
        <p role="alert">
          {#if brokerState === 'running'}
            <b>{t('broker.alone', { count })}</b> {t('broker.alone.detail')}
          {:else}
            <b>{count > 1 ? t('broker.none') : t('broker.state', { state: brokerState })}</b>
            {t('broker.down', { state: brokerState })}
          {/if}
        </p>
        <Button
          size="small"
          kind={labWindow.workspace === 'sandbox' ? 'normal' : 'primary'}
          name="startBrokers"
          disabled={cursor.isPast}
          isBusy={brokerState === 'starting' || brokerState === 'stopping'}
          onclick={() => labWindow.attempt(() => session.call('broker.start', null))}
        >
          {t('broker.start', { count })}
        </Button>
      </div>
    {/if}
    {#if isWaiting}
      <div>
        <Clock size={16} aria-hidden="true" />
        <p role="status">
          {#if stepping.isOn}
            <b>{t('stepping.isOn')}</b>
          {/if}
          {t('stepping.count', { count: held.length })}
        </p>
        <Button size="small" onclick={showMessages}>{t('stepping.show')}</Button>
      </div>
    {/if}
    {#each isExpanded ? rules : rules.slice(0, 1) as fault, index (fault.id)}
      <div>
        <TriangleAlert size={16} aria-hidden="true" />
        <p>
          {#if index === 0}
            <b>{t('fault.count', { count: rules.length })}</b>
          {/if}
          {describeFault(fault, cards, t)}
        </p>
        {#if index === 0 && rules.length > 1}
          <Button
            size="small"
            kind="quiet"
            aria-expanded={isExpanded}
            onclick={() => (isExpanded = !isExpanded)}
          >
            {isExpanded ? t('fault.collapse') : t('word.omitted', { count: rules.length - 1, side: 'more' })}
          </Button>
        {/if}
        <Button
          size="small"
          kind="quiet"
          name="clearFault-{fault.id}"
          icon={X}
          disabled={cursor.isPast}
          onclick={() => labWindow.attempt(() => session.call('faults.remove', { id: fault.id }))}
        >
          {t('fault.clear')}
        </Button>
      </div>
    {/each}
  </section>
{/if}

<style>
  section {
    position: sticky;
    top: calc(-1 * var(--gutter));
    z-index: var(--z-sticky);
    flex: none;
    max-height: 35vh;
    overflow: auto;
    margin: calc(-1 * var(--gutter)) calc(-1 * var(--gutter)) 0;
    background: var(--bg-1);
  }
  div {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 3px 12px 3px 16px;
    border-bottom: 1px solid var(--line);
    color: var(--status-open);
    background: var(--status-open-tint);
  }
  .slide {
    --fs-dense: calc(18 * var(--unit));
    margin: 0;
    border-radius: var(--r-2);
    font-size: var(--fs-dense);
    line-height: 1.3;
  }
  .slide div {
    padding-block: 0;
    border: 0;
  }
  .down {
    color: var(--status-aborted);
    background: var(--status-aborted-tint);
  }
  p {
    flex: 1;
    color: var(--text-1);
    overflow-wrap: anywhere;
  }
  b {
    margin-right: 6px;
    font-weight: var(--fw-strong);
  }
</style>
