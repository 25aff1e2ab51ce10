import type { Cancel } from '#core/base/clock.ts';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { AdminDriver } from '#core/client/admin/admin-driver.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { checkConnection } from '#core/client/check-connection.ts';
import type { ClientPlatform } from '#core/client/client-platform.ts';
import { ConnectionError } from '#core/client/connection-error.ts';
import { connectionMessage } from '#core/client/connection-messages.ts';
import { formatAddress } from '#core/client/network/cluster.ts';
import type { ConnectionSettings } from '#core/client/security/connection-settings.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { LabError, labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import type { LogFetcher } from '#core/snapshot/fetch/log-fetcher.ts';
import { ADMIN_CLIENT_ID } from '../../clients/lab-clients.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { describeFailure } from '../../cluster/describe-failure.ts';
import { INITIAL_STATE, type RemoteState } from './cluster-state.ts';
import { createLogFetcher } from './fetch-batches.ts';
import { pollCluster } from './poll-cluster.ts';
import { createRemoteAdmin } from './remote-admin.ts';
import { describeOutage, isOutage } from './remote-errors.ts';
import { createRemoteLogs } from './remote-logs.ts';
import { createRemoteMetadata } from './remote-metadata.ts';

/** The pause between polls. Above its minimum it is a multiple of the usual poll duration, so large clusters are polled less. */
const POLL_PAUSE = { readOnlyMs: 5_000, writableMs: 1_000, maxMs: 60_000, durationFactor: 10 };
/** A poll is reported as overdue this long after twice the usual duration. */
const POLL_GRACE_MS = 5_000;
const REQUEST_TIMEOUT_MS = 10_000;
/** Long enough for the controller to replace a killed leader, which takes `broker.session.timeout.ms` (9 s). */
const RETRY_TIMEOUT_MS = 25_000;

interface RemoteClusterOptions {
  readonly platform: ClientPlatform;
  /** Receives `cluster.refreshed`, `topic.created` and `topic.deleted`. Without a bus, the state changes only on `refresh`. */
  readonly bus?: EventBus | undefined;
  readonly settings: ConnectionSettings;
  /** Cancels connecting. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * A cluster that is reached only through the Kafka protocol. It has no optional capabilities.
 *
 * Its metadata comes from polls, and `connect` returns only after the first poll has loaded it. Callers
 * request a poll with `refresh`. If the cluster has an event bus, each poll also schedules the next one,
 * until `close`. Polls never overlap, and only a poll replaces the stored state. While some brokers are
 * unavailable or a poll is overdue, `failure` gives the reason. If no broker returns metadata, `isDown` is
 * true as well. In both cases the parts that could not be read keep their last known values, so an outage
 * does not look like the deletion of a topic or a transaction.
 *
 * The cluster starts read-only, and `RemoteConnection` changes that through `setWritable`. Every client that
 * uses `clientPlatform` checks the setting before it sends a request. Disabling writing also fails the
 * pending admin requests, so that their retries cannot take effect when writing is enabled again.
 */
export class RemoteCluster implements Cluster {
  readonly bootstrap: string;
  readonly port: number;
  readonly clientPlatform: ClientPlatform;
  readonly metadata: Cluster['metadata'];
  readonly admin: Cluster['admin'];
  readonly logs: Cluster['logs'];
  readonly fetcher: LogFetcher;
  readonly #bus: EventBus | undefined;
  /**
   * The driver for polls. It does not retry, because the next poll does, and has its own connections, so large fetches cannot
   * delay it.
   */
  readonly #poller: AdminDriver;
  readonly #reader: AdminDriver;
  readonly #onlineReader: AdminDriver;
  readonly #createAdminClient: () => KafkaAdmin;
  #adminClient: KafkaAdmin;
  readonly #closing = new AbortController();
  #state = INITIAL_STATE;
  #failure: LabFailure | null = null;
  /** Set while no broker returns metadata: the latest error, and the monotonic time of the first. */
  #outage: { readonly error: KafkaError; readonly sinceMs: number } | undefined;
  /** The serialised state and failure of the last `cluster.refreshed` event. */
  #published = '';
  #isWritable = false;
  #lastPoll: Promise<void> = Promise.resolve();
  #isPollQueued = false;
  /** The durations of the last two successful polls. */
  #pollDurationsMs: readonly number[] = [];
  #cancelTimer: Cancel = () => undefined;

