/**
 * Decides which attempts belong to one batch. This is the history's only inference: without idempotence, nothing in a request
 * says that it is a retry. Each link states its `Evidence`.
 */

import { BoundedMap } from '#core/base/bounded-map.ts';
import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { SentBatch } from '#core/events/sent-batch.ts';
import { hasAck } from '../batch.ts';
import type { Attempt, Batch, Evidence, Request, UnrecordedReason } from '../entities.ts';
import { getCallerOutcome } from '../request.ts';
import { PRESENT, type Seq } from '../timeline.ts';
import type { Partitions } from './partitions.ts';
import type { Requests } from './requests.ts';

/** Pairs of partition and client whose recent batches are retained. */
const SENDERS_MAX = 1_024;
/** The number of a sender's recent batches in which to look for the original of a retry. */
const BATCHES_MAX = 16;
/** A producer can retry forever. Beyond this many attempts, those that wrote nothing are forgotten. */
const ATTEMPTS_MAX = 32;

type Arrival = EventPayload<'frame.received'>;

/** Adds an `Attempt` to a Produce request for each of its batches. */
export class Batches {
  readonly #requests: Requests;
  readonly #partitions: Partitions;
  /** By partition and client.id, the most recently sent last. */
  readonly #recent = new BoundedMap<string, Batch[]>(SENDERS_MAX);

  constructor(requests: Requests, partitions: Partitions) {
    this.#requests = requests;
    this.#partitions = partitions;
  }

  handle({ seq, nodeId, type, data }: AnyEvent): void {
    if (type === 'frame.received') {
      const request = this.#requests.findOpen(data.frame);
      if (request !== undefined) for (const sent of data.batches) this.#addAttempt(request, data, sent);
    } else if (type === 'recording.skipped' && data.produceRequests > 0) {
      this.#markUnrecorded(seq, 'gap', ({ request }) => request.clientId === data.clientId);
    } else if (type === 'log.recovered') {
      // A write can reach the disk although it fails, and then has no event.
      const recorded = this.#partitions.find(data)?.getReplica(nodeId).getOffsets(seq).logEndOffset;
      if (data.logEndOffset > (recorded ?? 0))
        this.#markUnrecorded(seq, 'recovery', ({ sent, copy }) => !copy && isSamePartition(sent, data));
    } else if (type === 'topic.deleted') {
      for (const [key, [batch]] of this.#recent)
        if (batch?.attempts[0]?.sent.topic === data.topic) this.#recent.delete(key);
    }
  }

  /** Keeps the batches that may still be retried, however old. */
  trim(firstSeq: Seq): void {
    const isOpen = (batch: Batch) =>
      !hasAck(batch, PRESENT) || batch.attempts.some(({ request }) => request.seq > firstSeq);
    for (const [key, batches] of this.#recent) {
      if (batches.some(isOpen)) this.#recent.set(key, batches.filter(isOpen));
      else this.#recent.delete(key);
    }
  }

  /** Marks the unacknowledged batches that have an affected attempt. */
  #markUnrecorded(seq: Seq, reason: UnrecordedReason, isAffected: (attempt: Attempt) => boolean): void {
    for (const batch of [...this.#recent.values()].flat())
      if (batch.attempts.some(isAffected) && !hasAck(batch, seq)) batch.unrecorded ??= { seq, reason };
  }

  #addAttempt(request: Request, arrival: Arrival, sent: SentBatch): void {
    const key = `${partitionName(sent)} ${request.clientId}`;
    const recent = this.#recent.get(key) ?? [];
    const original = findOriginal(recent, request.isLate, arrival, sent);
    const batch = original?.batch ?? { attempts: [] };
    const attempt: Attempt = { request, sent, batch, evidence: original?.evidence ?? null };
    request.attempts.push(attempt);
    if (batch.attempts.push(attempt) > ATTEMPTS_MAX)
      batch.attempts.splice(
        Math.max(
          0,
          batch.attempts.findIndex(({ copy }) => copy === undefined),
        ),
        1,
      );
    if (original !== undefined) recent.splice(recent.indexOf(batch), 1);
    if (recent.push(batch) > BATCHES_MAX) recent.shift();
    this.#recent.set(key, recent);
  }
}

/** Returns the latest batch that `sent` certainly repeats, or else the latest that it probably repeats. */
function findOriginal(recent: readonly Batch[], isLate: boolean, arrival: Arrival, sent: SentBatch) {
  let likely: { batch: Batch; evidence: Evidence } | undefined;
  for (let index = recent.length - 1; index >= 0; index--) {
    const batch = recent[index] as Batch;
    const evidence = compare(batch, isLate, arrival, sent);
    if (evidence === 'sameContent') likely ??= { batch, evidence };
    else if (evidence !== null) return { batch, evidence };
  }
  return likely;
}

function compare(batch: Batch, isLate: boolean, arrival: Arrival, sent: SentBatch): Evidence | null {
  // A late request was sent before the attempts that a broker read first.
  const earlier = batch.attempts.findLast(({ request }) => !request.isLate) ?? batch.attempts.at(-1);
  if (!earlier?.request.arrival) return null;
  const { producerId, producerEpoch, connection, acks } = earlier.request.arrival;
  const hasSameBytes = earlier.sent.crc === sent.crc;
  if (producerId >= 0 && producerId === arrival.producerId && producerEpoch === arrival.producerEpoch) {
    const isSame = earlier.sent.baseSequence === sent.baseSequence;
    return isSame && (hasSameBytes || hasSameRecords(earlier.sent, sent)) ? 'protocol' : null;
  }
  // A transaction never sends a batch again under another epoch.
  if (arrival.transactionalId !== null || !(hasSameBytes || hasSameRecords(earlier.sent, sent))) return null;
  // A late request may be read after its retry has succeeded.
  if (hasSameBytes && isLate) return 'sameBytes';
  if (getCallerOutcome(earlier.request, PRESENT, earlier.sent) !== 'ok')
    return hasSameBytes && earlier.evidence !== 'sameContent' ? 'sameBytes' : 'sameContent';
  // An ACK can be lost where the broker does not see it. The retry then comes on a new connection, perhaps under a new epoch.
  const isRetry = hasSameBytes || (producerId >= 0 && producerId === arrival.producerId);
  return isRetry && acks !== 0 && connection !== arrival.connection ? 'sameContent' : null;
}

function hasSameRecords(a: SentBatch, b: SentBatch): boolean {
  return (
    a.recordCount === b.recordCount &&
    a.records.length > 0 &&
    a.records.every(({ key, value }, i) => key === b.records[i]?.key && value === b.records[i]?.value)
  );
}
