import { coordinatorPartition } from '#core/base/java-hash.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AdminDriver } from '#core/client/admin/admin-driver.ts';
import { type AdminResult, settle } from '#core/client/admin/admin-result.ts';
import {
  describeTransactions,
  listTransactions,
  type TransactionDescription,
} from '#core/client/admin/transaction-queries.ts';
import type { Node, TopicInfo } from '#core/client/network/cluster.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { toGroupView } from '../../cluster/groups/group-views.ts';
import { type CoordinatorListing, type RemoteState, UNKNOWN } from './cluster-state.ts';
import { pollGroups, readPendingOffsets } from './poll-groups.ts';
import { pollPartitions } from './poll-partitions.ts';
import { isOutage } from './remote-errors.ts';

/**
 * Reads the state of a cluster, with a number of requests that depends on its brokers and not on its partitions. A part whose broker
 * fails keeps its `previous` state, and the error is returned.
 * @throws {KafkaError} If no broker returns metadata.
 */
export async function pollCluster(
  driver: AdminDriver,
  previous: RemoteState,
): Promise<{ readonly state: RemoteState; readonly errors: readonly KafkaError[] }> {
  const { clusterId, brokers, topics: described } = await driver.describeCluster(null);
  const topics = new Map(omitErrors([...described.values()]).map((topic) => [topic.name, topic]));
  const isSameTopic = (name: string): boolean =>
    topics.get(name)?.topicId === previous.topics.get(name)?.topicId;
  const partitions = new Map([...previous.partitions].filter(([, { topic }]) => isSameTopic(topic)));
  // Coordinators are read first, so that a committed offset is never above the high watermark that it is compared with.
  const [transactions, groups] = await Promise.all([
    Promise.all(brokers.map((broker) => settle(pollTransactions(driver, broker)))),
    Promise.all(brokers.map((broker) => settle(pollGroups(driver, broker)))),
  ]);
  // Skip the partitions of brokers that have just failed to respond, so that the poll does not wait for them twice.
  const unreachable = new Map(
    brokers.flatMap(({ id }, index) => (isUnreachable(groups[index]) ? [[id, groups[index]]] : [])),
  );
  const all = [...topics.values()].flatMap((topic) => topic.partitions);
  const reachable = all.filter(({ leader }) => !unreachable.has(leader));
  const polled = await pollPartitions(driver, reachable, partitions);
  for (const [name, view] of polled) if (!(view instanceof KafkaError)) partitions.set(name, view);
  const offline = new Map<string, KafkaError>();
  for (const info of all) {
    const result = unreachable.get(info.leader) ?? polled.get(partitionName(info));
    if (result instanceof KafkaError && isOutage(result)) offline.set(partitionName(info), result);
  }
  const pending = Map.groupBy(
    await readPendingOffsets(driver, omitErrors([...polled.values()])),
    ({ group }) => group,
  );
  const findHighWatermark = (partition: TopicPartition) =>
    partitions.get(partitionName(partition))?.highWatermark;
  const stateTopic = topics.get(TRANSACTION_STATE);
  // ListTransactions silently omits the IDs of an offline `__transaction_state` partition, so add the error here.
  const unlisted = stateTopic?.partitions.some(({ leader }) => leader < 0)
    ? [new KafkaError('COORDINATOR_NOT_AVAILABLE')]
    : [];
  return {
    state: {
      clusterId: clusterId ?? '',
      brokers,
      topics,
      partitions,
      offline,
      transactions: merge(previous.transactions, [...transactions, ...unlisted], (each) => [
        each.transactionalId,
        toClusterTransaction(each, stateTopic),
      ]),
      canListTransactions: !transactions.some(
        (each) => each instanceof KafkaError && each.error === 'UNSUPPORTED_VERSION',
      ),
      groups: merge(previous.groups, groups, ({ group, committed }) => [
        group.groupId,
        toGroupView(group, { committed, pending: pending.get(group.groupId) ?? [] }, findHighWatermark),
      ]),
    },
    errors: [...groups, ...transactions, ...polled.values()].filter((result) => result instanceof KafkaError),
  };
}

/** Returns the partition of `__transaction_state` that owns an ID, or `UNKNOWN` if the user may not describe the topic. */
export function findCoordinatorPartition(transactionalId: string, stateTopic: TopicInfo | undefined): number {
  return stateTopic ? coordinatorPartition(transactionalId, stateTopic.partitions.length) : UNKNOWN;
}

async function pollTransactions(driver: AdminDriver, coordinator: Node): Promise<TransactionDescription[]> {
  const ids = (await listTransactions(driver, coordinator)).map(({ transactionalId }) => transactionalId);
  const results = await describeTransactions(driver, coordinator, ids);
  for (const result of results) if (result instanceof KafkaError && result.retriable) throw result;
  return omitErrors(results);
}

function toClusterTransaction(
  described: TransactionDescription,
  stateTopic: TopicInfo | undefined,
): ClusterTransaction {
  const { transactionalId, state, producerId, producerEpoch, partitions } = described;
  const statePartition = findCoordinatorPartition(transactionalId, stateTopic);
  return {
    transactionalId,
    state,
    producerId,
    producerEpoch,
    partitions,
    timeoutMs: described.transactionTimeoutMs,
    startedAtMs: described.transactionStartTimeMs,
    isCompleting: state.startsWith('Prepare'),
    coordinatorPartition: statePartition,
    coordinatorEpoch: stateTopic?.partitions[statePartition]?.leaderEpoch ?? UNKNOWN,
    lastUpdateMs: UNKNOWN,
    clientTransactionVersion: UNKNOWN,
  };
}

/** Combines the brokers' listings. An item is dropped only when every broker has responded without it. */
function merge<Listed, Item>(
  previous: CoordinatorListing<Item>,
  listings: readonly AdminResult<Listed[]>[],
  toEntry: (listed: Listed) => [id: string, item: Item],
): CoordinatorListing<Item> {
  const received = omitErrors(listings);
  const isComplete = received.length === listings.length;
  const entries = [...(isComplete ? [] : previous.byId), ...received.flat().map(toEntry)];
  return {
    byId: new Map(entries.sort(([a], [b]) => a.localeCompare(b))),
    isKnown: isComplete || previous.isKnown,
  };
}

function omitErrors<T>(results: readonly AdminResult<T>[]): T[] {
  return results.filter((result): result is T => !(result instanceof KafkaError));
}

function isUnreachable(result: unknown): result is KafkaError {
  return (
    result instanceof KafkaError &&
    (result.error === 'NETWORK_EXCEPTION' || result.error === 'REQUEST_TIMED_OUT')
  );
}