  /**
   * Connects and loads the cluster's state.
   * @throws {LabError} If no broker can be reached, authentication fails, or `signal` is aborted.
   */
  static async connect(options: RemoteClusterOptions): Promise<RemoteCluster> {
    const { platform, signal } = options;
    let cluster: RemoteCluster | undefined;
    try {
      cluster = new RemoteCluster(options);
      await checkConnection(cluster.clientPlatform, cluster.bootstrap, signal);
      await new Task({ clock: platform.clock, signal }).race(cluster.refresh());
      if (cluster.#state === INITIAL_STATE && cluster.failure) throw new LabError(cluster.failure);
      return cluster;
    } catch (error) {
      await cluster?.close();
      throw error instanceof TaskCancelledError
        ? labError('CANCELLED', labMessage('lab.cancelled'))
        : new LabError(describeFailure(error));
    }
  }

  private constructor({
    platform: { clock, network, random },
    bus,
    settings: { bootstrap, ...security },
  }: RemoteClusterOptions) {
    this.bootstrap = bootstrap;
    this.port = Number(/:(\d+)\s*(?:,|$)/.exec(bootstrap)?.[1]);
    this.clientPlatform = { clock, network, random, security, isReadOnly: () => !this.#isWritable };
    this.#bus = bus;
    const createOptions = (retryTimeoutMs: number) => ({
      platform: this.clientPlatform,
      // A client may send its first request after the bootstrap broker has failed.
      getKnownBrokers: () => this.#state.brokers,
      config: {
        'bootstrap.servers': bootstrap,
        'client.id': ADMIN_CLIENT_ID,
        'request.timeout.ms': String(REQUEST_TIMEOUT_MS),
        'default.api.timeout.ms': String(retryTimeoutMs),
      },
    });
    this.#poller = new AdminDriver(createOptions(0));
    this.#reader = new AdminDriver(createOptions(RETRY_TIMEOUT_MS));
    const findOfflineError = (partition: TopicPartition) =>
      this.#outage?.error ?? this.#state.offline.get(partitionName(partition));
    this.#onlineReader = new AdminDriver({
      ...createOptions(RETRY_TIMEOUT_MS),
      shouldStopRetrying: (partitions) =>
        partitions.length > 0 && partitions.every((each) => findOfflineError(each) !== undefined),
    });
    this.#createAdminClient = () => new KafkaAdmin(createOptions(RETRY_TIMEOUT_MS));
    this.#adminClient = this.#createAdminClient();
    const getState = (): RemoteState => this.#state;
    this.metadata = createRemoteMetadata(this.#poller, getState);
    this.fetcher = createLogFetcher(this.#reader);
    this.admin = createRemoteAdmin(() => this.#adminClient, this);
    this.logs = {
      ...createRemoteLogs({
        reader: this.#reader,
        onlineReader: this.#onlineReader,
        getState,
        findOfflineError,
        getLongOutage: () => this.#getLongOutage(),
      }),
      path: bootstrap,
      signal: this.#closing.signal,
    };
  }

  /** The reason why some or all of the state is out of date, or null. */
  get failure(): LabFailure | null {
    return this.#failure;
  }

  /** Whether no broker responded to the last poll. */
  get isDown(): boolean {
    return this.#outage !== undefined;
  }

  get brokerAddresses(): readonly string[] {
    return this.#state.brokers.map(formatAddress);
  }

  /** Allows or forbids requests that change the cluster, for all clients on `clientPlatform`. */
  setWritable(isWritable: boolean): void {
    if (this.#isWritable && !isWritable) {
      // Fails the pending changes, whose retries would otherwise take effect once writing is enabled again.
      void this.#adminClient.close();
      this.#adminClient = this.#createAdminClient();
    }
    this.#isWritable = isWritable;
  }

  /** Resolves after a poll that starts after this call. It never rejects; see `failure`. */
  refresh(): Promise<void> {
    if (this.#isPollQueued) return this.#lastPoll;
    this.#isPollQueued = true;
    this.#lastPoll = this.#lastPoll.then(() => {
      this.#isPollQueued = false;
      return this.#poll();
    });
    return this.#lastPoll;
  }

  async close(): Promise<void> {
    this.#closing.abort();
    this.#cancelTimer();
    this.#poller.close();
    this.#reader.close();
    this.#onlineReader.close();
    await this.#adminClient.close();
  }

  /** The shorter of the recent durations, so that one stall is not mistaken for a large cluster. */
  get #usualPollMs(): number {
    return this.#pollDurationsMs.length === 0 ? 0 : Math.min(...this.#pollDurationsMs);
  }

  #getLongOutage(): KafkaError | undefined {
    const nowMs = this.clientPlatform.clock.monotonicMs();
    return this.#outage && nowMs - this.#outage.sinceMs >= RETRY_TIMEOUT_MS ? this.#outage.error : undefined;
  }

