import { BoundedMap } from '#core/base/bounded-map.ts';
import { isSamePartition, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { ResendConfidence } from '#core/lab-api/views/sequence-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { AbandonedConnections } from './abandoned-connections.ts';
import { type Attempt, forgetAppends, recordAppend, recordAttempt } from './batch-attempts.ts';

/** Pairs of partition and client whose recent batches are retained. */
const SENDERS_MAX = 256;
const DUPLICATES_MAX = 1_000;

/** Records the recent duplicate batches that client retries wrote. Retries of transactional batches never cause duplicates. */
export class DuplicateBatches {
  /** By partition and client.id. */
  readonly #recent = new BoundedMap<string, Attempt[]>(SENDERS_MAX);
  /** The requests in progress, by frame number. */
  readonly #open = new Map<
    number | undefined,
    { connection: number | null; readonly nodeId: number | undefined; readonly attempts: Attempt[] }
  >();
  /** The partitions that may have had a leader change since their last append. */
  readonly #changed = new BoundedMap<string, true>(SENDERS_MAX);
  readonly #abandoned = new AbandonedConnections();
  #duplicates: (TopicPartition & { readonly baseOffset: number; readonly evidence: ResendConfidence })[] = [];

  /** Returns the evidence for each duplicate in a partition, by base offset. */
  list({ topic, partition }: TopicPartition): Record<number, ResendConfidence> {
    return Object.fromEntries(
      this.#duplicates
        .filter((batch) => batch.topic === topic && batch.partition === partition)
        .map(({ baseOffset, evidence }) => [baseOffset, evidence]),
    );
  }

  /** Processes one event. */
  record(event: AnyEvent): void {
    const { type, data, nodeId } = event;
    this.#abandoned.apply(event);
    if (type === 'frame.received') this.#onReceived(data, nodeId);
    else if (type === 'log.appended') this.#onAppended(data);
    else if (type === 'frame.exchanged') this.#onExchanged(data);
    else if (type === 'partition.changed' && !isInternalTopic(data.topic))
      this.#changed.set(partitionName(data), true);
    else if (type === 'broker.stopped') {
      for (const [frame, request] of this.#open) if (request.nodeId === nodeId) this.#open.delete(frame);
    } else if (type === 'connection.closed') {
      for (const request of this.#open.values())
        if (request.connection === data.connection) request.connection = null;
    } else if (type === 'topic.deleted') {
      this.#duplicates = this.#duplicates.filter(({ topic }) => topic !== data.topic);
      for (const [key, [first]] of this.#recent)
        if (first?.batch.topic === data.topic) this.#recent.delete(key);
    }
  }

  #onReceived(request: EventPayload<'frame.received'>, nodeId: number | undefined): void {
    if (request.api !== 'Produce' || request.transactionalId !== null) return;
    const attempts = request.batches.map((batch) => {
      const key = `${partitionName(batch)} ${request.clientId}`;
      const recent = this.#recent.get(key) ?? [];
      this.#recent.set(key, recent);
      return recordAttempt(recent, request, batch, this.#abandoned.has(request.connection));
    });
    this.#open.set(request.frame, { connection: request.connection, nodeId, attempts });
  }

  #onAppended({ frame, topic, partition, baseOffset }: EventPayload<'log.appended'>): void {
    if (this.#changed.delete(partitionName({ topic, partition })))
      this.#truncate({ topic, partition }, baseOffset);
    const attempt = this.#open
      .get(frame)
      ?.attempts.find(({ batch }) => batch.topic === topic && batch.partition === partition);
    const evidence = attempt && recordAppend(attempt, baseOffset);
    if (evidence && this.#duplicates.push({ topic, partition, baseOffset, evidence }) > DUPLICATES_MAX)
      this.#duplicates.shift();
  }

  /** Discards the batches at or above a new leader's first offset, which only its predecessor had. */
  #truncate(topicPartition: TopicPartition, offset: number): void {
    const isOwn = (other: TopicPartition | undefined) =>
      other !== undefined && isSamePartition(other, topicPartition);
    for (const [, attempts] of this.#recent) if (isOwn(attempts[0]?.batch)) forgetAppends(attempts, offset);
    this.#duplicates = this.#duplicates.filter((batch) => !isOwn(batch) || batch.baseOffset < offset);
  }

  #onExchanged({ frame, responseSize, partitionErrors }: EventPayload<'frame.exchanged'>): void {
    const request = this.#open.get(frame);
    this.#open.delete(frame);
    if (request === undefined || request.connection === null || responseSize < 0) return;
    if (this.#abandoned.has(request.connection)) return;
    const failed = partitionErrors.map(partitionName);
    for (const attempt of request.attempts)
      attempt.isSettled ||= !failed.includes(partitionName(attempt.batch));
  }
}
