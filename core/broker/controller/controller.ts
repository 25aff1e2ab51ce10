import { requireNonNull } from '#core/base/assert.ts';
import { type Cancel, type Clock, repeat } from '#core/base/clock.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import type { Random } from '#core/base/random.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { BrokerConfig } from '#core/config/broker/broker-config.ts';
import type { Endpoint } from '#core/config/broker/listeners.ts';
import { TOPIC_CONFIG, type TopicOverrides } from '#core/config/broker/topic-config.ts';
import { parseConfig, parseValue } from '#core/config/definition/config-def.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import {
  type ClusterFile,
  type ClusterState,
  NO_LEADER,
  type StoredTopic,
} from '#core/log/directory/cluster-file.ts';
import { randomUuid } from '#core/protocol/uuid.ts';
import { GuardedClock } from '../guarded-clock.ts';
import { ELR_FEATURE } from '../settings/finalized-features.ts';
import type { VersionProfile } from '../version-profile.ts';
import {
  changePartition,
  createPartitionState,
  type ElectionRules,
  INITIAL_LEADER_EPOCH,
  listPartitionStates,
  type PartitionChange,
  type PartitionState,
  withPartitionStates,
} from './partition-state.ts';
import { placeReplicas } from './replica-placement.ts';

/** Interval between attempts to fence a broker while the cluster file cannot be written. */
const FENCE_RETRY_MS = 1000;

/** A broker that has registered since the controller started. */
export interface BrokerRegistration extends Endpoint {
  readonly nodeId: number;
  /** Distinguishes the broker's current run from its earlier ones. */
  readonly epoch: number;
  readonly isFenced: boolean;
  /** False once the session has expired or the broker has shut down. Metadata responses then omit it. */
  readonly hasSession: boolean;
}

/** An immutable snapshot of the cluster metadata. */
export interface MetadataImage {
  readonly state: ClusterState;
  /** By node ID. */
  readonly brokers: ReadonlyMap<number, BrokerRegistration>;
}

/** The partitions to add to a topic. */
export interface NewPartitions {
  readonly count: number;
  readonly replicationFactor: number;
  /** The replicas of each partition. If absent, the controller places them. */
  readonly assignments?: readonly (readonly number[])[] | undefined;
}

/** A leader's request to change the ISR of a partition. */
export interface IsrProposal {
  readonly topicPartition: TopicPartition;
  readonly topicId: string;
  /** The request is ignored if the partition has changed since this epoch. */
  readonly partitionEpoch: number;
  readonly isr: readonly number[];
}

export interface ControllerOptions {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly random: Random;
  readonly file: ClusterFile;
  /** The raw static broker configs. */
  readonly config: { readonly [key: string]: string };
  readonly profile: VersionProfile;
}

/** One atomic change to the metadata. */
interface MetadataChange {
  /** The cause to report for the partitions that change. */
  readonly cause: EventPayload<'partition.changed'>['cause'];
  readonly state?: Partial<ClusterState>;
  readonly broker?: BrokerRegistration;
  readonly partition?: (
    topic: StoredTopic,
    partition: number,
    state: PartitionState,
  ) => PartitionChange | undefined;
}

/**
 * Owns the cluster metadata: broker registrations, topics, partition leadership, configs, features and
 * producer ID blocks.
 *
 * Every change is written to the cluster file and then published to the brokers, both synchronously. If the
 * write fails, the method throws the I/O error and nothing changes. A single broker has its own controller,
 * which needs no heartbeats and no elections.
 * @see Kafka's `QuorumController`, `ClusterControlManager`, `ReplicationControlManager`
 */
export class Controller {
  readonly #options: ControllerOptions;
  readonly #clock: GuardedClock;
  readonly #config: BrokerConfig;
  readonly #listeners = new Set<() => void>();
  /** The session timer of each broker. */
  readonly #sessions = new Map<number, Cancel>();
  /** The node IDs of the brokers that have removed a deleted topic's logs, by topic ID. A broker reports them again when it starts. */
  readonly #completedDeletions = new Map<string, ReadonlySet<number>>();
  #image: MetadataImage;
  #lastBrokerEpoch = 0;

  /**
   * False before `activate` and after `close`. While it is false, the ISRs keep their inactive brokers and no
   * leader is elected.
   */
  #isActive = false;

  /** @throws {ConfigException} If a config is invalid. */
  constructor(options: ControllerOptions) {
    this.#options = options;
    this.#clock = new GuardedClock(options.clock, options.bus);
    this.#config = parseConfig(options.profile.brokerConfig, options.config) as BrokerConfig;
    this.#image = { state: options.file.state, brokers: new Map() };
  }

