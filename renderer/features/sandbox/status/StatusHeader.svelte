<script lang="ts">
  /** The sandbox's status message, with the reason for the selected producer's epoch. */
  import { type Snippet, untrack } from 'svelte';
  import { toProcessLabel } from '#core/lab-api/process-id.ts';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import Phrase from '../../../drawings/Phrase.svelte';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import TermText from '../../../ui/terms/TermText.svelte';
  import { useFaults } from '../../faults/feature.ts';
  import { useSandbox } from '../sandbox-store.svelte.ts';
  import { describeEpochs } from './describe-epochs.ts';
  import { describeAbortIndex, describeLogOutcome } from './describe-log.ts';
  import { describeSandbox } from './describe-sandbox.ts';

  const { children }: { readonly children: Snippet } = $props();
  const labWindow = useLabWindow();
  const { labStore, session } = labWindow;
  const sandbox = useSandbox();
  const faults = useFaults();
  const text = useText();
  const brokerState = $derived(session.lab?.broker.state ?? 'starting');
  const lastWrite = $derived(
    sandbox.lastWrite.value?.id === sandbox.selectedId ? sandbox.lastWrite.value : null,
  );
  const status = $derived(
    describeSandbox({
      brokerState,
      replication: { brokers: session.lab?.brokers ?? [], topic: sandbox.topic, rules: faults.value.rules },
      open: sandbox.openTransactions,
      held: faults.value.held,
      processes: labStore.sandboxProcesses,
      process: sandbox.process,
      external: sandbox.external,
      lastWrite: lastWrite?.status,
      batching: lastWrite?.batching,
      lanes: labStore.lanes.value,
      system: labStore.system.value,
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
  const logStatus = $derived(sandbox.shownLogOutcome && describeLogOutcome(sandbox.shownLogOutcome, text.t));
  const { client } = $derived(sandbox);
  const abortIndex = $derived(describeAbortIndex(status, labStore.lanes.value, text.t));
  const epochs = $derived(
    labStore.system.value && client && status.name !== 'auto' && abortIndex === ''
      ? describeEpochs(labStore.system.value, client, text.t)
      : [],
  );
  const warnsOfRestart = $derived(
    sandbox.process?.heldEpoch?.standing === 'replaced' &&
      (status.name === 'fenced' || status.name === 'dead'),
  );
  const awaitsSession = $derived(
    (status.name === 'dead' || status.name === 'paused') &&
      labStore.system.value?.links.some(
        ({ kind, to }) => kind === 'read' && to === `client:${sandbox.selectedId}`,
      ),
  );

  $effect(() => {
    if (sandbox.selectedId !== undefined) untrack(() => void sandbox.lastWrite.reload());
  });
</script>

<div class="status">
  <div
    class="space"
    role="status"
    aria-label={text.t('sandbox.status')}
    aria-live={labStore.autoProducers.length > 0 ? 'off' : 'polite'}
  >
    <h2>{logStatus?.headline ?? headline}</h2>
    {#if logStatus}
      <p><TermText text={logStatus.detail} /></p>
    {:else}
      <p>
        {#if status.note}
          <b>{text.t(`status.${status.note.name}`, status.note.params)}</b>
        {/if}
        {status.name === 'rejected' && status.meaning ? text.format(status.meaning) : ''}
        <TermText text={detail} />
        {abortIndex}
        {awaitsSession ? text.t('sandbox.awaitsSession') : ''}
        {#each epochs as { node, isStale, phrase, rest } (node)}
          <!-- biome-ignore format: A line break would become a space before a full stop or a Korean particle. -->
          <span><Phrase name={node} colour={isStale ? 'status-rejected' : undefined}><b>{phrase}</b></Phrase><TermText text="{rest} " /></span>
        {/each}
        {warnsOfRestart ? text.t('epochs.restartFences', params) : ''}
      </p>
    {/if}
  </div>
  {@render children()}
</div>

<style>
  .status {
    display: flex;
    flex: none;
    align-items: start;
    gap: 14px;
    padding-left: 4px;
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--fs-headline);
    font-weight: var(--fw-strong);
    line-height: 1.3;
  }
  /* Room for two lines, so that the cards stay in place when the message changes. */
  p {
    min-height: 2lh;
    color: var(--text-2);
    font-size: var(--fs-read);
  }
</style>
