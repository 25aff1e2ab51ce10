/** Simulates a crash after the coordinator has logged a transaction's outcome but before any marker is written. */
import { coordinatorPartition } from '#core/base/java-hash.ts';
import { Task } from '#core/base/task.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { BROKER_CONFIG } from '#core/config/broker/broker-config.ts';
import { TOPIC_CONFIG } from '#core/config/broker/topic-config.ts';
import { parseConfig } from '#core/config/definition/config-def.ts';
import { prepareTransition } from '#core/coordinator/transaction/transaction-metadata.ts';
import { encodeTransactionRecord } from '#core/coordinator/transaction/transaction-record.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { findPartitions } from '#core/inspect/read/partition-files.ts';
import { readLatestTransactions } from '#core/inspect/transactions/transaction-log.ts';
import { LogManager } from '#core/log/log-manager.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';

/** The default `transaction.state.log.num.partitions`. */
const STATE_PARTITIONS = 50;

/**
 * Moves the open transactions in a log directory alternately to PrepareCommit and PrepareAbort, then closes it cleanly.
 * Returns their number.
 */
export async function prepareOpenTransactions(directory: string): Promise<number> {
  const { disk, clock, random } = createNodePlatform();
  const states = await readLatestTransactions(disk, findPartitions(disk, directory), new Task({ clock }));
  const logs = await LogManager.open({
    disk,
    clock,
    random,
    bus: new EventBus(clock),
    directory,
    config: parseConfig(BROKER_CONFIG, {}),
    topicConfig: (topic) =>
      parseConfig(TOPIC_CONFIG, topic.startsWith('__') ? { 'cleanup.policy': 'compact' } : {}),
  });
  const ongoing = [...states].filter(([, { state }]) => state === 'Ongoing');
  for (const [i, [transactionalId, stored]] of ongoing.entries()) {
    const partitions = stored.partitions.flatMap((name) => parsePartitionName(name) ?? []);
    const metadata = {
      ...stored,
      transactionalId,
      partitions,
      state: 'Ongoing',
      lastProducerEpoch: -1,
    } as const;
    const nowMs = clock.nowMs();
    const next = prepareTransition(metadata, {
      state: i % 2 === 0 ? 'PrepareCommit' : 'PrepareAbort',
      // Transaction version 2 bumps the epoch in this transition.
      producerEpoch: metadata.producerEpoch + 1,
      lastUpdateMs: nowMs,
    });
    const { key, value } = encodeTransactionRecord({ transactionalId, metadata: next, version: 1 });
    const log = logs.get({
      topic: '__transaction_state',
      partition: coordinatorPartition(transactionalId, STATE_PARTITIONS),
    });
    if (log === undefined) throw new Error(`no state of ${transactionalId}`);
    log.becomeLeader(Math.max(log.leaderEpoch, 0) + 1);
    await log.append(buildBatch({ records: [{ timestamp: nowMs, key, value, headers: [] }] }), {
      origin: 'coordinator',
      leaderEpoch: log.leaderEpoch,
    });
  }
  await logs.close();
  return ongoing.length;
}
