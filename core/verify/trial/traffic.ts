import { sleep } from '#core/base/clock.ts';
import {
  isSamePartition,
  parsePartitionName,
  partitionName,
  type TopicPartition,
} from '#core/base/topic-partition.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import { findErrorCode } from '#core/history/request.ts';
import { SEED_CLIENT_ID } from '#core/lab/clients/lab-clients.ts';
import { createTopicResolver, requireCapability } from '#core/lab/cluster/cluster.ts';
import type { Lab } from '#core/lab/lab.ts';
import type { FaultPoint, RecordLocation } from '#core/lab-api/views/verify-views.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';
import { type ErrorName, errorCode, errorName } from '#core/protocol/errors.ts';
import { type CompletedExchange, type Exchange, PASS } from '#core/protocol/interceptor.ts';
import type { Produce } from '#core/protocol/messages/00-produce.ts';
import type { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { LATEST_TIMESTAMP, type ListOffsets } from '#core/protocol/messages/02-list-offsets.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import { findTopicName } from '#core/protocol/request-resources.ts';
import type { RequestData, ResponseData } from '#core/protocol/schema/api.ts';
import { POINT_APIS } from '../fault-points.ts';
import { getLastStep, type Workload } from '../workload.ts';
import type { ConnectionOwners } from './connection-owners.ts';
import type { Instance } from './instance.ts';
import { WRITE_LIMITS } from './trial-topics.ts';

/** The errors after which a producer cannot continue its transaction. */
export const FENCING_ERRORS: readonly ErrorName[] = [
  'PRODUCER_FENCED',
  'INVALID_PRODUCER_EPOCH',
  'INVALID_PRODUCER_ID_MAPPING',
  'INVALID_TXN_STATE',
];
/** The default of `group.consumer.session.timeout.ms`. */
const CONSUMER_SESSION_TIMEOUT_MS = 45_000;
/** Slows down an instance that retries in a busy loop, whose requests would evict the fault from the history. */
const LOOP_THROTTLE = { afterFailures: 12, gapMs: 1_000, delayMs: 100 };

/** The requests of one instance, as far as they steer or explain its trial. Maps and sets are by partition name. */
export class Activity {
  hasConnected = false;
  /** The name of its client library, if it has sent one (KIP-511). */
  software: string | undefined;
  /** The offset of its latest Fetch request for each input partition. */
  readonly requested = new Map<string, number>();
  /** The lowest offset that it has requested. */
  readonly lowestOffsets = new Map<string, number>();
  /** The offset up to which it has requested or received records. */
  readonly positions = new Map<string, number>();
  /** The partitions whose latest offset it has looked up. */
  readonly latestLookups = new Set<string>();
  /** True if an open transaction has made it wait for its offsets. */
  isBlocked = false;
  /** 0 outside a group. */
  sessionTimeoutMs = 0;
  /** True if it has sent offsets to a transaction without a group generation (before KIP-447). */
  omitsGeneration = false;
  /** Set from a fencing error until its producer works again. `retries` counts further errors and deliveries of input. */
  fenced: { retries: number; lastFetchMs: number } | undefined;
  /** Its latest run of failures that followed each other closely. */
  failures = { count: 0, lastMs: 0 };
}

/** An offset of an input partition that an instance requested or received at a position of the history. */
export interface ReadPosition extends TopicPartition {
  readonly seq: number;
  readonly clientId: string;
  readonly offset: number;
}

/** The record batches of a Produce request for one partition. */
export type SentRecords = TopicPartition & { readonly bytes: Buffer };

/** Attributes requests to instances and follows them live. */
export class Traffic {
  /** The step of the input that is being processed. */
  step = 1;
  /** The first requests of each kind in each step. */
  readonly points: FaultPoint[] = [];
  /** The input partitions that the application has requested, by name, and the offset up to which it has received each. */
  readonly positions = new Map<string, number>();
  /** The topics that it has written without acks=all. */
  readonly weakAckTopics = new Set<string>();
  /** The other topics that it has requested. */
  readonly otherTopics = new Set<string>();
  /** The offsets at which an instance began to read a partition, or skipped ahead in it. */
  readonly starts: ReadPosition[] = [];
  /** The input that Fetch responses delivered, from the requested offset. `toOffset` is exclusive. */
  readonly deliveries: (ReadPosition & { readonly toOffset: number })[] = [];
  /** The aborted transactions of the input that Fetch responses listed. */
  readonly listedAborts: (TopicPartition & { readonly frame: number; readonly firstOffset: number })[] = [];
  /** The record batches of Produce requests, by frame, up to the limit on a trial's writes. The logs lack those that failed. */
  readonly sentBatches = new Map<number, readonly SentRecords[]>();
  /** The client ID of the instance that began each transactional ID's latest transaction. */
  readonly transactionOwners = new Map<string, string | undefined>();
  /** The application's open connections. */
  readonly connections = new Set<number>();
  readonly #owners = new Map<number, Instance | undefined>();
  readonly #activities = new Map<string | null, Activity>();
  /** The client ID of the latest request with each transactional ID. */
  readonly #lastSenders = new Map<unknown, string>();
  readonly #lab: Lab;
  readonly #workload: Workload;
  #sentBytes = 0;

  constructor(lab: Lab, workload: Workload, owners: ConnectionOwners) {
    this.#lab = lab;
    this.#workload = workload;
    const events = requireCapability(lab.cluster, 'brokerEvents');
    events.setClientAlias((connection, clientId) => {
      const owner = this.#owners.get(connection);
      if (owner === undefined || clientId === SEED_CLIENT_ID || isBrokerClientId(clientId)) return clientId;
      this.getActivity(owner).hasConnected = true;
      if (owner.state !== 'dead') this.connections.add(connection);
      return owner.clientId;
    });
    events.observeArrival((exchange) => this.#onArrival(exchange));
    events.observe((exchange) => this.#onCompleted(exchange));
    requireCapability(lab.cluster, 'faults').onRequest(undefined, ({ clientId }) => {
      const { count = 0, lastMs = 0 } = this.#activities.get(clientId)?.failures ?? {};
      const isLooping =
        count > LOOP_THROTTLE.afterFailures && lab.clock.monotonicMs() - lastMs < LOOP_THROTTLE.gapMs;
      return isLooping ? sleep(lab.clock, LOOP_THROTTLE.delayMs).then(() => PASS) : PASS;
    });
    lab.scope.add(lab.bus.subscribe((event) => this.#onEvent(event, owners)));
  }

  getActivity({ clientId }: Pick<Instance, 'clientId'>): Activity {
    return this.#activities.getOrInsertComputed(clientId, () => new Activity());
  }

  /** Returns the Fetch responses that delivered an input record. */
  listDeliveries(record: RecordLocation): readonly ReadPosition[] {
    return this.deliveries.filter(
      (each) =>
        isSamePartition(each, record) && each.offset <= record.offset && record.offset < each.toOffset,
    );
  }

  #onArrival({ api, clientId, request, frame }: Exchange): void {
    const activity = this.#activities.get(clientId);
    if (activity === undefined || clientId === null) return;
    if (request['transactionalId']) this.#lastSenders.set(request['transactionalId'], clientId);
    if (api.name === 'JoinGroup') activity.sessionTimeoutMs = Number(request['sessionTimeoutMs']);
    if (api.name === 'ConsumerGroupHeartbeat') activity.sessionTimeoutMs = CONSUMER_SESSION_TIMEOUT_MS;
    if (api.name === 'TxnOffsetCommit' && request['generationId'] === -1) activity.omitsGeneration = true;
    if (api.name === 'Produce') this.#onProduce(frame, request as RequestData<typeof Produce>);
    if (api.name === 'Fetch') this.#onFetch(clientId, activity, request as RequestData<typeof Fetch>);
    if (api.name !== 'ListOffsets') return;
    for (const { name: topic, partitions } of (request as RequestData<typeof ListOffsets>).topics)
      for (const { partitionIndex: partition, timestamp } of partitions)
        if (timestamp === LATEST_TIMESTAMP) activity.latestLookups.add(partitionName({ topic, partition }));
  }

  #onProduce(frame: number, { topicData, acks }: RequestData<typeof Produce>): void {
    const batches: SentRecords[] = [];
    for (const each of topicData) {
      const topic = findTopicName(each, createTopicResolver(this.#lab.cluster));
      if (topic !== undefined && acks !== -1) this.weakAckTopics.add(topic);
      for (const { index: partition, records: bytes } of each.partitionData)
        if (bytes) batches.push({ topic: topic ?? '', partition, bytes });
    }
    this.#sentBytes += batches.reduce((sum, { bytes }) => sum + bytes.length, 0);
    if (this.#sentBytes <= WRITE_LIMITS.mebibytes * 2 ** 20)
      this.sentBatches.set(
        frame,
        batches.map((batch) => ({ ...batch, bytes: Buffer.from(batch.bytes) })),
      );
  }

  #onFetch(clientId: string, activity: Activity, { topics }: RequestData<typeof Fetch>): void {
    const { clock, bus, cluster } = this.#lab;
    if (activity.fenced) activity.fenced.lastFetchMs = clock.monotonicMs();
    for (const each of topics) {
      const topic = findTopicName(each, createTopicResolver(cluster));
      if (topic === undefined) continue;
      if (!this.#isInput(topic)) {
        this.otherTopics.add(topic);
        continue;
      }
      for (const { partition, fetchOffset: offset } of each.partitions) {
        const name = partitionName({ topic, partition });
        if (offset > (activity.positions.get(name) ?? -1))
          this.starts.push({ seq: bus.seq, clientId, topic, partition, offset });
        activity.requested.set(name, offset);
        activity.lowestOffsets.set(name, Math.min(offset, activity.lowestOffsets.get(name) ?? offset));
        this.#advance(activity, name, offset);
      }
    }
  }

  #keepAborts(frame: number, { responses = [] }: Partial<ResponseData<typeof Fetch>>): void {
    for (const each of responses) {
      const topic = findTopicName(each, createTopicResolver(this.#lab.cluster));
      if (topic === undefined || !this.#isInput(topic)) continue;
      for (const { partitionIndex: partition, abortedTransactions } of each.partitions)
        for (const { firstOffset } of abortedTransactions ?? [])
          this.listedAborts.push({ frame, topic, partition, firstOffset });
    }
  }

  #onCompleted({ api, clientId, response, frame }: CompletedExchange): void {
    const activity = this.#activities.get(clientId);
    if (activity === undefined || response === null) return;
    if (api.name === 'Fetch') this.#keepAborts(frame, response);
    if (api !== OffsetFetch) return;
    const { topics = [], groups = [] } = response as Partial<ResponseData<typeof OffsetFetch>>;
    activity.isBlocked = [...topics, ...groups.flatMap((group) => group.topics ?? [])].some(
      ({ partitions }) =>
        partitions.some((partition) => partition.errorCode === errorCode('UNSTABLE_OFFSET_COMMIT')),
    );
  }

  #onEvent(event: AnyEvent, owners: ConnectionOwners): void {
    const { type, data } = event;
    if (type === 'connection.opened') this.#owners.set(data.connection, owners.find(data.remoteAddress));
    else if (type === 'connection.closed') this.connections.delete(data.connection);
    else if (type === 'frame.exchanged') this.#onExchanged(event);
    else if (
      type === 'txn.stateChanged' &&
      data.to === 'Ongoing' &&
      data.from !== 'Ongoing' &&
      data.cause !== 'loaded'
    )
      this.transactionOwners.set(data.transactionalId, this.#lastSenders.get(data.transactionalId));
  }

  #onExchanged({ seq, data }: LabEvent<'frame.exchanged'>): void {
    const { api, clientId } = data;
    const activity = this.#activities.get(clientId);
    if (activity === undefined || clientId === null) return;
    activity.software ??= data.software;
    const error = errorName(findErrorCode(data));
    const delivered = data.fetched?.ranges.filter(({ topic }) => this.#isInput(topic)) ?? [];
    for (const { fromOffset, ...range } of delivered) {
      // A response begins with the whole batch that contains the requested offset.
      const offset = Math.max(fromOffset, activity.requested.get(partitionName(range)) ?? 0);
      this.deliveries.push({ seq, clientId, offset, ...range });
      this.#advance(activity, partitionName(range), range.toOffset);
    }
    const isFencing = FENCING_ERRORS.includes(error);
    if (activity.fenced && (isFencing || delivered.length > 0)) activity.fenced.retries++;
    if (error !== 'NONE' || (activity.fenced && delivered.length > 0)) this.#countFailure(activity);
    if (isFencing) activity.fenced ??= { retries: 0, lastFetchMs: 0 };
    if (error !== 'NONE') return;
    if (['Produce', 'InitProducerId', 'EndTxn'].includes(api)) activity.fenced = undefined;
    if (api === 'Produce') {
      for (const topic of new Set(data.partitions.map((name) => parsePartitionName(name)?.topic)))
        if (topic !== undefined && !this.#isInput(topic)) this.#addPoint(api, topic);
    } else if (api === 'Fetch' ? delivered.length > 0 : POINT_APIS.includes(api)) this.#addPoint(api);
  }

  #countFailure(activity: Activity): void {
    const nowMs = this.#lab.clock.monotonicMs();
    const { count, lastMs } = activity.failures;
    activity.failures = { count: nowMs - lastMs < LOOP_THROTTLE.gapMs ? count + 1 : 1, lastMs: nowMs };
  }

  #isInput(topic: string): boolean {
    return this.#workload.inputs.some(({ name }) => name === topic);
  }

  #advance(activity: Activity, name: string, offset: number): void {
    for (const { positions } of [this, activity])
      positions.set(name, Math.max(offset, positions.get(name) ?? 0));
  }

  #addPoint(api: string, topic?: string): void {
    const { inputs } = this.#workload;
    const isLast = this.step === getLastStep(this.#workload);
    // A periodic request, such as an automatic commit, may first appear in the last step. A trial waits for it in the step before.
    const step = isLast ? this.step - 1 : this.step;
    const input = inputs.length > 1 ? inputs[step - 2]?.name : undefined;
    const nth =
      1 + this.points.filter((each) => each.step === step && each.api === api && each.topic === topic).length;
    if (nth <= (step === 1 || isLast ? 1 : 2))
      this.points.push({ api, ...(topic && { topic }), step, ...(input && { input }), nth });
  }
}
