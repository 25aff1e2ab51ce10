import type { Cancel } from '#core/base/clock.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { ClientError } from '../client-error.ts';
import type { ClientObserver } from '../client-observer.ts';
import type { ClientPlatform } from '../client-platform.ts';
import { groupByTopic } from '../group-by-topic.ts';
import type { Node } from '../network/cluster.ts';
import type { Metadata } from '../network/metadata.ts';
import type { NetworkClient } from '../network/network-client.ts';
import { Signal } from '../signal.ts';
import {
  type BatchCompleter,
  type BatchResponse,
  createLocalResponse,
  toBatchResponse,
} from './batching/batch-completer.ts';
import type { BatchDrainer } from './batching/batch-drainer.ts';
import { toBatchId } from './batching/batch-factory.ts';
import type { ProducerBatch } from './batching/producer-batch.ts';
import type { RecordAccumulator } from './batching/record-accumulator.ts';
import type { BatchResultHandler } from './transactions/batch-result-handler.ts';
import type { TransactionManager } from './transactions/transaction-manager.ts';
import type { TransactionalSender } from './transactions/transactional-sender.ts';

export interface SenderOptions {
  readonly acks: number;
  readonly requestTimeoutMs: number;
  /**
   * Whether to mute a partition while it has a batch in flight. Set when `max.in.flight.requests.per.connection` is 1.
   */
  readonly guaranteesOrder: boolean;
}

export interface SenderDeps {
  readonly client: NetworkClient;
  readonly metadata: Metadata;
  readonly accumulator: RecordAccumulator;
  readonly drainer: BatchDrainer;
  readonly completer: BatchCompleter;
  readonly observer: ClientObserver;
  /** Present only if idempotence is enabled. */
  readonly transactions:
    | {
        readonly manager: TransactionManager;
        readonly resultHandler: BatchResultHandler;
        readonly sender: TransactionalSender;
      }
    | undefined;
}

/**
 * Sends batches and transactional requests to brokers and handles the responses.
 *
 * The sender is event-driven: an append, response, connection change, metadata update or timer triggers one iteration.
 * As in Java, no batch is sent while a transactional request is in flight.
 * @see Kafka's `Sender`
 */
export class Sender {
  readonly #platform: ClientPlatform;
  readonly #deps: SenderDeps;
  readonly #options: SenderOptions;
  readonly #inFlight = new Set<ProducerBatch>();
  #cancelTimer: Cancel = () => undefined;
  readonly #iterated = new Signal();
  #isScheduled = false;
  #isStopped = false;

  constructor(platform: ClientPlatform, deps: SenderDeps, options: SenderOptions) {
    this.#platform = platform;
    this.#deps = deps;
    this.#options = options;
  }

  /** True if any batch is awaiting a response. */
  get hasInFlight(): boolean {
    return this.#inFlight.size > 0;
  }

  /** Schedules one sender iteration in a microtask. */
  wakeup(): void {
    if (this.#isScheduled || this.#isStopped) return;
    this.#isScheduled = true;
    queueMicrotask(() => {
      this.#isScheduled = false;
      if (this.#isStopped) return;
      this.#runOnce();
      this.#iterated.notify();
    });
  }

  /** Resolves to true once `condition` holds after an iteration, or false at the monotonic time `deadlineMs`. */
  waitUntil(condition: () => boolean, deadlineMs: number): Promise<boolean> {
    if (condition()) return Promise.resolve(true);
    const { clock } = this.#platform;
    return this.#iterated.wait(clock, deadlineMs - clock.monotonicMs(), condition);
  }

  /** Stops the sender permanently. */
  stop(): void {
    this.#isStopped = true;
    this.#cancelTimer();
  }

  #runOnce(): void {
    this.#cancelTimer();
    if (this.#handleAuthenticationFailure() || this.#processTransactions()) return;
    const nextMs = this.#sendBatches();
    if (nextMs !== Number.POSITIVE_INFINITY) {
      this.#cancelTimer = this.#platform.clock.schedule(Math.max(nextMs, 0), () => this.wakeup());
    }
  }

  /** Fails all pending work and returns true if authentication with a broker has failed. */
  #handleAuthenticationFailure(): boolean {
    const { client, transactions } = this.#deps;
    const failure = client.authenticationFailure;
    if (failure === undefined) return false;
    if (transactions?.manager.machine.hasFatalError === false)
      transactions.manager.transitionToFatalError(failure);
    this.#abortBatches(failure);
    return true;
  }

  /**
   * Handles transaction errors, epoch bumps and transactional requests. Returns true if batches must not be sent now.
   */
  #processTransactions(): boolean {
    const { transactions, accumulator } = this.#deps;
    if (transactions === undefined) return false;
    const { manager, resultHandler, sender } = transactions;
    const { machine } = manager;
    resultHandler.resolveSequences();
    if (machine.hasFatalError) {
      if (machine.error !== undefined) this.#abortBatches(machine.error);
      return true;
    }
    if (machine.hasAbortableError && isUnauthorized(machine.error)) {
      this.#abortBatches(machine.error);
      manager.transitionToUninitialized(machine.error);
      return true;
    }
    resultHandler.bumpIdempotentEpoch();
    try {
      manager.requestProducerIdIfNeeded();
    } catch (error) {
      // After an abortable error, this is an invalid transition. The next iteration fails the batches with it.
      if (!machine.hasFatalError) throw error;
      this.wakeup();
      return true;
    }
    return sender.maybeSendRequest(accumulator);
  }

