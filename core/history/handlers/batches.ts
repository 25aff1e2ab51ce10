/**
 * Decides which attempts belong to one batch. This is the history's only inference: without idempotence, nothing in a request
 * says that it is a retry. Each link states its `Evidence`. docs/faults.md lists the duplicates that it misses.
 */

import { BoundedMap } from '#core/base/bounded-map.ts';
import { isExternalInstance, isExternalProcess } from '#core/base/external-process.ts';
import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { beginsWith, hasSameRecords, type SentBatch } from '#core/events/sent-batch.ts';
import { hasAck } from '../batch.ts';
import type { Attempt, Batch, Evidence, Request, UnrecordedReason } from '../entities.ts';
import { getCallerOutcome } from '../request.ts';
import { PRESENT, type Seq } from '../timeline.ts';
import type { ExternalClients } from './external-clients.ts';
import type { Partitions } from './partitions.ts';
import type { Requests } from './requests.ts';

/** Pairs of partition and client whose recent batches are retained. */
const SENDERS_MAX = 1_024;
/** The number of a sender's recent batches in which to look for the original of a retry. */
const BATCHES_MAX = 16;
/** The number of older batches without an ACK, of all senders. KafkaJS can send a hundred other batches before it retries one. */
const UNACKNOWLEDGED_MAX = 512;
/** The number of abandoned connections whose queued requests can be recognised after their retries. */
const ABANDONED_MAX = 64;
/** The number of recent batches, of all senders, that can be recognised in another partition. */
const MOVABLE_MAX = 1_024;
/** Without a fault, a request is taken to have been given up only after this time. */
const PATIENCE_MS_MIN = 1_000;
/** A producer can retry forever. Beyond this many attempts, those that wrote nothing are forgotten. */
const ATTEMPTS_MAX = 32;

type Arrival = EventPayload<'frame.received'>;
/** A batch that has just arrived. */
type Incoming = Pick<Attempt, 'request' | 'sent'> & { readonly arrival: Arrival };
/** The batch that an incoming one repeats. */
type Original = { readonly batch: Batch; readonly evidence: Evidence };

