import { partitionName } from '#core/base/topic-partition.ts';
import type { RecordTarget, TracedRecord } from './find-record.ts';
import { findTransactionByHistory } from './other-partitions.ts';
import type { PartitionTransaction } from './partition-transaction.ts';
import { isDataPartition, type TraceSource } from './trace-source.ts';
import {
  groupByTransaction,
  readStates,
  type TracedStateRecord,
  type TransactionHistory,
} from './transaction-history.ts';

/** The transaction that a `__transaction_state` record belongs to. */
export interface StateRecordTransaction {
  readonly transactionalId: string;
  readonly history: TransactionHistory;
  readonly producerId: number;
  /** The epoch of the data batches. */
  readonly epoch: number;
  readonly outcome: 'committed' | 'aborted' | 'open';
  /** The transaction in the first partition that still contains part of it. */
  readonly primary: PartitionTransaction | undefined;
}

/**
 * Finds the transaction that a `__transaction_state` record belongs to. Returns undefined for a tombstone, an
 * undecodable record, or a record that assigned an epoch that no transaction used.
 */
export async function resolveStateRecord(
  source: TraceSource,
  { offset }: RecordTarget,
  { files, transactionalId, timestampMs }: TracedRecord,
): Promise<StateRecordTransaction | undefined> {
  if (transactionalId === null) return undefined;
  const records = await readStates(
    source,
    { partitions: [files] },
    {
      matches: (record) => record.transactionalId === transactionalId,
      endedMs: timestampMs < 0 ? null : timestampMs,
    },
  );
  const histories = groupByTransaction(records);
  const isTarget = (stateRecord: TracedStateRecord | null): boolean => stateRecord?.offset === offset;
  const history =
    histories.find((candidate) => candidate.records.some(isTarget)) ??
    histories.find(({ before }) => isTarget(before));
  if (history === undefined) return undefined;
  const { producerId, epoch } = inferDataProducer(history);
  const names = new Set(history.records.flatMap(({ partitions }) => partitions));
  let primary: PartitionTransaction | undefined;
  for (const files of source.logs.partitions) {
    if (names.size > 0 ? !names.has(partitionName(files)) : !isDataPartition(files)) continue;
    primary = await findTransactionByHistory(source, files, {
      producerId,
      epoch,
      episode: history,
      isExact: true,
    });
    if (primary !== undefined) break;
  }
  return {
    transactionalId,
    history,
    producerId,
    epoch,
    outcome: primary?.transaction.outcome ?? inferOutcome(history),
    primary,
  };
}

/**
 * Returns the producer ID and epoch of the data batches. Under transaction.version 2, ending a transaction bumps the
 * epoch.
 */
function inferDataProducer({ records }: TransactionHistory): {
  readonly producerId: number;
  readonly epoch: number;
} {
  const ongoing = records.find(({ state }) => state === 'Ongoing');
  if (ongoing !== undefined) return { producerId: ongoing.producerId, epoch: ongoing.producerEpoch };
  const [first] = records;
  const { producerId = -1, producerEpoch: epoch = -1, clientTransactionVersion = 0 } = first ?? {};
  return { producerId, epoch: clientTransactionVersion >= 2 ? Math.max(0, epoch - 1) : epoch };
}

function inferOutcome({ records }: TransactionHistory): StateRecordTransaction['outcome'] {
  const state = records.at(-1)?.state ?? '';
  if (state.endsWith('Commit')) return 'committed';
  return state.endsWith('Abort') ? 'aborted' : 'open';
}