  /** The current metadata. */
  get image(): MetadataImage {
    return this.#image;
  }

  /** Registers a listener that is called after `image` has changed. It may change the metadata again. */
  subscribe(listener: () => void): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Elects the first leaders. It is called once all brokers have registered, so that each keeps the
   * partitions that it led.
   */
  activate(): void {
    this.#isActive = true;
    this.#commit({ cause: 'clusterStarted' });
    if (!this.#config['auto.leader.rebalance.enable']) return;
    repeat(this.#clock, this.#config['leader.imbalance.check.interval.seconds'] * 1000, () =>
      ignoreDiskError(() => this.electLeaders('preferred')),
    );
  }

  /**
   * Stops fencing brokers and electing leaders, so that the whole cluster can shut down without failovers.
   */
  close(): void {
    this.#isActive = false;
    this.#clock.close();
  }

  /** Registers and unfences a broker that has loaded its logs, with a new broker epoch. */
  registerBroker(nodeId: number, endpoint: Endpoint, hadCleanShutdown: boolean): void {
    // The session of the broker's previous run may not have expired yet.
    this.fenceBroker(nodeId);
    const broker = { nodeId, ...endpoint, epoch: ++this.#lastBrokerEpoch, isFenced: false, hasSession: true };
    this.#commit({
      cause: 'brokerUnfenced',
      broker,
      partition: () => (hadCleanShutdown ? undefined : { uncleanBroker: nodeId }),
    });
    if (this.#image.state.members !== undefined) this.#renewSession(nodeId);
  }

  /** Renews a broker's session, and unfences the broker if the session had expired. */
  heartbeat(nodeId: number): void {
    const broker = requireNonNull(this.#image.brokers.get(nodeId), `broker ${nodeId}`);
    if (broker.isFenced)
      this.#commit({ cause: 'brokerUnfenced', broker: { ...broker, isFenced: false, hasSession: true } });
    this.#renewSession(nodeId);
  }

  /** Ends a broker's session, removes the broker from every ISR and elects other leaders for its partitions. */
  fenceBroker(nodeId: number, cause: 'brokerFenced' | 'controlledShutdown' = 'brokerFenced'): void {
    const broker = this.#image.brokers.get(nodeId);
    if (!this.#isActive || !broker?.hasSession) return;
    this.#commit({ cause, broker: { ...broker, isFenced: true, hasSession: false } });
    this.#sessions.get(nodeId)?.();
  }

  /**
   * Fences a killed broker without waiting for its session to expire. Until then it stays in Metadata
   * responses, as in Kafka, because librdkafka can hang when its group coordinator disappears from them.
   * @see https://github.com/confluentinc/librdkafka/issues/5511
   */
  failOver(nodeId: number): void {
    const broker = this.#image.brokers.get(nodeId);
    if (this.#isActive && broker?.isFenced === false)
      this.#commit({ cause: 'brokerFenced', broker: { ...broker, isFenced: true } });
  }

  /** Applies the ISR changes of one leader, except those based on outdated state. */
  alterPartitions(
    leader: number,
    cause: 'isrShrunk' | 'isrExpanded',
    proposals: readonly IsrProposal[],
  ): void {
    const byPartition = new Map(
      proposals.map((proposal) => [partitionName(proposal.topicPartition), proposal]),
    );
    this.#commit({
      cause,
      partition: ({ name, id }, partition, state) => {
        const proposal = byPartition.get(partitionName({ topic: name, partition }));
        const isCurrent = proposal?.topicId === id && proposal.partitionEpoch === state.partitionEpoch;
        return isCurrent && state.leader === leader ? { isr: proposal.isr } : undefined;
      },
    });
  }

  /**
   * Elects the preferred replica where it is in the ISR, or any active replica where there is no leader.
   * @param partitions Defaults to all.
   */
  electLeaders(election: 'preferred' | 'unclean', partitions?: readonly TopicPartition[]): void {
    const names = partitions && new Set(partitions.map(partitionName));
    this.#commit({
      cause: `${election}Election`,
      partition: ({ name }, partition) =>
        names?.has(partitionName({ topic: name, partition })) === false ? undefined : { election },
    });
  }

