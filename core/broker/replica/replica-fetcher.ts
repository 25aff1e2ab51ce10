import { type Clock, sleep } from '#core/base/clock.ts';
import { ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import { recycle } from '#core/base/recycled-buffers.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import {
  EARLIEST_TIMESTAMP,
  LATEST_TIMESTAMP,
  ListOffsets,
} from '#core/protocol/messages/02-list-offsets.ts';
import type { EncodableRequest, ResponseData } from '#core/protocol/schema/api.ts';
import { toHandlerFailure } from '../handler-failure.ts';
import type { InterBrokerChannel } from '../network/inter-broker-channel.ts';
import type { Partition } from './partition.ts';

/** Kafka's default `replica.fetch.wait.max.ms`. */
const WAIT_MS_MAX = 500;
/** Kafka's default `replica.fetch.response.max.bytes`. */
const RESPONSE_BYTES_MAX = 10 * 1024 * 1024;
/** Larger than a Produce request of the default size, so that one round trip replicates it. */
const PARTITION_BYTES_MAX = 1536 * 1024;
/** Backoff after a lost connection, or while the leader has not applied the same metadata yet. */
const RETRY_MS = 50;
/** Backoff after a storage error or corruption, like Kafka's `replica.fetch.backoff.ms`. */
const FAILURE_BACKOFF_MS = 1000;
const TOPIC_IDS_SINCE = 13;
const REPLICA_STATE_SINCE = 15;

type PartitionResponse = ResponseData<typeof Fetch>['responses'][number]['partitions'][number];

export interface ReplicaFetcherOptions {
  readonly nodeId: number;
  readonly brokerEpoch: number;
  readonly leader: number;
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly channel: InterBrokerChannel;
  /** `replica.lag.time.max.ms` */
  readonly lagMsMax: number;
  /** Makes the log start offsets durable. Throws on an I/O error. */
  readonly checkpointLogStartOffsets: () => void;
}

/** The position of a partition as stored in the leader's fetch session. */
interface FetchPosition {
  readonly partition: Partition;
  readonly currentLeaderEpoch: number;
  readonly fetchOffset: number;
  readonly lastFetchedEpoch: number;
  readonly logStartOffset: number;
}

/**
 * Copies the partitions that one other broker leads, with one long-polling Fetch request at a time. It uses a
 * fetch session (KIP-227), so requests and responses list only the partitions that have changed.
 * @see Kafka's `ReplicaFetcherThread`, `AbstractFetcherThread`, KIP-595
 */
export class ReplicaFetcher {
  readonly #options: ReplicaFetcherOptions;
  readonly #version: number;
  /** Each partition's session key, and the monotonic time before which it is not fetched. */
  readonly #partitions = new Map<Partition, { readonly key: string; retryAtMs: number }>();
  #session = { id: 0, epoch: 0, positions: new Map<string, FetchPosition>() };
  #isClosed = false;

