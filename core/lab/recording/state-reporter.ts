import type { Cancel } from '#core/base/clock.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import {
  GROUP_STATE,
  listTopics,
  PARTITION_STATE,
  type PartitionState,
  TOPIC_STATE,
  TRANSACTIONAL_ID_STATE,
} from '#core/events/cluster-fields.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { Field } from '#core/events/event-fields.ts';
import type { EventType } from '#core/events/events.ts';
import type { Seq } from '#core/history/timeline.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { ClusterPartition } from '../cluster/cluster.ts';
import { describeTopic, type ObservedLab } from './lab-state.ts';
import { findSilentMembers } from './silent-members.ts';

/** A comparison is followed by a pause of this many times its duration, so that a large cluster is compared less often. */
const PAUSE_FACTOR = 20;

/** The events after which the history can differ from the cluster. */
const TRIGGERS: ReadonlySet<EventType> = new Set([
  'broker.stateChanged',
  'cluster.refreshed',
  'coordinator.loaded',
  'log.advanced',
  'log.cleaned',
  'log.recovered',
  'log.rolled',
  'log.segmentsDeleted',
  'log.startRaised',
  'log.truncated',
  'partition.changed',
  'process.removed',
  'process.started',
  'topic.created',
  'topic.deleted',
  'topic.partitionsAdded',
] as const);

type Extent = 'groups' | 'all';

/**
 * Publishes `topic.described`, `txn.described` and `group.described` where the cluster differs from the history. This records what no
 * broker event does: data that is older than the recording, group members, owners and the state of a remote cluster. Of a remote
 * cluster it reports only what the lab created or uses, because other applications' traffic would evict the lab's history.
 */
export class StateReporter {
  /** The position of the first report. The state at earlier positions, while the brokers started, is not recorded. */
  readonly firstSeq: Seq;
  readonly #lab: ObservedLab;
  readonly #unsubscribe: Cancel;
  /** The partitions whose segments have changed since the last report, which their metadata need not show. */
  readonly #resegmented = new Set<string>();
  #due: Extent | undefined;
  #areGroupsDue = false;
  #isClosed = false;
  #pauseEndMs = 0;
  #cancelTimer: Cancel | undefined;
  #cancelSilenceCheck: Cancel | undefined;

