import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { RecordPreview } from '#core/events/sent-batch.ts';
import type { AckView, ReplicaDiagramView } from '#core/lab-api/views/replica-views.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import type { AbandonedConnections } from '../../history/abandoned-connections.ts';

/** A batch that a leader appended. The replicas that have it share one object. */
export interface ReplicatedBatch {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly leaderEpoch: number;
  /** Absent if the leader's append precedes the recorded events. */
  readonly append?: EventPayload<'log.appended'>;
  readonly records: readonly RecordPreview[];
}

/** The part of a replica's log that is known from the recorded events. */
export class ReplicaLog {
  logStartOffset = 0;
  logEndOffset: number | null = null;
  highWatermark: number | null = null;
  /** In offset order. */
  readonly batches: ReplicatedBatch[] = [];
  /** The batches that the latest truncation removed. */
  truncated: readonly ReplicatedBatch[] = [];

  append(batch: ReplicatedBatch): void {
    this.batches.push(batch);
    this.logEndOffset = batch.lastOffset + 1;
  }

  truncateTo(offset: number): void {
    const removed = this.batches.splice(this.batches.findLastIndex((batch) => batch.lastOffset < offset) + 1);
    if (removed.length > 0) this.truncated = removed;
    this.logEndOffset = offset;
    this.highWatermark &&= Math.min(this.highWatermark, offset);
  }

  /** Returns the batches that overlap a range of offsets, whose end is exclusive. */
  read(fromOffset: number, toOffset: number): readonly ReplicatedBatch[] {
    const start = this.batches.findLastIndex(({ lastOffset }) => lastOffset < fromOffset) + 1;
    return this.batches.slice(start, this.batches.findLastIndex((batch) => batch.baseOffset < toOffset) + 1);
  }
}

/** The state of the Produce request that wrote or retried a batch. */
export interface Ack extends Pick<AckView, 'frame' | 'nodeId'> {
  readonly batch: ReplicatedBatch;
  readonly isDuplicate: boolean;
  status: AckView['status'];
  errorCode: number;
}

interface OpenRequest {
  readonly request: EventPayload<'frame.received'>;
  readonly nodeId: number;
  ack?: Ack;
}

type LogEvent = Extract<AnyEvent, { type: `log.${string}` | `replica.${string}` }>;

function isLogEvent(event: AnyEvent): event is LogEvent {
  return event.type.startsWith('log.') || event.type.startsWith('replica.');
}

/**
 * Rebuilds the replicas of one partition, and the responses to its producers and consumers. Its memory use is
 * bounded by the number of events.
 */
export class ReplicaReplay {
  /** By node ID. */
  readonly logs = new Map<number, ReplicaLog>();
  readonly acks: Ack[] = [];
  /**
   * The batches returned to consumers, and whether only read_committed consumers fetched them. Undefined
   * without a consumer.
   */
  fetched: Map<ReplicatedBatch, boolean> | undefined;
  readonly requiredAcks = new Set<number>();
  rejection: ReplicaDiagramView['rejection'] = null;
  /** The current leader, or the last one if there is none. */
  lastLeader = NONE;
  /**
   * The highest high watermark since the last unclean election. A new leader's high watermark can be lower
   * for a while.
   */
  committedOffset = 0;
  /** True if the events include the creation of the partition. */
  isComplete = false;
  readonly #partition: TopicPartition;
  readonly #clientIds: readonly string[];
  /** By leader epoch and base offset. */
  readonly #batches = new Map<string, ReplicatedBatch>();
  /** By frame number. */
  readonly #open = new Map<number | undefined, OpenRequest>();
  readonly #abandoned: AbandonedConnections;

  /** @param clientIds The clients whose responses are tracked. Empty selects all. */
  constructor(partition: TopicPartition, clientIds: readonly string[], abandoned: AbandonedConnections) {
    this.#partition = partition;
    this.#clientIds = clientIds;
    this.#abandoned = abandoned;
  }

  getLog(nodeId: number): ReplicaLog {
    const log = this.logs.get(nodeId) ?? new ReplicaLog();
    this.logs.set(nodeId, log);
    return log;
  }

