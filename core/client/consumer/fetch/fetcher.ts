import type { Clock } from '#core/base/clock.ts';
import type { ConsumerConfig } from '#core/config/client/consumer-config.ts';
import { errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { Fetch, READ_COMMITTED, READ_UNCOMMITTED } from '#core/protocol/messages/01-fetch.ts';
import type { EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { groupByTopic } from '../../group-by-topic.ts';
import type { Backoff } from '../../network/backoff.ts';
import type { Node } from '../../network/cluster.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { NetworkClient } from '../../network/network-client.ts';
import type { SubscriptionState, TopicPartitionState } from '../subscription-state.ts';
import { isFetchable } from '../subscription-state.ts';
import { CompletedFetch } from './completed-fetch.ts';
import type { FetchPartition, FetchPlan } from './fetch-session-handler.ts';
import { FetchSessionHandler } from './fetch-session-handler.ts';

/** Last Fetch version that identifies topics by name. */
const LAST_VERSION_WITH_TOPIC_NAMES = 12;

/** The fetch state for one leader. */
interface NodeFetchState {
  readonly node: Node;
  readonly session: FetchSessionHandler;
  isPending: boolean;
  failures: number;
  /** Monotonic time at which the retry backoff ends. */
  retryAtMs: number;
}

export interface FetcherDeps {
  readonly client: NetworkClient;
  readonly metadata: Metadata;
  readonly subscription: SubscriptionState;
  readonly backoff: Backoff;
  /** Called when a fetch request completes or fails. */
  readonly onProgress: () => void;
}

/**
 * Prefetches partitions that have no buffered data, with at most one request in flight per leader. Responses are
 * buffered undecoded; `poll()` decodes and filters them.
 * @see Kafka's `Fetcher`, `AbstractFetch`
 */
export class Fetcher {
  readonly #clock: Clock;
  readonly #deps: FetcherDeps;
  readonly #config: ConsumerConfig;
  readonly #nodeStates = new Map<number, NodeFetchState>();
  #buffered: CompletedFetch[] = [];
  #isClosed = false;

  constructor(clock: Clock, deps: FetcherDeps, config: ConsumerConfig) {
    this.#clock = clock;
    this.#deps = deps;
    this.#config = config;
  }

  /** Completed fetches that are not fully consumed, in arrival order. */
  get buffered(): readonly CompletedFetch[] {
    return this.#buffered;
  }

  /** Removes a consumed or stale fetch from the buffer. */
  discard(fetch: CompletedFetch): void {
    fetch.drain();
    this.#buffered = this.#buffered.filter((other) => other !== fetch);
  }

  /**
   * Sends a fetch to each leader that has none in flight. Returns the shortest remaining backoff in ms, or Infinity.
   */
  sendFetches(): number {
    const { byNode, backoffMs } = this.#groupFetchableByLeader();
    let nextMs = backoffMs;
    for (const [node, partitions] of byNode) {
      const nodeState = this.#getNodeState(node);
      if (nodeState.isPending) continue;
      const delayMs = Math.max(
        nodeState.retryAtMs - this.#clock.monotonicMs(),
        this.#deps.client.connectionDelayMs(node),
      );
      if (delayMs > 0) nextMs = Math.min(nextMs, delayMs);
      else this.#send(nodeState, partitions);
    }
    return nextMs;
  }

  /**
   * Groups the fetchable partitions by leader. `backoffMs` is the shortest remaining backoff among the skipped
   * partitions.
   */
  #groupFetchableByLeader(): {
    readonly byNode: ReadonlyMap<Node, readonly FetchPartition[]>;
    readonly backoffMs: number;
  } {
    const { metadata, subscription } = this.#deps;
    const nowMs = this.#clock.monotonicMs();
    const bufferedKeys = new Set(this.#buffered.map(({ request }) => request.key));
    const byNode = new Map<Node, FetchPartition[]>();
    let backoffMs = Number.POSITIVE_INFINITY;
    for (const state of subscription.partitions) {
      if (state.position === undefined || !isFetchable(state) || bufferedKeys.has(state.key)) continue;
      if (state.fetchNotBeforeMs > nowMs) {
        backoffMs = Math.min(backoffMs, state.fetchNotBeforeMs - nowMs);
        continue;
      }
      const leader = metadata.leaderFor(state.topic, state.partition);
      if (leader === undefined) {
        metadata.requestUpdate();
        continue;
      }
      byNode.getOrInsert(leader, []).push(this.#toFetchPartition(state, state.position));
    }
    return { byNode, backoffMs };
  }

  #toFetchPartition(state: TopicPartitionState, fetchOffset: number): FetchPartition {
    const { metadata } = this.#deps;
    const { topic, partition, key } = state;
    return {
      topic,
      partition,
      key,
      topicId: metadata.topic(topic)?.topicId ?? ZERO_UUID,
      fetchOffset,
      currentLeaderEpoch: metadata.leaderEpochFor(topic, partition),
      maxBytes: this.#config['max.partition.fetch.bytes'],
    };
  }

  #getNodeState(node: Node): NodeFetchState {
    let nodeState = this.#nodeStates.get(node.id);
    if (nodeState === undefined || nodeState.node.port !== node.port || nodeState.node.host !== node.host) {
      nodeState = { node, session: new FetchSessionHandler(), isPending: false, failures: 0, retryAtMs: 0 };
      this.#nodeStates.set(node.id, nodeState);
    }
    return nodeState;
  }

  #send(nodeState: NodeFetchState, partitions: readonly FetchPartition[]): void {
    nodeState.isPending = true;
    const plan = nodeState.session.plan(partitions);
    const assignmentId = this.#deps.subscription.assignmentId;
    void this.#request(nodeState, plan)
      .then((body) => this.#handleFetchSuccess(nodeState, body, assignmentId))
      .catch((error: unknown) => this.#handleFetchFailure(nodeState, error))
      .finally(() => {
        nodeState.isPending = false;
        this.#deps.onProgress();
      });
  }

  async #request(nodeState: NodeFetchState, plan: FetchPlan): Promise<ResponseData<typeof Fetch>> {
    const { body } = await this.#deps.client.request(nodeState.node, {
      api: Fetch,
      versions: plan.canUseTopicIds ? undefined : { max: LAST_VERSION_WITH_TOPIC_NAMES },
      body: this.#buildRequest(plan, this.#config['fetch.max.wait.ms']),
    });
    return body;
  }

  #buildRequest(plan: FetchPlan, maxWaitMs: number): EncodableRequest<typeof Fetch> {
    return {
      maxWaitMs,
      minBytes: this.#config['fetch.min.bytes'],
      maxBytes: this.#config['fetch.max.bytes'],
      isolationLevel:
        this.#config['isolation.level'] === 'read_committed' ? READ_COMMITTED : READ_UNCOMMITTED,
      sessionId: plan.sessionId,
      sessionEpoch: plan.sessionEpoch,
      topics: groupByTopic(plan.toSend).map(({ topic, items }) => ({
        topic,
        topicId: items[0]?.topicId,
        partitions: items.map((item) => ({
          partition: item.partition,
          currentLeaderEpoch: item.currentLeaderEpoch,
          fetchOffset: item.fetchOffset,
          partitionMaxBytes: item.maxBytes,
        })),
      })),
      forgottenTopicsData: groupByTopic(plan.toForget).map(({ topic, items }) => ({
        topic,
        topicId: items[0]?.topicId,
        partitions: items.map(({ partition }) => partition),
      })),
      rackId: this.#config['client.rack'],
    };
  }

  #handleFetchSuccess(
    nodeState: NodeFetchState,
    body: ResponseData<typeof Fetch>,
    assignmentId: number,
  ): void {
    const error = errorName(body.errorCode);
    if (error !== 'NONE') throw new KafkaError(error);
    const { subscription, metadata } = this.#deps;
    nodeState.session.handleResponse(body.sessionId);
    nodeState.failures = 0;
    for (const { nodeId, host, port } of body.nodeEndpoints) metadata.updateNode({ id: nodeId, host, port });
    for (const { topic, topicId, partitions } of body.responses) {
      const name = topic === '' ? nodeState.session.topicName(topicId) : topic;
      if (name === undefined) continue;
      for (const partitionResponse of partitions) {
        const request = nodeState.session.partition(`${name}-${partitionResponse.partitionIndex}`);
        if (request === undefined) continue;
        this.#buffered.push(
          new CompletedFetch(request, partitionResponse, {
            isReadCommitted: this.#config['isolation.level'] === 'read_committed',
            checkCrcs: this.#config['check.crcs'],
          }),
        );
      }
    }
    if (assignmentId !== subscription.assignmentId) this.dropUnassigned();
  }

  #handleFetchFailure(nodeState: NodeFetchState, error: unknown): void {
    if (!(error instanceof KafkaError)) throw error;
    nodeState.session.handleError(error.error);
    // Retry fetch session errors immediately. Other errors may persist, so back off.
    const isSessionError = error.error.includes('FETCH_SESSION');
    if (!isSessionError)
      nodeState.retryAtMs = this.#clock.monotonicMs() + this.#deps.backoff.delayMs(nodeState.failures++);
    if (!this.#isClosed) this.#deps.metadata.requestUpdate();
  }

  /** Discards buffered data for partitions that are no longer assigned. */
  dropUnassigned(): void {
    const { subscription } = this.#deps;
    this.#buffered = this.#buffered.filter(({ request }) => subscription.find(request) !== undefined);
  }

  /** Closes the fetch sessions on connected brokers that have no fetch in flight. */
  async close(timeoutMs: number): Promise<void> {
    this.#isClosed = true;
    this.#buffered = [];
    const { client } = this.#deps;
    const closeRequests: Promise<unknown>[] = [];
    for (const { node, session, isPending } of this.#nodeStates.values()) {
      const plan = session.close();
      if (plan === undefined || isPending || !client.isReady(node)) continue;
      const versions = plan.canUseTopicIds ? undefined : { max: LAST_VERSION_WITH_TOPIC_NAMES };
      const request = { api: Fetch, versions, body: this.#buildRequest(plan, 0), timeoutMs };
      // Best effort: the broker eventually evicts unused sessions.
      closeRequests.push(client.send(node, request).catch(() => undefined));
    }
    await Promise.all(closeRequests);
  }
}
