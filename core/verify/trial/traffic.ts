import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import { findErrorCode } from '#core/history/request.ts';
import { SEED_CLIENT_ID } from '#core/lab/clients/lab-clients.ts';
import type { Lab } from '#core/lab/lab.ts';
import { createTopicResolver, requireCapability } from '#core/lab/sources/cluster.ts';
import type { FaultPoint } from '#core/lab-api/views/verify-views.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';
import { type ErrorName, errorCode, errorName } from '#core/protocol/errors.ts';
import { type CompletedExchange, type Exchange, PASS } from '#core/protocol/interceptor.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import { findTopicName } from '#core/protocol/request-resources.ts';
import type { RequestData, ResponseData } from '#core/protocol/schema/api.ts';
import { POINT_APIS } from '../plan.ts';
import type { Instance } from './instance.ts';

/** The errors after which a producer cannot continue its transaction. */
const FENCING_ERRORS: readonly ErrorName[] = [
  'PRODUCER_FENCED',
  'INVALID_PRODUCER_EPOCH',
  'INVALID_PRODUCER_ID_MAPPING',
  'INVALID_TXN_STATE',
];
/** The default of `group.consumer.session.timeout.ms`. */
const CONSUMER_SESSION_TIMEOUT_MS = 45_000;
/** Slows down an instance that retries in a busy loop, whose requests would evict the fault from the history. */
const LOOP_THROTTLE = { afterRetries: 10, delayMs: 250 };

/** The requests of one instance, as far as they steer its trial. */
export class Activity {
  hasConnected = false;
  /** The monotonic time of its first Fetch request for the input. */
  readyMs: number | undefined;
  /** True if an open transaction has made it wait for its offsets. */
  isBlocked = false;
  /** 0 outside a group. */
  sessionTimeoutMs = 0;
  /** True if it has sent offsets to a transaction without a group generation (before KIP-447). */
  omitsGeneration = false;
  /** Set from a fencing error until its producer works again. `retries` counts further errors and deliveries of input. */
  fenced:
    | { readonly seq: number; readonly error: ErrorName; retries: number; lastFetchMs: number }
    | undefined;
}

/**
 * Attributes requests to instances and follows them live. Only one instance runs at a time, so a connection or a transaction belongs
 * to the one that was running when it began. That needs no proxy and works with a fixed port.
 */
export class Traffic {
  /** The step of the input that is being processed. */
  step = 1;
  /** The first two requests of each kind in each step. */
  readonly points: FaultPoint[] = [];
  /** The input partitions that the application has requested, and the offset up to which it has received each. */
  readonly positions = new Map<number, number>();
  readonly transactionOwners = new Map<string, Instance | undefined>();
  /** The application's open connections. */
  readonly connections = new Set<number>();
  readonly #owners = new Map<number, Instance | undefined>();
  readonly #activities = new Map<string | null, Activity>();
  readonly #lab: Lab;
  readonly #inputTopic: string;
  readonly #getCurrent: () => Instance | undefined;

  constructor(lab: Lab, inputTopic: string, getCurrent: () => Instance | undefined) {
    this.#lab = lab;
    this.#inputTopic = inputTopic;
    this.#getCurrent = getCurrent;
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
      const retries = this.#activities.get(clientId)?.fenced?.retries ?? 0;
      return retries > LOOP_THROTTLE.afterRetries ? { kind: 'delay', delayMs: LOOP_THROTTLE.delayMs } : PASS;
    });
    lab.scope.add(lab.bus.subscribe((event) => this.#onEvent(event)));
  }

  getActivity({ clientId }: Instance): Activity {
    const activity = this.#activities.get(clientId) ?? new Activity();
    this.#activities.set(clientId, activity);
    return activity;
  }

  #onArrival({ api, clientId, request }: Exchange): void {
    const activity = this.#activities.get(clientId);
    if (activity === undefined) return;
    if (api.name === 'JoinGroup') activity.sessionTimeoutMs = Number(request['sessionTimeoutMs']);
    if (api.name === 'ConsumerGroupHeartbeat') activity.sessionTimeoutMs = CONSUMER_SESSION_TIMEOUT_MS;
    if (api.name === 'TxnOffsetCommit' && request['generationId'] === -1) activity.omitsGeneration = true;
    if (api !== Fetch) return;
    const nowMs = this.#lab.clock.monotonicMs();
    if (activity.fenced) activity.fenced.lastFetchMs = nowMs;
    for (const topic of (request as RequestData<typeof Fetch>).topics) {
      if (findTopicName(topic, createTopicResolver(this.#lab.cluster)) !== this.#inputTopic) continue;
      activity.readyMs ??= nowMs;
      for (const { partition, fetchOffset } of topic.partitions) this.#advance(partition, fetchOffset);
    }
  }

  #onCompleted({ api, clientId, response }: CompletedExchange): void {
    const activity = this.#activities.get(clientId);
    if (activity === undefined || api !== OffsetFetch || response === null) return;
    const { topics = [], groups = [] } = response as Partial<ResponseData<typeof OffsetFetch>>;
    activity.isBlocked = [...topics, ...groups.flatMap((group) => group.topics ?? [])].some(
      ({ partitions }) =>
        partitions.some((partition) => partition.errorCode === errorCode('UNSTABLE_OFFSET_COMMIT')),
    );
  }

  #onEvent(event: AnyEvent): void {
    const { type, data } = event;
    if (type === 'connection.opened') this.#owners.set(data.connection, this.#getCurrent());
    else if (type === 'connection.closed') this.connections.delete(data.connection);
    else if (type === 'frame.exchanged') this.#onExchanged(event);
    else if (
      type === 'txn.stateChanged' &&
      data.to === 'Ongoing' &&
      data.from !== 'Ongoing' &&
      data.cause !== 'loaded'
    )
      this.transactionOwners.set(data.transactionalId, this.#getCurrent());
  }

  #onExchanged({ seq, data }: LabEvent<'frame.exchanged'>): void {
    const activity = this.#activities.get(data.clientId);
    if (activity === undefined) return;
    const { api } = data;
    const error = errorName(findErrorCode(data));
    const delivered = data.fetched?.ranges.filter(({ topic }) => topic === this.#inputTopic) ?? [];
    for (const { partition, toOffset } of delivered) this.#advance(partition, toOffset);
    const isFencing = FENCING_ERRORS.includes(error);
    if (activity.fenced && (isFencing || delivered.length > 0)) activity.fenced.retries++;
    if (isFencing) activity.fenced ??= { seq, error, retries: 0, lastFetchMs: 0 };
    if (error !== 'NONE') return;
    if (['Produce', 'InitProducerId', 'EndTxn'].includes(api)) activity.fenced = undefined;
    if (api === 'Produce') {
      for (const topic of new Set(data.partitions.map((name) => parsePartitionName(name)?.topic)))
        if (topic !== this.#inputTopic) this.#addPoint(api, topic);
    } else if (api === 'Fetch' ? delivered.length > 0 : POINT_APIS.includes(api)) this.#addPoint(api);
  }

  #advance(partition: number, offset: number): void {
    this.positions.set(partition, Math.max(offset, this.positions.get(partition) ?? 0));
  }

  #addPoint(api: string, topic?: string): void {
    // A periodic request, such as an automatic commit, may first appear in the last step. A trial waits for it in step 2.
    const step = Math.min(this.step, 2);
    const nth =
      1 + this.points.filter((each) => each.step === step && each.api === api && each.topic === topic).length;
    if (nth <= (this.step === 2 ? 2 : 1)) this.points.push({ api, ...(topic && { topic }), step, nth });
  }
}
