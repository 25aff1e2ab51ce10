/** The coordinators' state for the transactional IDs and groups in a system view. */
import { coordinatorPartition } from '#core/base/java-hash.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { isSettled } from '#core/history/handlers/rebalances.ts';
import type { Epoch } from '#core/history/transaction.ts';
import type {
  EpochRise,
  SystemClient,
  SystemGroup,
  SystemTransaction,
  SystemView,
} from '#core/lab-api/views/system-views.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { LabState } from '../../recording/lab-state.ts';

const OTHER_TRANSACTIONS_MAX = 128;

/** Returns the clients' transactional IDs, and of the others with an open transaction in the topics, the first to expire. */
export function listTransactions(
  labState: LabState,
  clients: readonly SystemClient[],
  topics: SystemView['topics'],
): SystemTransaction[] {
  const { history, metadata, at } = labState;
  const names = new Set(topics.map(({ name }) => name));
  const ownIds = new Set(clients.map(({ transactionalId }) => transactionalId));
  const own = [...ownIds].flatMap((id) => (id === null ? undefined : metadata.transaction(id)) ?? []);
  const others = metadata
    .transactions()
    .filter(
      ({ transactionalId, partitions }) =>
        !ownIds.has(transactionalId) && partitions.some(({ topic }) => names.has(topic)),
    )
    .sort((a, b) => a.startedAtMs + a.timeoutMs - (b.startedAtMs + b.timeoutMs))
    .slice(0, OTHER_TRANSACTIONS_MAX);
  return [...own, ...others].map((transaction) => {
    const { transactionalId, state, producerId, producerEpoch, startedAtMs, timeoutMs } = transaction;
    const instances = clients.filter((client) => client.transactionalId === transactionalId);
    const epochs = history.epochs
      .listWithTakeover(transactionalId, at)
      .filter((each) => each.producerId === producerId && each.epoch <= producerEpoch);
    return {
      transactionalId,
      state,
      producerId,
      producerEpoch,
      startedAtMs,
      timeoutMs,
      nodeId: findLeader(labState, { topic: TRANSACTION_STATE, partition: transaction.coordinatorPartition }),
      rises: selectRises(epochs, instances).map(toRise),
    };
  });
}

/** Returns the clients' groups. */
export function listGroups(labState: LabState, clients: readonly SystemClient[]): SystemGroup[] {
  const { history, metadata, at } = labState;
  const { generations, latest } = history.rebalances;
  const partitionCount = history.cluster.findTopic(CONSUMER_OFFSETS, at)?.partitionCount;
  const toCard = (processId: string) =>
    clients.find(({ consumer }) => consumer?.id === processId)?.id ?? processId;
  return metadata
    .groups()
    .filter(({ groupId }) => clients.some((client) => client.groupId === groupId))
    .map(({ groupId, type, state, members }) => {
      const rebalance = isSettled({ state }) ? latest.get(groupId, at) : undefined;
      const partition = partitionCount ? coordinatorPartition(groupId, partitionCount) : -1;
      return {
        groupId,
        state,
        generation: type === 'classic' ? (generations.get(groupId, at) ?? null) : null,
        nodeId: findLeader(labState, { topic: CONSUMER_OFFSETS, partition }),
        members: members.map((member) => ({
          processId: toCard(history.externalClients.findMember(member, at)),
          partitions: (member.assignment ?? []).map(partitionName),
        })),
        rebalance: rebalance
          ? {
              joined: rebalance.joined.map(toCard),
              left: rebalance.left.map(toCard),
              moves: rebalance.moves.map(({ from, to, ...moved }) => ({
                partition: partitionName(moved),
                from: toCard(from),
                to: toCard(to),
              })),
            }
          : null,
      };
    });
}

function findLeader({ metadata }: LabState, partition: TopicPartition): number | null {
  const leader = metadata.partition(partition)?.leader ?? -1;
  return leader < 0 ? null : leader;
}

/** Under transaction.version 2 every transaction adds an epoch, which must not displace the takeover that made a zombie. */
function selectRises(epochs: readonly Epoch[], instances: readonly SystemClient[]): Epoch[] {
  const takeovers = instances.map(({ heldEpoch: held }) =>
    held?.standing === 'replaced'
      ? epochs.find(
          ({ epoch, cause, processId }) =>
            epoch > held.epoch && cause === 'initTransactions' && processId === held.replacedBy,
        )
      : undefined,
  );
  const selected = new Set([...takeovers, epochs.at(-1)]);
  return epochs.filter((each, index) => {
    const next = epochs[index + 1];
    const isAbort = each.cause === 'fence' || each.cause === 'timeout';
    const isLoaded = index === 0 && each.cause === 'unknown';
    return (
      each.epoch > 0 &&
      !isLoaded &&
      (selected.has(each) || (isAbort && next?.cause === 'initTransactions' && selected.has(next)))
    );
  });
}

function toRise({ epoch, cause, processId, isNewInstance }: Epoch): EpochRise {
  return { epoch, cause: cause === 'initTransactions' && isNewInstance ? 'newInstance' : cause, processId };
}
