import { BoundedMap } from '#core/base/bounded-map.ts';
import type { Cancel, Clock } from '#core/base/clock.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';
import { CLIENT_TOPICS_MAX } from './client-fields.ts';
import type { BulkRequest, EventBus, PendingEvent, RecordingLimit } from './event-bus.ts';
import type { EventPayload } from './events.ts';

/** A request costs one unit, plus one for this many bytes. */
const UNIT_BYTES = 4096;
/** The burst that is recorded in full: 2,000 small requests or 8 MiB, about a quarter of what the lab retains. */
const BURST_UNITS = 2_000;
/** The sustained rate that is recorded in full: 250 small requests or 1 MiB per second. */
const UNITS_PER_MS = 0.25;
/** A client must stay below the rate for this long before it is recorded again. */
const RESUME_MS = 1_000;
const REPORT_INTERVAL_MS = 500;
const CLIENTS_MAX = 1_000;
/** Per partition. If a follower lags further, its appends are recorded. */
const RANGES_MAX = 64;

type Writable<T> = { -readonly [K in keyof T]: T[K] };
type SkippedRequests = Omit<Writable<EventPayload<'recording.skipped'>>, 'topics'> & { topics: Set<string> };
type Advance = Omit<Writable<EventPayload<'log.advanced'>>, 'producerIds'> & { producerIds: Set<number> };

/** Offsets that a leader appended without events. `toOffset` is exclusive. */
interface UnrecordedRange {
  readonly leaderEpoch: number | undefined;
  readonly fromOffset: number;
  toOffset: number;
}

/**
 * Replaces the events of a client under heavy load with periodic summaries, because they would slow the broker down and
 * evict everything else within seconds.
 *
 * Each client.id has a leaky bucket. While it is full, the client's Produce and Fetch requests are only counted
 * (`recording.skipped`), and their appends and replication only move offsets (`log.advanced`). A partition's summary is
 * published before its next recorded event, so the events of one partition stay in order.
 */
export class RecordingLimiter implements RecordingLimit {
  readonly countedFrames = new Set<number>();
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #isExempt: (clientId: string) => boolean;
  readonly #buckets = new BoundedMap<string | null, { units: number; atMs: number }>(CLIENTS_MAX);
  readonly #skipped = new Map<string | null, SkippedRequests>();
  /** By partition name and node ID. */
  readonly #advances = new Map<string, Map<number | undefined, Advance>>();
  /** By topic and partition number. Kept only if there are several brokers. */
  readonly #ranges = new Map<string, UnrecordedRange[][]>();
  /** Followers are only counted until this monotonic time. */
  #replicationEndMs = Number.NEGATIVE_INFINITY;
  #cancelReport: Cancel | undefined;

  /** @param isExempt Returns true for a client that is recorded at any rate. */
  constructor(clock: Clock, bus: EventBus, isExempt: (clientId: string) => boolean) {
    this.#clock = clock;
    this.#bus = bus;
    this.#isExempt = isExempt;
  }

