/**
 * The rules for a partition's ISR, eligible leader replicas (ELR) and leader.
 * @see Kafka's `PartitionChangeBuilder`, KIP-966
 */
import { getEffectiveMinIsr } from '#core/base/min-isr.ts';
import { NO_LEADER, type StoredPartition, type StoredTopic } from '#core/log/directory/cluster-file.ts';

/** The leader epoch of a new partition. */
export const INITIAL_LEADER_EPOCH = 0;

/** The controller's state of one partition. */
export interface PartitionState extends StoredPartition {
  readonly leaderEpoch: number;
}

/** The settings and broker states that an election depends on. */
export interface ElectionRules {
  /** The topic's `min.insync.replicas`. */
  readonly minIsr: number;
  readonly isElrEnabled: boolean;
  readonly allowsUncleanElection: boolean;
  /** Returns whether a broker is registered and unfenced. */
  isActive(nodeId: number): boolean;
}

/** A requested change to a partition. */
export interface PartitionChange {
  /** The ISR that the leader proposes. */
  readonly isr?: readonly number[];
  /**
   * A broker that returned from an unclean shutdown. It may have lost records, so it leaves the ISR and the
   * ELR.
   */
  readonly uncleanBroker?: number;
  /** With `none`, inactive brokers stay in the ISR and no leader is elected. */
  readonly election?: 'none' | 'preferred' | 'unclean';
}

/**
 * Returns the state of a new partition. Its ISR has the active replicas, or all replicas if none is active.
 */
export function createPartitionState(
  replicas: readonly number[],
  isActive: (nodeId: number) => boolean,
): PartitionState {
  const active = replicas.filter(isActive);
  return {
    replicas,
    leader: active[0] ?? NO_LEADER,
    isr: active.length > 0 ? active : replicas,
    elr: [],
    lastKnownLeader: NO_LEADER,
    partitionEpoch: 0,
    leaderEpoch: INITIAL_LEADER_EPOCH,
  };
}

/** Returns the partitions of a topic in a cluster with several brokers. */
export function listPartitionStates({ partitions = [], leaderEpochs }: StoredTopic): PartitionState[] {
  return partitions.map((partition, i) => ({
    ...partition,
    leaderEpoch: leaderEpochs[i] ?? INITIAL_LEADER_EPOCH,
  }));
}

/** Returns a copy of a topic with the given partitions. */
export function withPartitionStates(topic: StoredTopic, states: readonly PartitionState[]): StoredTopic {
  return {
    ...topic,
    leaderEpochs: states.map(({ leaderEpoch }) => leaderEpoch),
    partitions: states.map(({ leaderEpoch: _, ...stored }) => stored),
  };
}

/** Returns a partition with another leader, in the next leader epoch. */
export function withLeader(state: PartitionState, leader: number): PartitionState {
  if (leader === state.leader) return state;
  const lastKnownLeader = leader === NO_LEADER ? state.leader : NO_LEADER;
  return { ...state, leader, lastKnownLeader, leaderEpoch: state.leaderEpoch + 1 };
}

/**
 * Makes the replicas that have lost their logs ineligible to lead a leaderless partition, unless no
 * eligible replica would remain. An empty leader would make the other replicas truncate all their records.
 */
export function withoutLostReplicas(
  state: PartitionState,
  hasLog: (nodeId: number) => boolean,
): PartitionState {
  const isr = state.isr.filter(hasLog);
  const elr = state.elr.filter(hasLog);
  const lastKnownLeader = [state.lastKnownLeader, ...isr, ...elr].find(hasLog);
  return lastKnownLeader === undefined ? state : { ...state, isr, elr, lastKnownLeader };
}

/**
 * Applies a change, removes inactive brokers from the ISR and elects a leader if needed. Returns `before` if
 * nothing changes.
 */
export function changePartition(
  before: PartitionState,
  change: PartitionChange,
  rules: ElectionRules,
): PartitionState {
  const { uncleanBroker, election } = change;
  let isr: readonly number[] = (change.isr ?? before.isr).filter(
    (id) => id !== uncleanBroker && (election === 'none' || rules.isActive(id)),
  );
  // Without an ELR, the last members stay in the ISR, because only they can be elected cleanly.
  if (isr.length === 0 && !rules.isElrEnabled) isr = before.isr;
  // The high watermark does not advance while the ISR is below its minimum, so replicas that leave then stay
  // eligible.
  let elr = [...new Set([...before.elr, ...before.isr])].filter(
    (id) => rules.isElrEnabled && id !== uncleanBroker && !isr.includes(id),
  );
  const leader = election === 'none' ? before.leader : electLeader({ ...before, isr, elr }, election, rules);
  if (leader !== NO_LEADER && !isr.includes(leader)) {
    isr = [leader];
    elr = elr.includes(leader) ? elr.filter((id) => id !== leader) : [];
  }
  if (isr.length >= getEffectiveMinIsr(rules.minIsr, before.replicas)) elr = [];
  if (leader === before.leader && hasSameMembers(isr, before.isr) && hasSameMembers(elr, before.elr))
    return before;
  return { ...withLeader(before, leader), isr, elr, partitionEpoch: before.partitionEpoch + 1 };
}

function electLeader(
  { replicas, leader, lastKnownLeader, isr, elr }: PartitionState,
  election: PartitionChange['election'],
  { isActive, allowsUncleanElection }: ElectionRules,
): number {
  // If every candidate has had an unclean shutdown, the previous leader is the most likely to have all
  // records.
  const candidates = [isr, elr].find(({ length }) => length > 0) ?? [lastKnownLeader];
  const order = [
    ...replicas.slice(0, election === 'preferred' ? 1 : 0),
    leader,
    lastKnownLeader,
    ...replicas,
  ];
  const elected = order.find((id) => candidates.includes(id) && isActive(id));
  if (elected !== undefined) return elected;
  return election === 'unclean' || allowsUncleanElection ? (replicas.find(isActive) ?? NO_LEADER) : NO_LEADER;
}

function hasSameMembers(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}
