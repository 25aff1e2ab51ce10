import type { BatchCloseReason } from '#core/events/batching.ts';
import type { Node } from '../../network/cluster.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { TransactionManager } from '../transactions/transaction-manager.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type { RecordAccumulator, TopicQueues } from './record-accumulator.ts';

/** The nodes with sendable batches, and the delay until the next check. */
export interface ReadyCheckResult {
  readonly nodes: readonly Node[];
  /** Infinity if no batch is lingering or backing off. */
  readonly nextCheckDelayMs: number;
  readonly hasUnknownLeader: boolean;
}

export interface BatchDrainerOptions {
  readonly isAdaptive: boolean;
  /** `partitioner.availability.timeout.ms`. 0 disables the check. */
  readonly availabilityTimeoutMs: number;
  readonly maxRequestSize: number;
  /** Called when a batch has been compressed in the thread pool. */
  readonly onSealed: () => void;
}

/** When a node could last accept a request (`drainMs`), and when it last had a batch ready to send (`readyMs`). */
interface NodeLatencyStats {
  drainMs: number;
  readyMs: number;
}

/**
 * Finds the nodes with sendable batches and drains those batches from the accumulator.
 *
 * A partition is ready when its first batch is full or `linger.ms` has elapsed, or during a flush, close, transaction
 * end or memory shortage. A drain takes at most one batch per partition. With idempotence it also assigns sequence
 * numbers and sends retries one at a time, before new batches.
 * @see Kafka's `RecordAccumulator.ready`, `RecordAccumulator.drain`
 */
export class BatchDrainer {
  readonly #accumulator: RecordAccumulator;
  readonly #metadata: Metadata;
  readonly #manager: TransactionManager | undefined;
  readonly #options: BatchDrainerOptions;
  readonly #startIndexes = new Map<number, number>();
  readonly #latencies = new Map<number, NodeLatencyStats>();

  constructor(
    accumulator: RecordAccumulator,
    metadata: Metadata,
    manager: TransactionManager | undefined,
    options: BatchDrainerOptions,
  ) {
    this.#accumulator = accumulator;
    this.#metadata = metadata;
    this.#manager = manager;
    this.#options = options;
  }

