import { requireNonNull } from '#core/base/assert.ts';
import type { Platform } from '#core/base/platform.ts';
import { Broker } from '#core/broker/broker.ts';
import type { TransactionDescription } from '#core/coordinator/transaction/list-transactions.ts';
import {
  decodeTransactionRecord,
  encodeTransactionRecord,
} from '#core/coordinator/transaction/transaction-record.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';

/** Keeps the coordinator from aborting transactions whose timeout has not been restarted yet. */
const CONFIG = { 'transaction.abort.timed.out.transaction.cleanup.interval.ms': String(2 ** 31 - 1) };

/**
 * Runs log recovery on a copy of a log snapshot, with a broker that no client knows. It also restarts the timeouts of the open
 * transactions, which have usually expired since the export and would be aborted within seconds.
 * @throws The errors of `Broker.start`.
 */
export async function recoverCopy(platform: Platform, directory: string): Promise<void> {
  const { clock } = platform;
  const broker = await Broker.start({
    platform,
    bus: new EventBus(clock),
    directory,
    port: 0,
    config: CONFIG,
  });
  try {
    for (const transaction of broker.transactions.transactions())
      if (transaction.state === 'Ongoing') await restartTimeout(broker, transaction, clock.nowMs());
  } finally {
    await broker.stop();
  }
}

/** Appends a transaction's latest state record again with a new start time, which the next broker loads. */
async function restartTimeout(
  broker: Broker,
  { coordinatorPartition, logOffset }: TransactionDescription,
  nowMs: number,
): Promise<void> {
  const log = requireNonNull(
    broker.logs.get({ topic: TRANSACTION_STATE, partition: coordinatorPartition }),
    'the transaction log',
  );
  const [batch] = log.batchesFrom(logOffset);
  const stored =
    batch && [...readRecords(batch)].find(({ offsetDelta }) => batch.baseOffset + offsetDelta === logOffset);
  const record = stored?.key && decodeTransactionRecord(stored.key, stored.value);
  if (!record?.metadata) return;
  const metadata = { ...record.metadata, startedAtMs: nowMs, lastUpdateMs: nowMs };
  const records = [{ ...encodeTransactionRecord({ ...record, metadata }), timestamp: nowMs }];
  await log.append(buildBatch({ records }), { origin: 'coordinator', leaderEpoch: log.leaderEpoch });
}