  /** Starts fetching in the next tick. */
  constructor(options: ReplicaFetcherOptions) {
    this.#options = options;
    this.#version = options.channel.getVersion(Fetch);
    options.clock.schedule(0, () => void this.#run());
  }

  get isEmpty(): boolean {
    return this.#partitions.size === 0;
  }

  add(partition: Partition): void {
    const { topicId, topicPartition } = partition;
    const key = this.#toKey({ topic: topicPartition.topic, topicId }, topicPartition.partition);
    this.#partitions.set(partition, { key, retryAtMs: Number.NEGATIVE_INFINITY });
  }

  remove(partition: Partition): void {
    this.#partitions.delete(partition);
  }

  close(): void {
    this.#isClosed = true;
    this.#partitions.clear();
    this.#options.channel.close();
  }

  async #run(): Promise<void> {
    while (!this.#isClosed) {
      try {
        await this.#fetch();
      } catch (error) {
        this.#resetSession();
        const isExpected = error instanceof KafkaError;
        if (!isExpected) this.#reportFailure(error);
        await sleep(this.#options.clock, isExpected ? RETRY_MS : FAILURE_BACKOFF_MS);
      }
    }
  }

  async #fetch(): Promise<void> {
    const { channel, leader, clock } = this.#options;
    const request = this.#buildRequest();
    const session = this.#session;
    if (session.positions.size === 0) {
      this.#resetSession();
      return sleep(clock, RETRY_MS);
    }
    const response = await channel.send(leader, Fetch, request);
    if (response.errorCode !== 0) throw new KafkaError(errorName(response.errorCode));
    session.id = response.sessionId;
    session.epoch = (session.epoch % (2 ** 31 - 1)) + 1;
    // The leader's session cache is full, so every request must be a full fetch.
    if (response.sessionId === 0) this.#resetSession();
    const outOfRange: FetchPosition[] = [];
    let records: Buffer | null = null;
    let hasNewStart = false;
    for (const topic of response.responses) {
      for (const fetched of topic.partitions) {
        const position = session.positions.get(this.#toKey(topic, fetched.partitionIndex));
        if (fetched.records?.length) records = fetched.records;
        // Discarding a response needs a new session, because the leader sends each high watermark only once.
        if (position === undefined || !this.#isCurrent(position)) this.#resetSession();
        else if (errorName(fetched.errorCode) === 'OFFSET_OUT_OF_RANGE') outOfRange.push(position);
        else this.#apply(position.partition, fetched);
        if (position && position.partition.log.logStartOffset > position.logStartOffset) hasNewStart = true;
      }
    }
    // The next fetch completes a DeleteRecords request, after which a kill must not restore the records.
    if (hasNewStart) ignoreDiskError(this.#options.checkpointLogStartOffsets);
    // All records are views of one response buffer.
    if (records !== null) recycle(records);
    for (const position of outOfRange) await this.#resetOffset(position);
  }

  /** Builds the next request and updates the session's positions to match it. */
  #buildRequest(): EncodableRequest<typeof Fetch> {
    const { nodeId, brokerEpoch, clock, lagMsMax } = this.#options;
    const { id, epoch, positions } = this.#session;
    const nowMs = clock.monotonicMs();
    const changed: FetchPosition[] = [];
    let maxWaitMs = Math.min(WAIT_MS_MAX, Math.ceil(lagMsMax / 2));
    const forgotten = new Map<string, Partition>();
    for (const [key, { partition }] of positions) {
      if (this.#isReady(partition, nowMs)) continue;
      positions.delete(key);
      forgotten.set(key, partition);
    }
    for (const [partition, { key }] of this.#partitions) {
      if (!this.#isReady(partition, nowMs)) maxWaitMs = Math.min(maxWaitMs, RETRY_MS);
      else if (!matchesLog(positions.get(key))) {
        const position = getPosition(partition);
        positions.set(key, position);
        // Without topic IDs, a recreated topic has its predecessor's key, which the leader would remove
        // after adding it.
        forgotten.delete(key);
        changed.push(position);
      }
    }
    return {
      ...(this.#version >= REPLICA_STATE_SINCE
        ? { replicaState: { replicaId: nodeId, replicaEpoch: brokerEpoch } }
        : { replicaId: nodeId }),
      maxWaitMs,
      minBytes: 1,
      maxBytes: RESPONSE_BYTES_MAX,
      sessionId: id,
      sessionEpoch: epoch,
      topics: groupByTopic(
        changed,
        ({ partition }) => partition,
        (position, partition) => ({ ...position, partition, partitionMaxBytes: PARTITION_BYTES_MAX }),
      ),
      forgottenTopicsData: groupByTopic(
        [...forgotten.values()],
        (partition) => partition,
        (_, index) => index,
      ),
    };
  }

  #apply(partition: Partition, fetched: PartitionResponse): void {
    const { errorCode, divergingEpoch, records } = fetched;
    if (errorCode !== 0) {
      this.#delay(partition, errorName(errorCode) === 'KAFKA_STORAGE_ERROR' ? FAILURE_BACKOFF_MS : RETRY_MS);
    } else if (divergingEpoch.endOffset >= 0) {
      // The logs can match only up to the lower of their end offsets for this epoch. The next fetch checks
      // the remaining prefix.
      const { endOffset } = partition.log.endOffsetForEpoch(divergingEpoch.epoch);
      this.#truncate(
        partition,
        Math.min(divergingEpoch.endOffset, endOffset < 0 ? partition.log.logEndOffset : endOffset),
      );
    } else {
      try {
        partition.appendAsFollower(records, fetched);
      } catch (error) {
        if (!isDiskError(error)) this.#reportFailure(error);
        this.#delay(partition, FAILURE_BACKOFF_MS);
      }
    }
  }

  /** Moves the log end offset into the leader's range of offsets, after retention or an unclean election. */
  async #resetOffset(position: FetchPosition): Promise<void> {
    const startOffset = await this.#listOffset(position, EARLIEST_TIMESTAMP);
    const endOffset = await this.#listOffset(position, LATEST_TIMESTAMP);
    if (!this.#isCurrent(position)) return;
    const { partition, fetchOffset } = position;
    const offset = Math.min(Math.max(fetchOffset, startOffset), endOffset);
    if (startOffset < 0 || endOffset < 0 || offset === fetchOffset) this.#delay(partition, RETRY_MS);
    else this.#truncate(partition, offset);
  }

  /** Returns an offset of the leader's log, or −1 if the leader returns an error. */
  async #listOffset({ partition, currentLeaderEpoch }: FetchPosition, timestamp: number): Promise<number> {
    const { channel, leader, nodeId } = this.#options;
    const { topic: name, partition: partitionIndex } = partition.topicPartition;
    const { topics } = await channel.send(leader, ListOffsets, {
      replicaId: nodeId,
      topics: [{ name, partitions: [{ partitionIndex, currentLeaderEpoch, timestamp }] }],
    });
    return topics[0]?.partitions[0]?.offset ?? -1;
  }

  #truncate(partition: Partition, offset: number): void {
    partition.truncateTo(offset).catch((error) => this.#reportFailure(error));
  }

  #delay(partition: Partition, delayMs: number): void {
    const entry = this.#partitions.get(partition);
    if (entry !== undefined) entry.retryAtMs = this.#options.clock.monotonicMs() + delayMs;
  }