/** Adds an `Attempt` to a Produce request for each of its batches. */
export class Batches {
  readonly #requests: Requests;
  readonly #partitions: Partitions;
  readonly #externalClients: ExternalClients;
  /** By partition and client.id, the most recently sent last. */
  readonly #recent = new BoundedMap<string, Batch[]>(SENDERS_MAX);
  /** The batches that left `#recent` without an ACK, with their keys there. */
  readonly #older = new BoundedMap<Batch, string>(UNACKNOWLEDGED_MAX);
  /**
   * By abandoned connection, the first batches that its client has sent since. They include the retries of its queued requests, which a
   * broker can read long after those retries were acknowledged.
   */
  readonly #overtaking = new BoundedMap<
    number,
    { readonly clientId: string | null; readonly attempts: Attempt[] }
  >(ABANDONED_MAX);
  /**
   * The latest attempt by client.id, topic and records. `isRepeated` is true if it followed equal records of its program without being
   * their retry. The contents of such a program do not identify a batch.
   */
  readonly #movable = new BoundedMap<string, { readonly attempt: Attempt; readonly isRepeated: boolean }>(
    MOVABLE_MAX,
  );

  constructor(requests: Requests, partitions: Partitions, externalClients: ExternalClients) {
    this.#externalClients = externalClients;
    this.#requests = requests;
    this.#partitions = partitions;
  }

  handle({ seq, nodeId, type, data }: AnyEvent): void {
    if (type === 'frame.received') {
      const request = this.#requests.findOpen(data.frame);
      if (request !== undefined) for (const sent of data.batches) this.#addAttempt(request, data, sent);
    } else if (type === 'connection.abandoned') {
      const request = this.#requests.findAwaited(data.connection);
      if (request) this.#overtaking.set(data.connection, { clientId: request.clientId, attempts: [] });
    } else if (type === 'connection.closed') {
      this.#overtaking.delete(data.connection);
    } else if (type === 'recording.skipped' && data.produceRequests > 0) {
      this.#markUnrecorded(seq, 'gap', ({ request }) => request.clientId === data.clientId);
    } else if (type === 'log.recovered') {
      // A write can reach the disk although it fails, and then has no event.
      const recorded = this.#partitions.find(data)?.getReplica(nodeId).getOffsets(seq).logEndOffset;
      if (data.logEndOffset > (recorded ?? 0))
        this.#markUnrecorded(seq, 'recovery', ({ sent, copy }) => !copy && isSamePartition(sent, data));
    } else if (type === 'topic.deleted') {
      const isDeleted = (batch: Batch | undefined) => batch?.attempts[0]?.sent.topic === data.topic;
      for (const [key, [batch]] of this.#recent) if (isDeleted(batch)) this.#recent.delete(key);
      for (const batch of this.#older.keys()) if (isDeleted(batch)) this.#older.delete(batch);
      for (const [key, { attempt }] of this.#movable) if (isDeleted(attempt.batch)) this.#movable.delete(key);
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
    for (const batch of [...this.#older.keys(), ...this.#recent.values()].flat())
      if (batch.attempts.some(isAffected) && !hasAck(batch, seq)) batch.unrecorded ??= { seq, reason };
  }

  #addAttempt(request: Request, arrival: Arrival, sent: SentBatch): void {
    const incoming = { request, arrival, sent };
    const key = toSenderKey(incoming);
    const older = [...this.#older].flatMap(([batch, sender]) => (sender === key ? batch : []));
    const overtaking = (this.#overtaking.get(arrival.connection)?.attempts ?? []).flatMap((each) =>
      toSenderKey(each) === key ? each.batch : [],
    );
    const contentKey = this.#toContentKey(incoming);
    const equal = contentKey === undefined ? undefined : this.#movable.get(contentKey);
    const original =
      findOriginal([...overtaking, ...older, ...(this.#recent.get(key) ?? [])], incoming) ??
      (equal && !equal.isRepeated ? this.#move(equal.attempt, incoming) : undefined);
    const batch = original?.batch ?? { attempts: [] };
    const attempt: Attempt = { request, sent, batch, evidence: original?.evidence ?? null };
    request.attempts.push(attempt);
    for (const { clientId, attempts } of this.#overtaking.values())
      if (clientId === request.clientId && attempts.length < UNACKNOWLEDGED_MAX) attempts.push(attempt);
    if (batch.attempts.push(attempt) > ATTEMPTS_MAX)
      batch.attempts.splice(
        Math.max(
          0,
          batch.attempts.findIndex(({ copy }) => copy === undefined),
        ),
        1,
      );
    const previous = equal?.attempt.request;
    const isRepeated = original
      ? equal?.isRepeated === true
      : previous?.processId === request.processId || previous?.arrival?.connection === arrival.connection;
    if (contentKey !== undefined) this.#movable.set(contentKey, { attempt, isRepeated });
    const recent = this.#forget(attempt);
    const oldest = recent.push(batch) > BATCHES_MAX ? recent.shift() : undefined;
    if (oldest !== undefined && !hasAck(oldest, PRESENT)) this.#older.set(oldest, key);
  }

  /**
   * Returns the key in `#movable`, if the client may choose another partition for a retry. KafkaJS does so for records without a key. It
   * reports no software name, whereas the Java client and librdkafka do, and always keep the partition.
   */
  #toContentKey({ request: { processId, clientId }, arrival, sent }: Incoming): string | undefined {
    const isKeyless = sent.recordCrcs?.length && sent.records.every(({ key }) => key === null);
    if (!isKeyless || arrival.transactionalId !== null) return undefined;
    const mayMove =
      processId && isExternalProcess(processId) && !this.#externalClients.find(processId)?.software;
    return mayMove ? `${clientId} ${sent.topic} ${sent.contentCrc}` : undefined;
  }

  /** Replaces the batch of an attempt with one in the incoming batch's partition, if that is probably its retry. */
  #move(earlier: Attempt, incoming: Incoming): Original | undefined {
    const { arrival, sent } = incoming;
    if (isQueuedBehind(earlier, incoming)) return undefined;
    const isResent = (each: SentBatch) => isSamePartition(each, earlier.sent) && hasSameRecords(each, sent);
    if (!mayBeRebuilt(earlier) || arrival.batches.some(isResent)) return undefined;
    this.#forget(earlier);
    const { earlierCopy = earlier.batch.attempts.find(({ copy }) => copy)?.copy } = earlier.batch;
    return { batch: { attempts: [], earlierCopy }, evidence: 'sameContent' };
  }

  /** Removes an attempt's batch from the candidates for an original. Returns the other recent batches of its sender. */
  #forget(attempt: Attempt): Batch[] {
    const key = toSenderKey(attempt);
    const recent = this.#recent.get(key)?.filter((batch) => batch !== attempt.batch) ?? [];
    this.#recent.set(key, recent);
    this.#older.delete(attempt.batch);
    return recent;
  }
}

function toSenderKey({ request, sent }: Pick<Attempt, 'request' | 'sent'>): string {
  return `${partitionName(sent)} ${request.clientId}`;
}

/**
 * Returns true if an attempt may be followed by a retry with another partition or sequence number, as KafkaJS builds it. An error alone is
 * not enough, because any client's next batch can be on its way behind that attempt.
 */
function mayBeRebuilt({ request, sent, evidence }: Attempt): boolean {
  const outcome = getCallerOutcome(request, PRESENT, sent);
  return outcome === 'indeterminate' || (outcome === 'failed' && evidence === 'sameContent');
}

/** Returns the latest batch that the incoming one certainly repeats, or else the latest that it probably repeats. */
function findOriginal(candidates: readonly Batch[], incoming: Incoming): Original | undefined {
  let likely: Original | undefined;
  for (const batch of candidates.toReversed()) {
    const evidence = compare(batch, incoming);
    if (evidence === 'sameContent') likely ??= { batch, evidence };
    else if (evidence !== null) return { batch, evidence };
  }
  return likely;
}

/** Returns true if a batch waited behind an attempt on a connection that was given up. Its client had no reason yet to retry that attempt. */
function isQueuedBehind({ request: earlier, sent }: Attempt, { request, arrival }: Incoming): boolean {
  return (
    request.isLate &&
    earlier.arrival?.connection === arrival.connection &&
    getCallerOutcome(earlier, PRESENT, sent) !== 'failed'
  );
}

function compare(batch: Batch, incoming: Incoming): Evidence | null {
  const { request, arrival, sent } = incoming;
  // A late request was sent before the attempts that a broker read first.
  const earlier = batch.attempts.findLast((each) => !each.request.isLate) ?? batch.attempts.at(-1);
  if (!earlier?.request.arrival) return null;
  const isSame = hasSameRecords(earlier.sent, sent);
  if (!isSame && !beginsWith(sent, earlier.sent)) return null;
  const { producerId, producerEpoch, connection, acks } = earlier.request.arrival;
  const outcome = getCallerOutcome(earlier.request, PRESENT, earlier.sent);
  const hasSamePid = producerId >= 0 && producerId === arrival.producerId;
  const hasSameEpoch = hasSamePid && producerEpoch === arrival.producerEpoch;
  if (hasSameEpoch && isSame && earlier.sent.baseSequence === sent.baseSequence) return 'protocol';
  if (isQueuedBehind(earlier, incoming)) return null;
  if (hasSameEpoch) {
    if (!isSame) return null;
    // A new batch never has a lower sequence number than a stored one. Java lowers it for a retry if an earlier batch has failed.
    if (outcome === 'failed' && earlier.copy && sent.baseSequence < earlier.sent.baseSequence)
      return 'sameContent';
    return mayBeRebuilt(earlier) ? 'sameContent' : null;
  }
  // A transaction never sends a batch again under another epoch.
  if (arrival.transactionalId !== null || isOfOtherProgram(earlier, request)) return null;
  const hasSameBytes = earlier.sent.crc === sent.crc;
  // A late request may be read after its retry has succeeded.
  if (hasSameBytes && request.isLate) return 'sameBytes';
  if (outcome !== 'ok')
    return hasSameBytes && earlier.evidence !== 'sameContent' ? 'sameBytes' : 'sameContent';
  // An ACK can be lost where the broker does not see it. The retry then comes on a new connection, perhaps under a new epoch.
  const isRetry = isSame && (hasSameBytes || hasSamePid);
  return isRetry && acks !== 0 && connection !== arrival.connection ? 'sameContent' : null;
}

/**
 * Returns true if an attempt that has met no problem may come from another instance of the client.id. Two programs can send equal
 * records, even with equal timestamps. After a problem, the other instance may be the same program, reconnected or restarted.
 */
function isOfOtherProgram({ request: earlier, sent }: Attempt, request: Request): boolean {
  const { processId, isLate } = request;
  const isAmbiguous = processId === null || (isExternalProcess(processId) && !isExternalInstance(processId));
  if (isLate || (earlier.processId === processId && !isAmbiguous)) return false;
  const outcome = getCallerOutcome(earlier, PRESENT, sent);
  if (outcome !== 'waiting') return outcome === 'ok';
  return earlier.faults.length === 0 && !earlier.interrupted && request.atMs - earlier.atMs < PATIENCE_MS_MIN;
}