  count(request: BulkRequest): boolean {
    if (!this.#isOverLimit(request)) return false;
    const { api, clientId, bytes } = request;
    const skipped = this.#skipped.getOrInsertComputed(clientId, () => ({
      clientId,
      fromMs: this.#clock.nowMs(),
      produceRequests: 0,
      fetchRequests: 0,
      bytes: 0,
      topics: new Set(),
    }));
    skipped[api === 'Produce' ? 'produceRequests' : 'fetchRequests']++;
    skipped.bytes += bytes;
    for (const topic of request.listTopics())
      if (skipped.topics.size < CLIENT_TOPICS_MAX) skipped.topics.add(topic);
    this.#scheduleReport();
    return true;
  }

  absorb(event: PendingEvent, nodeId: number | undefined): boolean {
    switch (event.type) {
      case 'log.appended':
        return this.#absorbAppend(event.data, nodeId) || this.#keep(event.data);
      case 'replica.appended':
        return this.#absorbReplication(event.data, nodeId) || this.#keep(event.data);
      case 'replica.highWatermarkChanged':
        return this.#absorbHighWatermark(event.data, nodeId) || this.#keep(event.data);
      case 'produce.rejected':
      case 'log.duplicate':
      case 'log.truncated':
      case 'partition.changed':
        return this.#keep(event.data);
      case 'fault.applied':
        // The retry shows what the fault caused, so it must be recorded too.
        this.#buckets.delete(event.data.clientId);
        this.flush();
        return false;
      case 'topic.deleted':
        this.#ranges.delete(event.data.topic);
        this.flush();
        return false;
      case 'broker.stateChanged':
      case 'broker.stopped':
        this.flush();
        return false;
      default:
        return false;
    }
  }

  /** Publishes the pending summaries now. */
  flush(): void {
    this.#cancelReport?.();
    this.#cancelReport = undefined;
    const skipped = [...this.#skipped.values()];
    this.#skipped.clear();
    for (const name of [...this.#advances.keys()]) this.#publishAdvances(name);
    for (const requests of skipped)
      this.#bus.publish('recording.skipped', { ...requests, topics: [...requests.topics] });
  }

  #isOverLimit({ clientId, bytes }: BulkRequest): boolean {
    const nowMs = this.#clock.monotonicMs();
    // Followers also replicate what is recorded, so their own rate does not matter.
    if (isBrokerClientId(clientId)) return nowMs < this.#replicationEndMs;
    const bucket = this.#buckets.get(clientId) ?? { units: 0, atMs: nowMs };
    const units = Math.max(0, bucket.units - (nowMs - bucket.atMs) * UNITS_PER_MS);
    bucket.units = Math.min(units + 1 + bytes / UNIT_BYTES, BURST_UNITS + RESUME_MS * UNITS_PER_MS);
    bucket.atMs = nowMs;
    this.#buckets.set(clientId, bucket);
    return units > BURST_UNITS && (clientId === null || !this.#isExempt(clientId));
  }

  #absorbAppend(append: EventPayload<'log.appended'>, nodeId: number | undefined): boolean {
    if (append.frame === undefined || !this.countedFrames.has(append.frame)) return false;
    const advance = this.#getAdvance(append, nodeId);
    advance.logEndOffset = append.logEndOffset;
    advance.highWatermark = append.highWatermark;
    advance.lastStableOffset = append.lastStableOffset;
    if (append.producerId >= 0) advance.producerIds.add(append.producerId);
    if (nodeId !== undefined) this.#addRange(append);
    return true;
  }

  #absorbReplication(append: EventPayload<'replica.appended'>, nodeId: number | undefined): boolean {
    if (!this.#isUnrecorded(append, append.lastOffset, append.leaderEpoch)) return false;
    this.#getAdvance(append, nodeId).logEndOffset = append.lastOffset + 1;
    return true;
  }

  #absorbHighWatermark(
    change: EventPayload<'replica.highWatermarkChanged'>,
    nodeId: number | undefined,
  ): boolean {
    if (!this.#isUnrecorded(change, change.highWatermark - 1)) return false;
    const advance = this.#getAdvance(change, nodeId);
    advance.highWatermark = change.highWatermark;
    advance.lastStableOffset = change.lastStableOffset;
    return true;
  }

  /** Publishes a partition's summaries ahead of one of its recorded events. */
  #keep(partition: TopicPartition): false {
    if (this.#advances.size > 0) this.#publishAdvances(partitionName(partition));
    return false;
  }

  #addRange({ topic, partition, leaderEpoch, baseOffset, lastOffset }: EventPayload<'log.appended'>): void {
    const partitions = this.#ranges.get(topic) ?? [];
    const ranges = partitions[partition] ?? [];
    partitions[partition] = ranges;
    this.#ranges.set(topic, partitions);
    this.#replicationEndMs = this.#clock.monotonicMs() + REPORT_INTERVAL_MS;
    const last = ranges.at(-1);
    if (last?.toOffset === baseOffset && last.leaderEpoch === leaderEpoch) last.toOffset = lastOffset + 1;
    else if (ranges.push({ leaderEpoch, fromOffset: baseOffset, toOffset: lastOffset + 1 }) > RANGES_MAX)
      ranges.shift();
  }

  #isUnrecorded({ topic, partition }: TopicPartition, offset: number, leaderEpoch?: number): boolean {
    const ranges = this.#ranges.get(topic)?.[partition];
    const range = ranges?.findLast(({ fromOffset, toOffset }) => fromOffset <= offset && offset < toOffset);
    return range !== undefined && (leaderEpoch === undefined || leaderEpoch === range.leaderEpoch);
  }

  #getAdvance({ topic, partition }: TopicPartition, nodeId: number | undefined): Advance {
    const name = partitionName({ topic, partition });
    const replicas = this.#advances.get(name) ?? new Map<number | undefined, Advance>();
    const advance = replicas.get(nodeId) ?? { topic, partition, producerIds: new Set() };
    this.#advances.set(name, replicas.set(nodeId, advance));
    this.#scheduleReport();
    return advance;
  }

  #publishAdvances(name: string): void {
    const replicas = this.#advances.get(name) ?? [];
    this.#advances.delete(name);
    for (const [nodeId, advance] of replicas) {
      const bus = nodeId === undefined ? this.#bus : this.#bus.forNode(nodeId);
      bus.publish('log.advanced', { ...advance, producerIds: [...advance.producerIds] });
    }
  }

  #scheduleReport(): void {
    this.#cancelReport ??= this.#clock.schedule(REPORT_INTERVAL_MS, () => this.flush());
  }
}
