<script lang="ts">
  /** Inspector panel for a transactional ID: its timeout, epoch history and coordinator state. */
  import { javaStringHash } from '#core/base/java-hash.ts';
  import { formatDescribeCommand } from '#core/doctor/kafka-commands.ts';
  import InspectorHeader from '../../../app/inspector/InspectorHeader.svelte';
  import InspectorSection from '../../../app/inspector/InspectorSection.svelte';
  import MissingDetails from '../../../app/inspector/MissingDetails.svelte';
  import { useLabWindow } from '../../../app/lab-window.svelte.ts';
  import EpochHistory from '../../../drawings/epoch-history/EpochHistory.svelte';
  import StateGlyph from '../../../drawings/glyphs/StateGlyph.svelte';
  import { getStateGlyph } from '../../../drawings/glyphs/state-style.ts';
  import { Labels } from '../../../drawings/labels/labels.ts';
  import { formatRelativeTime, toWholeSeconds } from '../../../i18n/format-units.ts';
  import { useText } from '../../../i18n/use-text.svelte.ts';
  import CommandBlock from '../../../ui/CommandBlock.svelte';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { createMonoRow } from '../../../ui/key-value-row.ts';
  import ImageMenu from '../../images/ImageMenu.svelte';
  import OpenTransactionTimer from './OpenTransactionTimer.svelte';

  interface Props {
    readonly transactionalId: string;
  }

  const { transactionalId }: Props = $props();
  const labWindow = useLabWindow();
  const { transactions, selection } = labWindow;
  const text = useText();
  const transaction = $derived(transactions.find(transactionalId));
  const labels = $derived(
    new Labels(
      transactions.list.value.map((each) => each.transactionalId),
      'name',
    ),
  );
  /** Returns `formatted`, or a placeholder if `value` is negative because a remote cluster does not report it. */
  const ifKnown = (value: number, formatted: string) => (value < 0 ? text.t('ui.notKnown') : formatted);
</script>

{#if transaction === null}
  <MissingDetails known={transactions.list.known} title={transactionalId} />
{:else}
  <InspectorHeader
    glyph={getStateGlyph(transaction.state)}
    title={transactionalId}
    shorten={labels.fit}
    isMono
  />
  <InspectorSection>
    {#if transaction.state === 'Ongoing'}
      <OpenTransactionTimer {transaction} />
    {:else}
      <StateGlyph state={transaction.state} />
    {/if}
  </InspectorSection>
  {#if labWindow.source.capabilities.isBuiltIn ||
    transaction.epochHistory.some(({ cause }) => cause !== 'unknown')}
    <InspectorSection title={text.t('epochHistory.name')}>
      {#snippet tools()}
        <ImageMenu name="epochs" />
      {/snippet}
      <EpochHistory
        entries={transaction.epochHistory}
        onOpen={({ producerId, epoch }) =>
          selection.select({ kind: 'epochEntry', transactionalId, producerId, epoch })}
      />
    </InspectorSection>
  {/if}
  <InspectorSection title={text.t('inspector.describe')}>
    <KeyValueList
      rows={[
        createMonoRow(
          text.t('inspector.coordinator'),
          ifKnown(
            transaction.coordinatorPartition,
            text.t('inspector.stateTail', { partition: transaction.coordinatorPartition }),
          ),
        ),
        createMonoRow(
          'hashCode',
          ifKnown(
            transaction.coordinatorPartition,
            `${javaStringHash(transactionalId)} → ${transaction.coordinatorPartition}`,
          ),
        ),
        createMonoRow(
          text.t('inspector.transaction.pidEpoch'),
          `${transaction.producerId}, ${transaction.producerEpoch}`,
          { isCopyable: true },
        ),
        createMonoRow(
          text.t('inspector.started'),
          transaction.startedAtMs < 0
            ? text.t('word.none')
            : formatRelativeTime(transaction.startedAtMs, labWindow.timestampOriginMs),
        ),
        createMonoRow(
          text.t('inspector.transaction.updatedAt'),
          ifKnown(
            transaction.lastUpdateMs,
            formatRelativeTime(transaction.lastUpdateMs, labWindow.timestampOriginMs),
          ),
        ),
        createMonoRow(
          text.t('inspector.timeout'),
          text.t('transactions.seconds', { age: toWholeSeconds(transaction.timeoutMs) }),
        ),
        createMonoRow(
          text.t('inspector.partitions'),
          transaction.partitions.join(', ') || text.t('word.none'),
        ),
        createMonoRow(
          text.t('inspector.transaction.protocol'),
          ifKnown(
            transaction.clientTransactionVersion,
            text.t('inspector.transaction.rules', { version: transaction.clientTransactionVersion }),
          ),
        ),
      ]}
    />
  </InspectorSection>
  <InspectorSection title={text.t('inspector.kafkaCommand')}>
    <CommandBlock
      command={formatDescribeCommand(labWindow.commandTarget, transactionalId)}
      changeable={labWindow.bootstrap}
    />
  </InspectorSection>
{/if}