  async #poll(): Promise<void> {
    const { clock } = this.clientPlatform;
    const startedMs = clock.monotonicMs();
    const previous = this.#state;
    this.#cancelTimer();
    // If no broker responds, the poll fails only after a request timeout for each one.
    this.#cancelTimer = clock.schedule(2 * this.#usualPollMs + POLL_GRACE_MS, () =>
      this.#reportOverduePoll(),
    );
    try {
      const { state, errors } = await pollCluster(this.#poller, previous);
      const outage = errors.find(isOutage);
      this.#state = state;
      // The old leader may follow the new topic of that name, and a follower responds to DescribeProducers without an error.
      for (const topic of listDeletedTopics(previous, state))
        for (const reader of [this.#reader, this.#onlineReader]) reader.forgetTopic(topic);
      this.#outage = undefined;
      this.#failure = outage === undefined ? null : describeOutage(outage, [...state.offline.keys()]);
    } catch (thrown) {
      // Each poll tries the brokers in a different order, so the error of the last one would change on every poll.
      const error =
        thrown instanceof KafkaError && thrown.retriable && previous !== INITIAL_STATE
          ? new ConnectionError(
              'network',
              connectionMessage('connection.clusterUnreachable', { bootstrap: this.bootstrap }),
            )
          : thrown;
      this.#failure = describeFailure(error);
      if (error instanceof KafkaError) this.#outage = { error, sinceMs: this.#outage?.sinceMs ?? startedMs };
    }
    this.#cancelTimer();
    if (this.#bus === undefined || this.#closing.signal.aborted) return;
    if (this.#failure === null)
      this.#pollDurationsMs = [...this.#pollDurationsMs.slice(-1), clock.monotonicMs() - startedMs];
    const { readOnlyMs, writableMs, maxMs, durationFactor } = POLL_PAUSE;
    // Do not scale the pause after a failed poll: its duration reflects timeouts, not the cluster's size.
    const scaledMs = this.#failure ? 0 : Math.min(maxMs, durationFactor * this.#usualPollMs);
    this.#cancelTimer = clock.schedule(
      Math.max(this.#isWritable ? writableMs : readOnlyMs, scaledMs),
      () => void this.refresh(),
    );
    this.#publishChanges(this.#bus, previous);
  }

  #reportOverduePoll(): void {
    if (this.#bus === undefined || this.#failure !== null || this.#state === INITIAL_STATE) return;
    const message = connectionMessage('connection.refreshOverdue', { bootstrap: this.bootstrap });
    this.#failure = describeFailure(new ConnectionError('network', message));
    this.#publishChanges(this.#bus, this.#state);
  }

  #publishChanges(bus: EventBus, previous: RemoteState): void {
    const { topics, partitions, offline, transactions, groups } = this.#state;
    const serialised = JSON.stringify([
      this.#failure,
      [...topics.keys()].sort(),
      [...partitions.values()],
      [...offline.keys()].sort(),
      [...transactions.byId.values()],
      [...groups.byId.values()],
    ]);
    const isChanged = serialised !== this.#published;
    this.#published = serialised;
    if (previous === INITIAL_STATE) return;
    for (const topic of listDeletedTopics(previous, this.#state)) bus.publish('topic.deleted', { topic });
    for (const [topic, { topicId, partitions: created }] of topics)
      if (previous.topics.get(topic)?.topicId !== topicId)
        bus.publish('topic.created', { topic, topicId, partitions: created.length });
    if (isChanged) bus.publish('cluster.refreshed', {});
  }
}

/** Returns the names of the topics that were deleted between two polls, including those that were created again. */
function listDeletedTopics(previous: RemoteState, { topics }: RemoteState): string[] {
  return [...previous.topics.values()]
    .filter(({ name, topicId }) => topics.get(name)?.topicId !== topicId)
    .map(({ name }) => name);
}