  /** Creates topics that the caller has validated. */
  createTopics(
    topics: readonly (NewPartitions & { readonly name: string; readonly configs: TopicOverrides })[],
  ): void {
    let firstIndex = this.#countPartitions();
    const createdAtMs = Math.floor(this.#options.clock.nowMs());
    const created = topics.map(({ name, configs, ...partitions }) => {
      const id = randomUuid(this.#options.random);
      const topic = this.#extendTopic(
        { name, id, createdAtMs, leaderEpochs: [], configs },
        partitions,
        firstIndex,
      );
      firstIndex += partitions.count;
      return topic;
    });
    this.#commit({ cause: 'created', state: { topics: [...this.#image.state.topics, ...created] } });
    for (const topic of created) {
      const { name, id, leaderEpochs } = topic;
      this.#options.bus.publish('topic.created', {
        topic: name,
        topicId: id,
        partitions: leaderEpochs.length,
      });
      this.#publishNewPartitions(topic, 0);
    }
  }

  /** Adds partitions to topics, given by name. The caller must validate them. */
  addPartitions(additions: ReadonlyMap<string, NewPartitions>): void {
    const topics = this.#image.state.topics.map((topic) => {
      const added = additions.get(topic.name);
      return added === undefined ? topic : this.#extendTopic(topic, added, this.#countPartitions());
    });
    if (additions.size > 0) this.#commit({ cause: 'created', state: { topics } });
    for (const topic of topics) {
      const added = additions.get(topic.name);
      if (added === undefined) continue;
      this.#options.bus.publish('topic.partitionsAdded', { topic: topic.name });
      this.#publishNewPartitions(topic, topic.leaderEpochs.length - added.count);
    }
  }

  /** Replaces the config overrides of topics, given by name. The caller must validate them. */
  reconfigureTopics(changes: ReadonlyMap<string, TopicOverrides>): void {
    if (changes.size === 0) return;
    const topics = this.#image.state.topics.map((topic) => {
      const configs = changes.get(topic.name);
      const { hasUnknownConfigs: _, ...rest } = topic;
      return configs === undefined ? topic : { ...rest, configs };
    });
    this.update({ topics });
  }

  /** Records that DeleteRecords was applied to topics, given by name. */
  countDeletion(names: readonly string[]): void {
    const selected = new Set(names);
    const topics = this.#image.state.topics.map((topic) =>
      selected.has(topic.name) ? { ...topic, deletionCount: (topic.deletionCount ?? 0) + 1 } : topic,
    );
    if (selected.size > 0) this.update({ topics });
  }

  /**
   * Deletes topics by name, ignoring unknown ones. The brokers then delete the logs; see
   * `HostedPartitions.whenRemoved`.
   */
  deleteTopics(names: readonly string[]): void {
    const { topics, deletedTopicIds } = this.#image.state;
    const selected = new Set(names);
    const deleted = topics.filter(({ name }) => selected.has(name));
    if (deleted.length === 0) return;
    this.update({
      topics: topics.filter(({ name }) => !selected.has(name)),
      deletedTopicIds: [...deletedTopicIds, ...deleted.map(({ id }) => id)],
    });
    for (const { name } of deleted) this.#options.bus.publish('topic.deleted', { topic: name });
  }

  /** Records that a broker has no logs of deleted topics. An ID leaves `ClusterState.deletedTopicIds` once every broker has none. */
  completeDeletions(nodeId: number, topicIds: readonly string[]): void {
    const { deletedTopicIds: before, members } = this.#image.state;
    const reported = new Set(topicIds);
    for (const id of before.filter((each) => reported.has(each)))
      this.#completedDeletions.set(id, new Set(this.#completedDeletions.get(id)).add(nodeId));
    const brokerCount = members?.brokers.length ?? 1;
    const isComplete = (id: string) => this.#completedDeletions.get(id)?.size === brokerCount;
    const completed = before.filter(isComplete);
    if (completed.length > 0) this.update({ deletedTopicIds: before.filter((id) => !isComplete(id)) });
    for (const id of completed) this.#completedDeletions.delete(id);
  }

  /** Reserves a block of producer IDs and returns the first. */
  allocateProducerIds(count: number): number {
    const first = this.#image.state.nextProducerId;
    this.update({ nextProducerId: first + count });
    return first;
  }

  /**
   * Replaces fields of the cluster state, such as configs and features, and applies their effect on
   * elections.
   */
  update(state: Partial<ClusterState>): void {
    this.#commit({ cause: 'configChanged', state });
  }

  #renewSession(nodeId: number, timeoutMs = this.#config['broker.session.timeout.ms']): void {
    this.#sessions.get(nodeId)?.();
    const expire = (): void => {
      // Schedule a retry first, in case the cluster file cannot be written. Successful fencing cancels it.
      this.#renewSession(nodeId, FENCE_RETRY_MS);
      ignoreDiskError(() => this.fenceBroker(nodeId));
    };
    this.#sessions.set(nodeId, this.#clock.schedule(timeoutMs, expire));
  }

  #countPartitions(): number {
    return this.#image.state.topics.reduce((sum, { leaderEpochs }) => sum + leaderEpochs.length, 0);
  }

  #extendTopic(topic: StoredTopic, added: NewPartitions, firstIndex: number): StoredTopic {
    const { state, brokers } = this.#image;
    if (state.members === undefined) {
      const leaderEpochs = [
        ...topic.leaderEpochs,
        ...new Array<number>(added.count).fill(INITIAL_LEADER_EPOCH),
      ];
      return { ...topic, leaderEpochs };
    }
    const isActive = (id: number): boolean => brokers.get(id)?.isFenced === false;
    const ids = state.members.brokers.map(({ nodeId }) => nodeId);
    const candidates = { active: ids.filter(isActive), fenced: ids.filter((id) => !isActive(id)) };
    const states = Array.from({ length: added.count }, (_, i) =>
      createPartitionState(
        added.assignments?.[i] ?? placeReplicas(firstIndex + i, added.replicationFactor, candidates),
        isActive,
      ),
    );
    return withPartitionStates(topic, [...listPartitionStates(topic), ...states]);
  }

  #commit(change: MetadataChange): void {
    const { file, bus } = this.#options;
    const { broker } = change;
    const brokers =
      broker === undefined ? this.#image.brokers : new Map(this.#image.brokers).set(broker.nodeId, broker);
    const state = { ...file.state, ...change.state };
    const { topics, events } = this.#changePartitions({ state, brokers }, change);
    if (change.state === undefined && events.length === 0 && broker === undefined) return;
    if (change.state !== undefined || events.length > 0) file.update({ ...change.state, topics });
    const previous = broker && this.#image.brokers.get(broker.nodeId);
    this.#image = { state: file.state, brokers };
    if (broker !== undefined && broker.isFenced !== previous?.isFenced && state.members !== undefined)
      bus.publish('broker.fencingChanged', { nodeId: broker.nodeId, isFenced: broker.isFenced });
    for (const event of events) bus.publish('partition.changed', event);
    for (const listener of [...this.#listeners]) listener();
  }

  /**
   * Applies the change and the election rules to every partition. An unchanged topic is returned as the same
   * object.
   */
  #changePartitions(image: MetadataImage, { cause, partition: getChange }: MetadataChange) {
    const events: EventPayload<'partition.changed'>[] = [];
    if (image.state.members === undefined) return { topics: image.state.topics, events };
    const topics = image.state.topics.map((topic) => {
      const rules = this.#getElectionRules(image, topic);
      const eventCount = events.length;
      const states = listPartitionStates(topic).map((before, partition) => {
        const change = {
          ...getChange?.(topic, partition, before),
          ...(this.#isActive ? {} : { election: 'none' as const }),
        };
        const after = changePartition(before, change, rules);
        if (after !== before)
          events.push(toPartitionEvent({ topic: topic.name, partition }, cause, before, after));
        return after;
      });
      return events.length === eventCount ? topic : withPartitionStates(topic, states);
    });
    return { topics: events.length === 0 ? image.state.topics : topics, events };
  }

  #getElectionRules({ state, brokers }: MetadataImage, topic: StoredTopic): ElectionRules {
    const getConfig = (key: 'min.insync.replicas' | 'unclean.leader.election.enable') => {
      const text = topic.configs[key] ?? state.brokerDefaultConfigs[key];
      return text === undefined ? this.#config[key] : parseValue(key, TOPIC_CONFIG[key], text);
    };
    const elr = this.#options.profile.features.find(({ name }) => name === ELR_FEATURE);
    return {
      minIsr: Number(getConfig('min.insync.replicas')),
      allowsUncleanElection: getConfig('unclean.leader.election.enable') === true,
      isElrEnabled: elr !== undefined && (state.featureLevels[ELR_FEATURE] ?? elr.level) > 0,
      isActive: (id) => brokers.get(id)?.isFenced === false,
    };
  }

  #publishNewPartitions(topic: StoredTopic, from: number): void {
    for (const [partition, state] of listPartitionStates(topic).entries()) {
      if (partition < from) continue;
      this.#options.bus.publish(
        'partition.changed',
        toPartitionEvent({ topic: topic.name, partition }, 'created', state, state),
      );
    }
  }
}

function toPartitionEvent(
  topicPartition: TopicPartition,
  cause: MetadataChange['cause'],
  before: PartitionState,
  { leader, leaderEpoch, replicas, isr, elr }: PartitionState,
): EventPayload<'partition.changed'> {
  const isUnclean = leader !== NO_LEADER && !before.isr.includes(leader) && !before.elr.includes(leader);
  return { ...topicPartition, leader, leaderEpoch, replicas, isr, elr, isUnclean, cause };
}