  #abortBatches(reason: Error): void {
    this.#deps.accumulator.abort('all', reason);
    this.#inFlight.clear();
  }

  /** Sends all ready batches and expires old ones. Returns the delay until the next check, in ms. */
  #sendBatches(): number {
    const { client, drainer, metadata } = this.#deps;
    for (;;) {
      const nowMs = this.#platform.clock.monotonicMs();
      const ready = drainer.ready(nowMs);
      if (ready.hasUnknownLeader) metadata.requestUpdate();
      let nextMs = ready.nextCheckDelayMs;
      let hasSent = false;
      for (const node of ready.nodes) {
        const canSend = client.ready(node);
        drainer.updateNodeLatencyStats(node, canSend, nowMs);
        if (!canSend) {
          nextMs = Math.min(nextMs, this.#handleUnreadyNode(node));
          continue;
        }
        const batches = drainer.drain(node, nowMs);
        if (batches.length === 0) continue;
        hasSent = true;
        this.#send(node, batches);
      }
      this.#expire(nowMs);
      if (!hasSent) return Math.min(nextMs, this.#nextExpiryDelayMs(nowMs));
    }
  }

  /** Returns the time until a node can be reconnected, in ms; infinite if it is connecting or busy. */
  #handleUnreadyNode(node: Node): number {
    const delayMs = this.#deps.client.connectionDelayMs(node);
    if (delayMs === 0) return Number.POSITIVE_INFINITY;
    // An unreachable leader cannot return NOT_LEADER_OR_FOLLOWER, so refresh the metadata to find the new leader.
    this.#deps.metadata.requestUpdate();
    return delayMs;
  }

  #expire(nowMs: number): void {
    const { accumulator, transactions } = this.#deps;
    const { deliveryTimeoutMs } = accumulator.options;
    const expired = [...accumulator.takeExpired(nowMs)];
    for (const batch of this.#inFlight) {
      if (batch.hasReachedDeliveryTimeout(deliveryTimeoutMs, nowMs)) expired.push(batch);
    }
    for (const batch of expired) {
      this.#inFlight.delete(batch);
      const ageMs = Math.round(nowMs - batch.createdMs);
      const message =
        `Expiring ${batch.recordCount} record(s) for ${batch.key}:${ageMs} ms has passed since batch creation. ` +
        'The request has not been sent, or no server response has been received yet.';
      this.#deps.completer.fail(batch, createLocalResponse('REQUEST_TIMED_OUT', message), false);
      if (batch.isInRetry && batch.hasSequence) transactions?.manager.sequences.markUnresolved(batch);
    }
  }

  #nextExpiryDelayMs(nowMs: number): number {
    const { accumulator } = this.#deps;
    const { deliveryTimeoutMs } = accumulator.options;
    let oldestMs = Number.POSITIVE_INFINITY;
    for (const batch of this.#inFlight) oldestMs = Math.min(oldestMs, batch.createdMs);
    for (const { partitions } of accumulator.topics.values()) {
      for (const { first } of partitions.values()) {
        if (first !== undefined) oldestMs = Math.min(oldestMs, first.createdMs);
      }
    }
    return oldestMs + deliveryTimeoutMs - nowMs;
  }

  #send(node: Node, batches: readonly ProducerBatch[]): void {
    for (const batch of batches) {
      this.#inFlight.add(batch);
      if (this.#options.guaranteesOrder) this.#deps.accumulator.mute(batch.key);
    }
    void this.#sendProduceRequest(node, batches).then(() => this.wakeup());
  }

  async #sendProduceRequest(node: Node, batches: readonly ProducerBatch[]): Promise<void> {
    const { client, metadata, transactions } = this.#deps;
    const { acks, requestTimeoutMs } = this.#options;
    const topicData = groupByTopic(batches).map(({ topic, items }) => ({
      name: topic,
      topicId: metadata.topic(topic)?.topicId,
      partitionData: items.map((batch) => ({ index: batch.partition, records: batch.bytes })),
    }));
    const topicNames = new Map(topicData.map(({ name, topicId }) => [topicId ?? '', name]));
    const manager = transactions?.manager;
    const isTransactional = manager?.isTransactional === true;
    try {
      const { body } = await client.send(node, {
        api: Produce,
        versions: { max: maxProduceVersion(topicData, isTransactional && !manager.isV2) },
        body: {
          transactionalId: isTransactional ? manager.transactionalId : null,
          acks,
          timeoutMs: requestTimeoutMs,
          topicData,
        },
        expectsResponse: acks !== 0,
        onSent: (correlationId) => this.#notifySent(batches, node, correlationId),
      });
      if (acks === 0) for (const batch of batches) this.#complete(batch, createLocalResponse('NONE'));
      else this.#handleProduceResponse(batches, body, topicNames);
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error;
      for (const batch of batches) this.#complete(batch, createLocalResponse(error.error, error.message));
    }
  }

  #notifySent(batches: readonly ProducerBatch[], node: Node, correlationId: number): void {
    const { observer } = this.#deps;
    if (observer.onBatchSent === undefined) return;
    for (const batch of batches) {
      observer.onBatchSent({
        ...toBatchId(batch),
        attempt: batch.sendCount,
        correlationId,
        nodeId: node.id,
        recordCount: batch.recordCount,
        sizeBytes: batch.size,
        compressionRatio: batch.compressionRatio,
        producerId: batch.producerId,
        producerEpoch: batch.producerEpoch,
        baseSequence: batch.baseSequence,
        isTransactional: batch.isTransactional,
        crc: batch.crc,
        callbacks: batch.callbacks,
      });
    }
  }

  #handleProduceResponse(
    batches: readonly ProducerBatch[],
    body: ResponseData<typeof Produce>,
    topicNames: ReadonlyMap<string, string>,
  ): void {
    const { metadata } = this.#deps;
    const pending = new Map(batches.map((batch) => [batch.key, batch]));
    for (const { nodeId, host, port } of body.nodeEndpoints) metadata.updateNode({ id: nodeId, host, port });
    for (const { name, topicId, partitionResponses } of body.responses) {
      for (const partition of partitionResponses) {
        const topic = topicNames.get(topicId) ?? name;
        const key = partitionName({ topic, partition: partition.index });
        const batch = pending.get(key);
        pending.delete(key);
        if (batch !== undefined) this.#complete(batch, toBatchResponse(partition));
      }
    }
    // A batch missing from the response may or may not have been written, so treat it as a lost response.
    for (const batch of pending.values()) this.#complete(batch, createLocalResponse('NETWORK_EXCEPTION'));
  }

  #complete(batch: ProducerBatch, response: BatchResponse): void {
    this.#inFlight.delete(batch);
    this.#deps.completer.complete(batch, response);
  }

  /** Fails all incomplete batches and queued transactional requests with KafkaException. */
  forceClose(): void {
    const { accumulator, transactions } = this.#deps;
    transactions?.manager.close();
    accumulator.abort('all', new ClientError('KafkaException', 'Producer is closed forcefully.'));
    this.#inFlight.clear();
  }
}

function isUnauthorized(error: Error | undefined): error is KafkaError {
  return (
    error instanceof KafkaError &&
    (error.error === 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED' ||
      error.error === 'CLUSTER_AUTHORIZATION_FAILED')
  );
}

/**
 * Returns the highest usable Produce version. Version 13 needs all topic IDs. Transaction protocol V1 is capped at 11,
 * because later versions add partitions implicitly (KIP-890).
 */
function maxProduceVersion(
  topics: readonly { readonly topicId: string | undefined }[],
  isTransactionV1: boolean,
): number {
  if (isTransactionV1) return 11;
  return topics.every(({ topicId }) => topicId !== undefined && topicId !== ZERO_UUID) ? 13 : 12;
}