  ready(nowMs: number): ReadyCheckResult {
    const nodes = new Map<number, Node>();
    let nextCheckDelayMs = Number.POSITIVE_INFINITY;
    let hasUnknownLeader = false;
    const shouldSkipLinger =
      this.#accumulator.skipLingerReason !== undefined || this.#manager?.machine.isCompleting === true;
    for (const [topic, queues] of this.#accumulator.topics) {
      for (const queue of queues.partitions.values()) {
        const { first } = queue;
        if (first === undefined) continue;
        const leader = this.#accumulator.leaderFor(queue);
        if (leader === undefined) {
          hasUnknownLeader = true;
          continue;
        }
        if (this.#accumulator.isMuted(queue.key)) continue;
        const delayMs = this.#remainingDelayMs(queue, first, shouldSkipLinger, nowMs);
        if (delayMs === 0) nodes.set(leader.id, leader);
        else nextCheckDelayMs = Math.min(nextCheckDelayMs, delayMs);
      }
      if (this.#options.isAdaptive) this.#updateLoad(topic, queues);
    }
    return { nodes: [...nodes.values()], nextCheckDelayMs, hasUnknownLeader };
  }

  /** Returns the remaining linger time or retry backoff of a partition's first batch. */
  #remainingDelayMs(
    queue: PartitionQueue,
    first: ProducerBatch,
    shouldSkipLinger: boolean,
    nowMs: number,
  ): number {
    first.observeLeaderEpoch(this.#metadata.leaderEpochFor(queue.topic, queue.partition));
    const backoffMs = first.remainingBackoffMs(nowMs);
    if (backoffMs > 0) return backoffMs;
    if (shouldSkipLinger || queue.length > 1 || first.isFull) return 0;
    return Math.max(0, this.#accumulator.options.lingerMs - first.waitedMs(nowMs));
  }

  /** Records whether a node with ready batches could accept a request. */
  updateNodeLatencyStats(node: Node, canDrain: boolean, nowMs: number): void {
    if (this.#options.availabilityTimeoutMs <= 0) return;
    const latency = this.#latencies.getOrInsertComputed(node.id, () => ({ drainMs: nowMs, readyMs: nowMs }));
    if (canDrain) latency.drainMs = nowMs;
    latency.readyMs = nowMs;
  }

  #isAvailable(leaderId: number): boolean {
    const latency = this.#latencies.get(leaderId);
    if (latency === undefined) return true;
    return latency.readyMs - latency.drainMs <= this.#options.availabilityTimeoutMs;
  }

  /** Updates the adaptive partitioner's queue sizes. Requires a queue for every partition of the topic. */
  #updateLoad(topic: string, { sticky, partitions }: TopicQueues): void {
    const info = this.#metadata.topic(topic);
    if (info === undefined || partitions.size < info.partitions.length) {
      sticky.clearLoad();
      return;
    }
    const queues: { partition: number; size: number }[] = [];
    for (const queue of partitions.values()) {
      const leader = this.#accumulator.leaderFor(queue);
      if (leader === undefined || !this.#isAvailable(leader.id)) continue;
      queues.push({ partition: queue.partition, size: queue.length });
    }
    sticky.updateLoad(queues, queues.length === partitions.size);
  }

  /**
   * Removes and returns the batches for one request to `node`: at most `maxRequestSize` bytes, unless a single batch is
   * larger.
   */
  drain(node: Node, nowMs: number): readonly ProducerBatch[] {
    const queues = this.#findQueuesForLeader(node);
    const drained: ProducerBatch[] = [];
    if (queues.length === 0) return drained;
    // Rotate the starting partition, so that full requests do not starve the last partitions.
    const start = (this.#startIndexes.get(node.id) ?? 0) % queues.length;
    this.#startIndexes.set(node.id, start + 1);
    let size = 0;
    for (let i = 0; i < queues.length; i++) {
      const queue = queues[(start + i) % queues.length] as PartitionQueue;
      const { first } = queue;
      if (first === undefined || this.#mustWait(queue, first, nowMs)) continue;
      this.#accumulator.factory.close(first, this.#getCloseReason(first, nowMs));
      if (!this.#accumulator.factory.seal(first, this.#options.onSealed)) continue;
      if (size + first.size > this.#options.maxRequestSize && drained.length > 0) break;
      queue.shift();
      const manager = this.#manager;
      if (manager !== undefined && !first.hasSequence) {
        manager.sequences.assign(first, manager.producer, manager.isTransactional);
      }
      first.markDrained();
      size += first.size;
      drained.push(first);
    }
    return drained;
  }

  #getCloseReason(first: ProducerBatch, nowMs: number): BatchCloseReason {
    const { skipLingerReason, options } = this.#accumulator;
    if (skipLingerReason !== undefined) return skipLingerReason;
    if (this.#manager?.machine.isCompleting === true) return 'transactionEnd';
    return first.waitedMs(nowMs) >= options.lingerMs ? 'linger' : 'nodeReady';
  }

  #findQueuesForLeader(node: Node): readonly PartitionQueue[] {
    const found: PartitionQueue[] = [];
    for (const { partitions } of this.#accumulator.topics.values()) {
      for (const queue of partitions.values()) {
        if (queue.length > 0 && this.#accumulator.leaderFor(queue)?.id === node.id) found.push(queue);
      }
    }
    return found;
  }

  #mustWait(queue: PartitionQueue, first: ProducerBatch, nowMs: number): boolean {
    if (this.#accumulator.isMuted(queue.key)) return true;
    first.observeLeaderEpoch(this.#metadata.leaderEpochFor(queue.topic, queue.partition));
    if (first.remainingBackoffMs(nowMs) > 0) return true;
    return this.#manager !== undefined && this.#mustWaitForSequence(this.#manager, queue.key, first);
  }

  #mustWaitForSequence(manager: TransactionManager, key: string, first: ProducerBatch): boolean {
    const { sequences, producer } = manager;
    if (!manager.isSendAllowed(key) || !manager.machine.hasProducerId) return true;
    if (!first.hasSequence) {
      // Do not send under a new epoch while batches from the old epoch are in flight.
      if (sequences.hasInFlight(key) && sequences.isStale(key, producer)) return true;
      return sequences.isUnresolved(key);
    }
    const firstInFlight = sequences.firstInFlightSequence(key);
    return firstInFlight >= 0 && first.baseSequence !== firstInFlight;
  }
}
