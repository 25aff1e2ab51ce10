<script lang="ts">
  /** The sandbox's clients, above the controls of the selected one. */
  import { useText } from '../../i18n/use-text.svelte.ts';
  import Panel from '../../ui/Panel.svelte';
  import FaultControls from '../faults/FaultControls.svelte';
  import ClientList from './ClientList.svelte';
  import ExternalClientPanel from './clients/ExternalClientPanel.svelte';
  import ProcessPanel from './ProcessPanel.svelte';
  import { useSandbox } from './sandbox-store.svelte.ts';

  const sandbox = useSandbox();
  const text = useText();
</script>

<div class="column">
  <ClientList />
  {#if sandbox.process}
    {#key sandbox.clientId}
      <ProcessPanel process={sandbox.process} />
    {/key}
  {:else if sandbox.external}
    {@const client = sandbox.external}
    <Panel title={client.clientId} subtitle={text.t('sandbox.external')} isFilled isPadded>
      <div class="column">
        <ExternalClientPanel {client} />
        <FaultControls
          isProducer={client.role !== 'consumer'}
          clientId={client.clientId}
          offsetCommit={client.groupId === null ? undefined : client.offsetCommit}
          isTransactional={client.transactionalId !== null}
        />
      </div>
    </Panel>
  {/if}
</div>

<style>
  .column {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: 8px;
  }
</style>