  constructor(lab: ObservedLab) {
    this.#lab = lab;
    this.#unsubscribe = lab.bus.subscribe((event) => {
      if (changesSegments(event)) this.#resegmented.add(partitionName(event.data));
      const extent = findExtent(event);
      if (extent !== undefined) this.request(extent);
      // A member joins a rebalance without an event, and possibly only after the fault hooks have run.
      if (event.type === 'frame.received' && event.data.api === 'JoinGroup')
        lab.clock.schedule(0, () => this.request('groups'));
    });
    this.request();
    this.flush();
    this.firstSeq = lab.bus.seq;
  }

  /** Reports the differences once the current operation is complete. */
  request(extent: Extent = 'all'): void {
    if (this.#isClosed) return;
    this.#areGroupsDue = true;
    const isScheduled = this.#due !== undefined;
    if (this.#due !== 'all') this.#due = extent;
    if (isScheduled) return;
    const { clock } = this.#lab;
    const delayMs = this.#pauseEndMs - clock.monotonicMs();
    if (delayMs > 0) this.#cancelTimer = clock.schedule(delayMs, () => this.flush());
    else queueMicrotask(() => this.flush());
  }

  /** Performs a requested report now, so that the history's latest position describes the present. */
  flush(): void {
    const extent = this.#due;
    if (extent === undefined) return;
    const { clock } = this.#lab;
    const startMs = clock.monotonicMs();
    this.#cancelTimer?.();
    this.#due = undefined;
    if (extent === 'all') {
      this.#reportTopics();
      this.#reportTransactionalIds();
    }
    this.#reportGroups();
    const endMs = clock.monotonicMs();
    this.#pauseEndMs = endMs + (endMs - startMs) * PAUSE_FACTOR;
  }

  /** Like `flush`, but includes the latest unrecorded writes of a heavy load, which are otherwise reported at intervals. */
  catchUp(): void {
    this.#lab.bus.limit?.flush();
    this.flush();
  }

  /** Reports the groups without waiting for the pause. No other event records their offsets, which a live view may be about to show. */
  flushGroups(): void {
    if (this.#areGroupsDue && !this.#isClosed) this.#reportGroups();
  }

  close(): void {
    this.#isClosed = true;
    this.#unsubscribe();
    this.#cancelSilenceCheck?.();
    this.#cancelTimer?.();
    this.#due = undefined;
  }

  #reportTopics(): void {
    const { bus, cluster, history, workspaces } = this.#lab;
    const internal = cluster.metadata
      .topics()
      .filter(({ name, isInternal }) => (workspaces.isShared ? name === TRANSACTION_STATE : isInternal));
    const topics = new Map([...workspaces.listTopics(), ...internal].map((topic) => [topic.name, topic]));
    for (const { name: topic } of history.cluster.listTopics())
      if (!topics.has(topic)) bus.publish('topic.described', { topic, changed: [] });
    for (const [topic, listed] of topics) {
      const state = describeTopic(this.#lab, listed);
      const earlier = history.cluster.findTopic(topic);
      const changed = cluster.metadata.partitions(topic).flatMap((log) => {
        const recorded =
          earlier?.id === state.id ? history.cluster.findPartition(log.topicPartition) : undefined;
        return this.#findChange(log, recorded) ?? [];
      });
      if (changed.length > 0 || findChange(TOPIC_STATE, state, earlier))
        bus.publish('topic.described', { topic, state, changed });
    }
    this.#resegmented.clear();
  }

  /** Reads the segments and the producer state only if they may differ, because that accesses the disk. */
  #findChange(log: ClusterPartition, recorded: PartitionState | undefined): PartitionState | undefined {
    const isResegmented = this.#resegmented.has(partitionName(log.topicPartition));
    if (
      recorded !== undefined &&
      !isResegmented &&
      !findChange(PARTITION_STATE, { ...recorded, ...log }, recorded)
    )
      return undefined;
    return findChange(
      PARTITION_STATE,
      { ...this.#lab.cluster.logs.describePartition(log.topicPartition), ...log },
      recorded,
    );
  }

  #reportTransactionalIds(): void {
    const { bus, cluster, history, workspaces } = this.#lab;
    const recorded = history.cluster.transactionalIds;
    const owners = new Map(
      workspaces.describe().transactionalIds.map(({ name, workspace }) => [name, workspace]),
    );
    for (const [transactionalId] of recorded.entries())
      if (!owners.has(transactionalId)) bus.publish('txn.described', { transactionalId, topics: [] });
    for (const [transactionalId, workspace] of owners) {
      const transaction = cluster.metadata.transaction(transactionalId);
      const state =
        transaction &&
        findChange(TRANSACTIONAL_ID_STATE, { ...transaction, workspace }, recorded.get(transactionalId));
      if (state) bus.publish('txn.described', { transactionalId, topics: listTopics(state), state });
    }
  }

  #reportGroups(): void {
    this.#areGroupsDue = false;
    const { bus, cluster, history, workspaces } = this.#lab;
    const recorded = history.cluster.groups;
    const groups = cluster.metadata
      .groups()
      .filter(
        ({ groupId, partitions }) =>
          !workspaces.isForeign('groupId', groupId) ||
          partitions.some(({ topic }) => history.cluster.findTopic(topic)),
      );
    const listed = new Set(groups.map(({ groupId }) => groupId));
    for (const [groupId] of recorded.entries())
      if (!listed.has(groupId)) bus.publish('group.described', { groupId, topics: [] });
    for (const group of groups) {
      const { groupId } = group;
      const state = findChange(GROUP_STATE, group, recorded.get(groupId));
      if (state) bus.publish('group.described', { groupId, topics: listTopics(state), state });
    }
    this.#reportSilence();
  }

  #reportSilence(): void {
    const { bus, clock, history } = this.#lab;
    let nextMs = Infinity;
    for (const group of history.cluster.groups.values()) {
      const { groupId } = group;
      const { members, dueMs } = findSilentMembers(this.#lab, group);
      nextMs = Math.min(nextMs, dueMs);
      if (JSON.stringify(members) !== JSON.stringify(history.rebalances.silent.get(groupId) ?? []))
        bus.publish('group.silenceChanged', { groupId, members });
    }
    // No event marks a missing heartbeat.
    this.#cancelSilenceCheck?.();
    if (nextMs < Infinity)
      this.#cancelSilenceCheck = clock.schedule(nextMs - clock.nowMs(), () => this.request('groups'));
  }
}

/** Each replica has its own segments, so a new leader changes them too. */
function changesSegments(event: AnyEvent) {
  return event.type === 'log.rolled' || event.type === 'log.cleaned' || event.type === 'partition.changed';
}

function findExtent({ type, data }: AnyEvent): Extent | undefined {
  if (type === 'log.appended') return data.topic === CONSUMER_OFFSETS ? 'groups' : undefined;
  if (type === 'frame.exchanged') return data.groupId ? 'groups' : undefined;
  if (type === 'group.stateChanged' || type === 'group.offsetCommitted') return 'groups';
  if (type === 'process.stateChanged' || (type === 'client.observed' && data.hasLeft)) return 'groups';
  // A new transactional ID needs its owner.
  if (type === 'txn.stateChanged') return data.cause === 'initProducerId' ? 'all' : undefined;
  return TRIGGERS.has(type) ? 'all' : undefined;
}

/** Returns the declared fields of a value, or undefined if they equal those of the recorded one. */
function findChange<T>(field: Field<T>, value: T, recorded: T | undefined): T | undefined {
  const pick = (each: T): T => field.toExported(each, { allowsContents: () => true });
  const picked = pick(value);
  return recorded !== undefined && JSON.stringify(picked) === JSON.stringify(pick(recorded))
    ? undefined
    : picked;
}
