<script lang="ts">
  /** The banner above every screen: brokers that are down, held messages and active fault rules. */
  import Clock from '@lucide/svelte/icons/clock';
  import PowerOff from '@lucide/svelte/icons/power-off';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import X from '@lucide/svelte/icons/x';
  import { useLabWindow } from '../../app/lab-window.svelte.ts';
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { describeFault } from './fault-rules.ts';
  import { useFaults } from './feature.ts';

  const labWindow = useLabWindow();
  const { session, cursor } = labWindow;
  const { t } = useText();
  const faults = useFaults();
  const { rules, held } = $derived(faults.value);
  const brokerState = $derived(session.lab?.broker.state ?? 'running');
  const brokers = $derived(session.lab?.brokers ?? []);
  const count = $derived(brokers.length || 1);
  // The transaction log has min.insync.replicas=2 on a cluster.
  const isAlone = $derived(count > 1 && brokers.filter(({ state }) => state === 'running').length === 1);
  const isDown = $derived(brokerState !== 'running' || isAlone);
  const isExpanded = $state({ rules: false, held: false });
</script>

{#snippet expander(list: 'rules' | 'held', index: number)}
  {@const count = faults.value[list].length - 1}
  {#if index === 0 && count > 0}
    <Button
      size="small"
      kind="quiet"
      aria-expanded={isExpanded[list]}
      onclick={() => (isExpanded[list] = !isExpanded[list])}
    >
      {isExpanded[list] ? t('fault.collapse') : t('fault.expand', { list, count })}
    </Button>
  {/if}
{/snippet}

{#if session.connectionState === 'connected' && (isDown || rules.length + held.length > 0)}
  <section aria-label={t('fault.banner')}>
    {#if isDown}
      <div class="down">
        <PowerOff size={16} aria-hidden="true" />
        <p role="alert">
          {#if isAlone}
            <b>{t('broker.alone', { count })}</b> {t('broker.alone.detail')}
          {:else}
            <b>{count > 1 ? t('broker.none') : t('broker.state', { state: brokerState })}</b>
            {t('broker.down', { state: brokerState })}
          {/if}
        </p>
        <Button
          size="small"
          kind="primary"
          disabled={cursor.isPast}
          isBusy={brokerState === 'starting' || brokerState === 'stopping'}
          onclick={() => labWindow.attempt(() => session.call('broker.start', null))}
        >
          {t('broker.start', { count })}
        </Button>
      </div>
    {/if}
    {#each isExpanded.held ? held : held.slice(0, 1) as { frame, api, clientId, phase }, index (frame)}
      <div>
        <Clock size={16} aria-hidden="true" />
        <p role="status">{t(`fault.held.${phase}`, { api, client: String(clientId) })}</p>
        {@render expander('held', index)}
        {#each ['released', 'dropped'] as const as outcome (outcome)}
          <Button
            size="small"
            disabled={cursor.isPast}
            onclick={() => labWindow.attempt(() => session.call('faults.release', { frame, outcome }))}
          >
            {t(`fault.outcome.${outcome}`)}
          </Button>
        {/each}
      </div>
    {/each}
    {#each isExpanded.rules ? rules : rules.slice(0, 1) as fault, index (fault.id)}
      <div>
        <TriangleAlert size={16} aria-hidden="true" />
        <p>
          {#if index === 0}
            <b>{t('fault.count', { count: rules.length })}</b>
          {/if}
          {describeFault(fault, t)}
        </p>
        {@render expander('rules', index)}
        <Button
          size="small"
          kind="quiet"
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
