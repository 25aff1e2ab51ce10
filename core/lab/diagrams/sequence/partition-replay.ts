import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { SentBatch } from '#core/events/sent-batch.ts';
import type {
  DeliveryOutcome,
  LogCell,
  ProducerStateRow,
  Resend,
  SequenceLog,
} from '#core/lab-api/views/sequence-views.ts';
import { addSequence, NONE } from '#core/protocol/records/record-batch.ts';

const CELLS_MAX = 12;
const PRODUCERS_MAX = 3;
/** The number of a client's recent batches in which to look for the original of a resend. */
const ATTEMPTS_MAX = 16;

type Request = EventPayload<'frame.received'>;

/** One transmission of a batch. */
export interface Attempt {
  readonly request: Request;
  readonly batch: SentBatch;
  readonly resend: Resend | null;
  /** Shared by all attempts of a batch, because a delayed original can be appended after its retry. */
  readonly stored: { readonly offsets: number[]; resend?: Resend };
  /** Whether the client has no reason to send it again. */
  isSettled: boolean;
}

/** Rebuilds the end of a partition's log and its producer state from events, and recognises resent batches. */
export class PartitionReplay {
  readonly #topicPartition: TopicPartition;
  readonly #producers = new Map<number, ProducerStateRow>();
  readonly #attemptsByClient = new Map<string | null, Attempt[]>();
  #cells: LogCell[] = [];
  /** Set by the caller, which decides whose batches count. */
  outcome: DeliveryOutcome | null = null;

  constructor({ topic, partition }: TopicPartition) {
    this.#topicPartition = { topic, partition };
  }

  /** Records that a client sent a batch. */
  addAttempt(request: Request, batch: SentBatch): Attempt {
    const attempts = this.#attemptsByClient.get(request.clientId) ?? [];
    this.#attemptsByClient.set(request.clientId, attempts);
    const identical = attempts.findLast((earlier) => isSameBatch(earlier, request, batch));
    const original = identical ?? attempts.findLast((earlier) => mayBeReencoded(earlier, request, batch));
    const stored = original?.stored ?? { offsets: [] };
    if (original !== undefined) {
      original.isSettled = true;
      stored.resend = identical === undefined ? 'likely' : (stored.resend ?? 'certain');
    }
    const attempt = { request, batch, resend: stored.resend ?? null, stored, isSettled: request.acks === 0 };
    if (attempts.push(attempt) > ATTEMPTS_MAX) attempts.shift();
    return attempt;
  }

  /** Applies an append. Returns the evidence that it duplicates a stored batch, if any. */
  append(data: EventPayload<'log.appended'>, attempt: Attempt | undefined): Resend | null {
    const { baseOffset, lastOffset, producerId, marker } = data;
    const duplicate = attempt?.stored.offsets.length ? (attempt.stored.resend ?? null) : null;
    attempt?.stored.offsets.push(baseOffset);
    if (producerId !== NONE) this.#updateProducer(data);
    let status: LogCell['status'] = data.isTransactional ? 'open' : 'plain';
    if (marker !== '') {
      status = marker === 'COMMIT' ? 'marker-commit' : 'marker-abort';
      const ended = marker === 'COMMIT' ? 'committed' : 'aborted';
      this.#cells = this.#cells.map((cell) =>
        cell.status === 'open' && cell.producerId === producerId ? { ...cell, status: ended } : cell,
      );
    }
    const records = attempt?.batch.records ?? [];
    const isWhole = records.length < data.recordCount;
    for (const [index, record] of (isWhole ? [records[0] ?? null] : records).entries()) {
      const offset = baseOffset + index;
      const cell = {
        baseOffset,
        offset,
        lastOffset: isWhole ? lastOffset : offset,
        producerId,
        producerEpoch: data.producerEpoch,
        record,
        status,
        duplicate,
      };
      if (this.#cells.push(cell) > CELLS_MAX) this.#cells.shift();
    }
    return duplicate;
  }

  /** Returns true if a stored batch was first sent after this one, by the same client. */
  isOvertaken({ request, stored }: Attempt): boolean {
    const batches = [
      ...new Set(this.#attemptsByClient.get(request.clientId)?.map((attempt) => attempt.stored)),
    ];
    return batches.slice(batches.indexOf(stored) + 1).some(({ offsets }) => offsets.length > 0);
  }

  /** Removes the cells at or above an offset, as log recovery does. */
  truncate(offset: number): void {
    this.#cells = this.#cells.filter((cell) => cell.offset < offset);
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

  toView(): SequenceLog {
    return { ...this.#topicPartition, cells: this.#cells, outcome: this.outcome };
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

function isSameBatch(earlier: Attempt, request: Request, batch: SentBatch): boolean {
  if (request.producerId === NONE) return !earlier.isSettled && earlier.batch.crc === batch.crc;
  return (
    earlier.batch.baseSequence === batch.baseSequence &&
    isSameSession(earlier.request, request) &&
    (earlier.batch.crc === batch.crc || hasSameRecords(earlier.batch, batch))
  );
}

/** Within a producer session the sequence number decides, and each transaction has its own records. */
function mayBeReencoded(earlier: Attempt, request: Request, batch: SentBatch): boolean {
  if (earlier.isSettled || request.transactionalId !== null) return false;
  return !isSameSession(earlier.request, request) && hasSameRecords(earlier.batch, batch);
}

function isSameSession(a: Request, b: Request): boolean {
  return a.producerId !== NONE && a.producerId === b.producerId && a.producerEpoch === b.producerEpoch;
}

function hasSameRecords(a: SentBatch, b: SentBatch): boolean {
  return (
    a.recordCount === b.recordCount &&
    a.records.length > 0 &&
    a.records.every(({ key, value }, i) => key === b.records[i]?.key && value === b.records[i]?.value)
  );
}