  apply(event: AnyEvent): void {
    const { type, data, nodeId = NONE } = event;
    if (type === 'frame.received' && data.batches.some(this.#matchesPartition)) {
      this.#open.set(data.frame, { request: data, nodeId });
      if (this.#isTracked(data.clientId) && typeof data.acks === 'number') this.requiredAcks.add(data.acks);
    } else if (type === 'frame.exchanged') this.#onExchanged(data, nodeId);
    else if (type === 'connection.closed')
      this.#abandon(({ request }) => request.connection === data.connection);
    else if (type === 'broker.stopped' || (type === 'broker.stateChanged' && data.isKill))
      this.#abandon((open) => open.nodeId === nodeId);
    else if (type === 'partition.changed' && this.#matchesPartition(data)) this.#onChanged(data);
    else if (nodeId !== NONE && isLogEvent(event) && this.#matchesPartition(event.data))
      this.#applyToLog(event, nodeId);
  }

  #onChanged({ leader, replicas, cause, isUnclean }: EventPayload<'partition.changed'>): void {
    if (isUnclean) this.committedOffset = 0;
    if (leader !== NONE) this.lastLeader = leader;
    if (cause !== 'created') return;
    this.isComplete = true;
    for (const nodeId of replicas) Object.assign(this.getLog(nodeId), { logEndOffset: 0, highWatermark: 0 });
  }

  #applyToLog({ type, data }: LogEvent, nodeId: number): void {
    const log = this.getLog(nodeId);
    switch (type) {
      case 'log.appended': {
        const { baseOffset, lastOffset, leaderEpoch = 0, frame } = data;
        const records = this.#open.get(frame)?.request.batches.find(this.#matchesPartition)?.records ?? [];
        const batch = { baseOffset, lastOffset, leaderEpoch, append: data, records };
        this.#batches.set(`${leaderEpoch} ${baseOffset}`, batch);
        log.append(batch);
        log.highWatermark = Math.max(log.highWatermark ?? 0, data.highWatermark);
        if (this.lastLeader === NONE) this.lastLeader = nodeId;
        this.#addAck(frame, batch, false);
        break;
      }
      case 'replica.appended': {
        const key = `${data.leaderEpoch} ${data.baseOffset}`;
        const batch = this.#batches.get(key) ?? { ...data, records: [] };
        this.#batches.set(key, batch);
        log.append(batch);
        break;
      }
      case 'log.duplicate':
        for (const batch of log.read(data.baseOffset, data.baseOffset + 1))
          this.#addAck(data.frame, batch, true);
        break;
      case 'replica.highWatermarkChanged':
        log.highWatermark = data.highWatermark;
        if (data.isLeader) this.committedOffset = Math.max(this.committedOffset, data.highWatermark);
        break;
      case 'log.truncated':
        if (data.logEndOffset > data.previousEndOffset) log.logStartOffset = data.logEndOffset;
        log.truncateTo(data.logEndOffset);
        break;
      case 'log.recovered':
        log.truncateTo(data.logEndOffset);
        break;
      case 'log.startRaised':
        log.logStartOffset = data.logStartOffset;
    }
  }

  #addAck(frame: number | undefined, batch: ReplicatedBatch, isDuplicate: boolean): void {
    const open = this.#open.get(frame);
    if (open === undefined || !this.#isTracked(open.request.clientId) || open.request.acks === 0) return;
    open.ack = {
      frame: open.request.frame,
      nodeId: open.nodeId,
      batch,
      isDuplicate,
      status: 'waiting',
      errorCode: 0,
    };
    this.acks.push(open.ack);
  }

  #onExchanged(data: EventPayload<'frame.exchanged'>, nodeId: number): void {
    const { frame, clientId, fetched, responseSize } = data;
    const open = this.#open.get(frame);
    this.#open.delete(frame);
    if (!this.#isTracked(clientId)) return;
    const range = fetched?.ranges.find(this.#matchesPartition);
    if (fetched !== undefined && range !== undefined) {
      this.fetched ??= new Map();
      for (const batch of this.getLog(nodeId).read(range.fromOffset, range.toOffset))
        this.fetched.set(batch, fetched.isReadCommitted && (this.fetched.get(batch) ?? true));
    }
    if (open === undefined) return;
    const { ack } = open;
    const errorCode = data.partitionErrors.find(this.#matchesPartition)?.errorCode ?? 0;
    // A request that a resumed broker reads late is older than its retry, and its producer no longer waits for it.
    const isLate = this.#abandoned.has(data.connection);
    if (!isLate) this.rejection = ack === undefined && errorCode !== 0 ? { frame, errorCode } : null;
    if (ack?.status !== 'waiting') return;
    ack.errorCode = errorCode;
    if (responseSize < 0 || isLate) ack.status = 'noResponse';
    else if (errorCode !== 0) ack.status = 'failed';
    else ack.status = ack.isDuplicate ? 'deduplicated' : 'acknowledged';
  }

  /** Marks the waiting requests whose responses can no longer reach their producers. */
  #abandon(matches: (open: OpenRequest) => boolean): void {
    for (const open of this.#open.values()) if (open.ack && matches(open)) open.ack.status = 'noResponse';
  }

  #isTracked(clientId: string | null): boolean {
    return this.#clientIds.length === 0
      ? !isBrokerClientId(clientId)
      : this.#clientIds.includes(clientId ?? '');
  }

  readonly #matchesPartition = (other: TopicPartition): boolean => isSamePartition(other, this.#partition);
}
