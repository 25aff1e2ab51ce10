<script lang="ts">
  /** A transactional id: its countdown, its epochs and their causes, what the coordinator would describe. */
  import EpochLadder from '../../drawings/ladder/EpochLadder.svelte';
  import { formatMoment, wholeSeconds } from '../../drawings/units.ts';
  import { useLabWindow } from '../../state/lab-window.svelte.ts';
  import { useText } from '../../text/use-text.svelte.ts';
  import CommandBlock from '../../ui/CommandBlock.svelte';
  import KeyValueList from '../../ui/KeyValueList.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import { describeTransaction, javaHash } from './apache-command.ts';
  import GoneFace from './GoneFace.svelte';
  import InspectorHead from './InspectorHead.svelte';
  import InspectorSection from './InspectorSection.svelte';
  import OpenCountdown from './OpenCountdown.svelte';
  import { stateGlyph } from './state-glyph.ts';

  interface Props {
    readonly transactionalId: string;
  }

  const { transactionalId }: Props = $props();
  const labWindow = useLabWindow();
  const { transactions, selection } = labWindow;
  const text = useText();
  const RUNG_HEIGHT = 30;
  const transaction = $derived(transactions.find(transactionalId));
</script>

{#if transaction === null}
  <GoneFace title={transactionalId} />
{:else}
  <InspectorHead glyph={stateGlyph(transaction.state)} title={transactionalId} isMono />
  <InspectorSection>
    {#if transaction.state === 'Ongoing'}
      <OpenCountdown {transaction} />
    {:else}
      <StateGlyph state={transaction.state} />
    {/if}
  </InspectorSection>
  <InspectorSection title={text.t('demo.ladder')}>
    <EpochLadder
      rungs={transaction.ladder}
      height={Math.max(2, Math.min(9, transaction.ladder.length)) * RUNG_HEIGHT + 8}
      onOpen={({ producerId, epoch }) =>
        selection.select({ kind: 'rung', transactionalId, producerId, epoch })}
    />
  </InspectorSection>
  <InspectorSection title={text.t('inspector.describe')}>
    <KeyValueList
      rows={[
        {
          key: 'coordinator',
          label: text.t('inspector.coordinator'),
          value: text.t('inspector.stateTail', { partition: transaction.coordinatorPartition }),
          isMono: true,
        },
        {
          key: 'hash',
          label: 'hashCode',
          value: `${javaHash(transactionalId)} → ${transaction.coordinatorPartition}`,
          isMono: true,
        },
        {
          key: 'pid',
          label: text.t('inspector.transaction.pidEpoch'),
          value: `${transaction.producerId}, ${transaction.producerEpoch}`,
          isMono: true,
          isCopied: true,
        },
        {
          key: 'started',
          label: text.t('inspector.started'),
          value:
            transaction.startedAtMs < 0
              ? text.t('word.none')
              : formatMoment(transaction.startedAtMs, labWindow.runStartMs),
          isMono: true,
        },
        {
          key: 'updated',
          label: text.t('inspector.transaction.updatedAt'),
          value: formatMoment(transaction.lastUpdateMs, labWindow.runStartMs),
          isMono: true,
        },
        {
          key: 'timeout',
          label: text.t('inspector.timeout'),
          value: text.t('transactions.ageOf', { age: wholeSeconds(transaction.timeoutMs) }),
          isMono: true,
        },
        {
          key: 'partitions',
          label: text.t('inspector.partitions'),
          value: transaction.partitions.join(', ') || text.t('word.none'),
          isMono: true,
        },
        {
          key: 'protocol',
          label: text.t('inspector.transaction.protocol'),
          value: text.t('inspector.transaction.rules', { version: transaction.clientTransactionVersion }),
          isMono: true,
        },
      ]}
    />
  </InspectorSection>
  <InspectorSection title={text.t('inspector.atWork')}>
    <CommandBlock
      command={describeTransaction(labWindow.bootstrap, transactionalId)}
      changeable={[labWindow.bootstrap]}
    />
  </InspectorSection>
{/if}