  #isReady(partition: Partition, nowMs: number): boolean {
    return (
      !partition.isTruncating &&
      (this.#partitions.get(partition)?.retryAtMs ?? Number.POSITIVE_INFINITY) <= nowMs
    );
  }

  /**
   * Returns whether a response for this position still applies. The leader may have changed since the
   * request.
   */
  #isCurrent(position: FetchPosition): boolean {
    return (
      this.#partitions.has(position.partition) && !position.partition.isTruncating && matchesLog(position)
    );
  }

  /** Makes the next request a full fetch, which also closes the previous session on the leader. */
  #resetSession(): void {
    this.#session = { id: this.#session.id, epoch: 0, positions: new Map() };
  }

  #toKey(
    { topic, topicId }: { readonly topic: string; readonly topicId: string },
    partition: number,
  ): string {
    return `${this.#version >= TOPIC_IDS_SINCE ? topicId : topic}/${partition}`;
  }

  #reportFailure(error: unknown): void {
    this.#options.bus.publish('broker.handlerFailed', toHandlerFailure('replica fetcher', error));
  }
}

function getPosition(partition: Partition): FetchPosition {
  const { logEndOffset, latestEpoch, logStartOffset } = partition.log;
  return {
    partition,
    currentLeaderEpoch: partition.state.leaderEpoch,
    fetchOffset: logEndOffset,
    lastFetchedEpoch: latestEpoch,
    logStartOffset,
  };
}

function matchesLog(position: FetchPosition | undefined): boolean {
  if (position === undefined) return false;
  const { log, state } = position.partition;
  return (
    position.fetchOffset === log.logEndOffset &&
    position.logStartOffset === log.logStartOffset &&
    position.lastFetchedEpoch === log.latestEpoch &&
    position.currentLeaderEpoch === state.leaderEpoch
  );
}

/** Builds the topic entries of a Fetch request. */
function groupByTopic<Item, Entry>(
  items: readonly Item[],
  getPartition: (item: Item) => Partition,
  toEntry: (item: Item, partition: number) => Entry,
): { topic: string; topicId: string; partitions: Entry[] }[] {
  return [...Map.groupBy(items, (item) => getPartition(item).topicId)].map(([topicId, group]) => ({
    topic: getPartition(group[0] as Item).topicPartition.topic,
    topicId,
    partitions: group.map((item) => toEntry(item, getPartition(item).topicPartition.partition)),
  }));
}
