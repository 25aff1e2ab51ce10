<script lang="ts">
  /** The sandbox's status message, and the countdown of an open transaction. */
  import { untrack } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TermText from '../../../ui/terms/TermText.svelte';
  import { useFaults } from '../../faults/feature.ts';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import Countdown from './Countdown.svelte';
  import { describeSandbox, listLastingTransactions } from './describe-sandbox.ts';

  const labWindow = useLabWindow();
  const { labStore, session, transactions, ticker } = labWindow;
  const sandbox = useSandbox();
  const faults = useFaults();
  const text = useText();
  const sandboxTransactionalIds = $derived(
    new Set(
      labStore.ownership.value.transactionalIds
        .filter(({ workspace }) => workspace === 'sandbox')
        .map(({ name }) => name),
    ),
  );
  const sandboxTransactions = $derived(
    transactions.list.value.filter(({ transactionalId }) => sandboxTransactionalIds.has(transactionalId)),
  );
  const open = $derived(
    listLastingTransactions(sandboxTransactions, labStore.sandboxProcesses, ticker.nowMs),
  );
  const brokerState = $derived(session.lab?.broker.state ?? 'starting');
  const lastWrite = $derived(
    sandbox.lastWrite.value?.clientId === sandbox.clientId ? sandbox.lastWrite.value : null,
  );
  const status = $derived(
    describeSandbox({
      brokerState,
      replication: { brokers: session.lab?.brokers ?? [], topic: sandbox.topic, rules: faults.value.rules },
      open,
      held: faults.value.held,
      processes: labStore.sandboxProcesses,
      process: sandbox.process,
      external: sandbox.external,
      lastWrite: lastWrite?.status,
      batching: lastWrite?.batching,
      lanes: labStore.lanes.value,
    }),
  );
  /**
   * The client's name with its role, such as "Producer A", because a sentence that starts with a bare "A" is easy to
   * misread.
   */
  const subject = $derived.by(() => {
    const client = status.params?.['client'] ?? '';
    const role = labStore.sandboxProcesses.find(({ id }) => toProcessLabel(id) === client)?.role;
    return role === undefined ? client : `${text.t(`sandbox.role.${role}`)} ${client}`;
  });
  const params = $derived({ ...status.params, subject, bootstrap: labWindow.bootstrap });
  const headline = $derived(text.t(`status.${status.name}`, params));
  const detail = $derived(
    session.isRemote && (status.name === 'empty' || status.name === 'ready')
      ? text.t(`remoteLab.status.${status.name}`)
      : text.t(`status.${status.name}.detail`, params),
  );

  $effect(() => {
    if (sandbox.clientId !== undefined) untrack(() => void sandbox.lastWrite.reload());
  });
</script>

<div class="status">
  <div
    class="space"
    role="status"
    aria-label={text.t('sandbox.status')}
    aria-live={labStore.autoProducers.length > 0 ? 'off' : 'polite'}
  >
    <h2>{headline}</h2>
    <p>
      {#if status.note}
        <b>{text.t(`status.${status.note.name}`, status.note.params)}</b>
      {/if}
      <TermText text={detail} />
    </p>
  </div>
  {#if open[0] && brokerState === 'running'}
    <Countdown transaction={open[0]} otherCount={open.length - 1} />
  {/if}
</div>

<style>
  .status {
    display: flex;
    flex: none;
    align-items: center;
    gap: 14px;
    min-height: 56px;
    padding-left: 4px;
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--fs-headline);
    font-weight: var(--fw-strong);
    line-height: 1.3;
  }
  p {
    color: var(--text-2);
    font-size: var(--fs-read);
  }
</style>
