/** Queries that compare the state of partition leaders and transaction coordinators (KIP-664). */
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { settle } from '#core/client/admin/admin-result.ts';
import type { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import type { ProducerState } from '#core/client/admin/partition-requests.ts';
import type { TransactionDescription } from '#core/client/admin/transaction-queries.ts';
import { isHanging } from '#core/doctor/is-hanging.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { abortMessage } from './abort-messages.ts';

/** A transaction that is open in one partition, as the leader reports it. */
export type OpenPartitionTransaction = TopicPartition &
  Omit<ProducerState, 'currentTransactionStartOffset'> & { readonly startOffset: number };

/** Returns the transactions that are open in the partitions. */
export async function findOpenTransactions(
  admin: KafkaAdmin,
  partitions: readonly TopicPartition[],
): Promise<readonly OpenPartitionTransaction[]> {
  const producers = await admin.describeProducers(partitions);
  return partitions.flatMap(({ topic, partition }, index) =>
    (producers[index] ?? []).flatMap(({ currentTransactionStartOffset: startOffset, ...producer }) =>
      startOffset < 0 ? [] : { topic, partition, ...producer, startOffset },
    ),
  );
}

/**
 * Returns the coordinators' state by producer ID. Kafka omits transactional IDs that the user may not describe.
 * @throws {LabError} FAILED if a missing producer ID may belong to an offline coordinator.
 */
export async function findOwners(
  admin: KafkaAdmin,
  open: readonly OpenPartitionTransaction[],
): Promise<ReadonlyMap<number, TransactionDescription>> {
  // An empty filter would match every transaction.
  if (open.length === 0) return new Map();
  const listed = await admin.listTransactions({ producerIds: open.map(({ producerId }) => producerId) });
  const owners = await admin.describeTransactions(listed.map(({ transactionalId }) => transactionalId));
  const byProducerId = new Map(owners.map((owner) => [owner.producerId, owner]));
  if (open.some(({ producerId }) => !byProducerId.has(producerId))) await requireCoordinators(admin);
  return byProducerId;
}

/**
 * Throws if a `__transaction_state` partition is offline. ListTransactions silently omits its IDs, although their
 * commit may already be decided.
 */
async function requireCoordinators(admin: KafkaAdmin): Promise<void> {
  const topics = await settle(admin.describeTopics([TRANSACTION_STATE]));
  // Many users may not describe this topic.
  if (topics instanceof KafkaError) return;
  if (topics.some(({ partitions, available }) => available.length < partitions.length))
    throw labError('FAILED', abortMessage('abort.coordinatorOffline'), 'hint.checkBrokers');
}

/**
 * Describes a transactional ID. It lists the IDs first, because looking up the coordinator of an unknown one could make
 * Kafka create `__transaction_state`.
 * @throws {LabError} NO_SUCH_TRANSACTION
 */
export async function describeTransactionalId(
  admin: KafkaAdmin,
  transactionalId: string,
): Promise<TransactionDescription> {
  const exists = (await admin.listTransactions()).some(
    (listed) => listed.transactionalId === transactionalId,
  );
  const [description] = exists ? await admin.describeTransactions([transactionalId]) : [];
  if (description !== undefined) return description;
  throw labError('NO_SUCH_TRANSACTION', abortMessage('abort.unknownId', { transactionalId }));
}

/**
 * Returns the open transactions that no coordinator will end.
 * @param idleSinceMs Transactions whose last record is newer than this Unix time (ms) are ignored.
 * @see Kafka's `TransactionsCommand.FindHangingTransactionsCommand`
 */
export async function findHangingTransactions(
  admin: KafkaAdmin,
  partitions: readonly TopicPartition[],
  idleSinceMs: number,
): Promise<readonly OpenPartitionTransaction[]> {
  const idle = (await findOpenTransactions(admin, partitions)).filter(
    ({ lastTimestamp }) => lastTimestamp <= idleSinceMs,
  );
  const owners = await findOwners(admin, idle);
  const candidates = idle.filter((open) => isHanging(open, owners.get(open.producerId)));
  if (candidates.length === 0) return [];
  // A transaction that ended between the two queries also has no owner, so confirm that it is still open.
  const toKey = (open: OpenPartitionTransaction): string => `${partitionName(open)}@${open.startOffset}`;
  const stillOpen = new Set((await findOpenTransactions(admin, partitions)).map(toKey));
  return candidates.filter((open) => stillOpen.has(toKey(open)));
}
