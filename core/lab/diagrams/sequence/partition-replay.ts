import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { SentBatch } from '#core/events/sent-batch.ts';
import type {
  DeliveryOutcome,
  LogCell,
  PartitionLogTail,
  ProducerStateRow,
  ResendConfidence,
} from '#core/lab-api/views/sequence-views.ts';
import { addSequence, NONE } from '#core/protocol/records/record-batch.ts';
import { type Attempt, forgetAppends, recordAppend, recordAttempt } from '../../history/batch-attempts.ts';
import { findAppendStatuses } from '../append-statuses.ts';

const CELLS_MAX = 12;
const PRODUCERS_MAX = 3;

/** Rebuilds the end of a partition's log and its producer state from events, and recognises resent batches. */
export class PartitionReplay {
  readonly #topicPartition: TopicPartition;
  readonly #producers = new Map<number, ProducerStateRow>();
  readonly #attemptsByClient = new Map<string | null, Attempt[]>();
  #cells: { readonly cell: Omit<LogCell, 'status'>; readonly append: EventPayload<'log.appended'> }[] = [];
  /**
   * The result of the latest lost, rejected or resent batch. Set by `ExchangeReplay`, which selects the clients in the
   * diagram.
   */
  outcome: DeliveryOutcome | null = null;

  constructor({ topic, partition }: TopicPartition) {
    this.#topicPartition = { topic, partition };
  }

  /** Records that a client sent a batch. See `recordAttempt`. */
  addAttempt(request: EventPayload<'frame.received'>, batch: SentBatch, isLate: boolean): Attempt {
    const attempts = this.#attemptsByClient.get(request.clientId) ?? [];
    this.#attemptsByClient.set(request.clientId, attempts);
    return recordAttempt(attempts, request, batch, isLate);
  }

  /** Applies an append. Returns how certain it is that the append is a duplicate, or null if it is not one. */
  append(data: EventPayload<'log.appended'>, attempt: Attempt | undefined): ResendConfidence | null {
    const { baseOffset, lastOffset, producerId } = data;
    const duplicate = attempt === undefined ? null : recordAppend(attempt, baseOffset);
    if (producerId !== NONE) this.#updateProducer(data);
    const records = attempt?.batch.records ?? [];
    const isSingleCell = records.length < data.recordCount;
    for (const [index, record] of (isSingleCell ? [records[0] ?? null] : records).entries()) {
      const offset = baseOffset + index;
      const cell = {
        baseOffset,
        offset,
        lastOffset: isSingleCell ? lastOffset : offset,
        producerId,
        producerEpoch: data.producerEpoch,
        produceFrame: data.frame,
        record,
        duplicate,
      };
      if (this.#cells.push({ cell, append: data }) > CELLS_MAX) this.#cells.shift();
    }
    return duplicate;
  }

  /** Returns true if a stored batch was first sent after this one, by the same client. */
  isOvertaken({ request, appends }: Attempt): boolean {
    const batches = [
      ...new Set(this.#attemptsByClient.get(request.clientId)?.map((attempt) => attempt.appends)),
    ];
    return batches.slice(batches.indexOf(appends) + 1).some(({ offsets }) => offsets.length > 0);
  }

  /** Removes the cells at or above an offset, which log recovery removed or a new leader does not have. */
  truncate(offset: number): void {
    for (const attempts of this.#attemptsByClient.values()) forgetAppends(attempts, offset);
    if (this.outcome !== null && 'offset' in this.outcome && this.outcome.offset >= offset)
      this.outcome = null;
    this.#cells = this.#cells.filter(({ cell }) => cell.offset < offset);
  }

  /** Returns the producer state that is relevant to a batch, with its own producer first. */
  describeProducers(producerId: number): { producers: ProducerStateRow[]; omittedProducers: number } {
    const own = this.#producers.get(producerId);
    if (own === undefined) return { producers: [], omittedProducers: 0 };
    const producers = [own];
    for (const row of this.#producers.values()) {
      if (row !== own && producers.push(row) === PRODUCERS_MAX) break;
    }
    return { producers, omittedProducers: this.#producers.size - producers.length };
  }

  toView(): PartitionLogTail {
    const cells = [...findAppendStatuses(this.#cells)].map(([{ cell }, status]) => ({ ...cell, status }));
    return { ...this.#topicPartition, cells, outcome: this.outcome };
  }

  /** @see Kafka's `ProducerStateEntry.maybeUpdateProducerEpoch` */
  #updateProducer({
    producerId,
    producerEpoch,
    marker,
    baseSequence,
    recordCount,
  }: EventPayload<'log.appended'>): void {
    if (marker !== '' && (this.#producers.get(producerId)?.producerEpoch ?? producerEpoch) === producerEpoch)
      return;
    const lastSequence = marker === '' ? addSequence(baseSequence, recordCount - 1) : NONE;
    this.#producers.set(producerId, { producerId, producerEpoch, lastSequence });
  }
}
