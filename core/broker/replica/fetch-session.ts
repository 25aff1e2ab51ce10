import type { Clock } from '#core/base/clock.ts';
import type { Random } from '#core/base/random.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { FetchedPartition, PartitionFetch } from './replica-manager.ts';

const INVALID_SESSION_ID = 0;
const INITIAL_EPOCH = 0;
const FINAL_EPOCH = -1;
const EPOCH_MAX = 2147483647;
/** A session that is unused for this long can be evicted. */
const EVICTION_MS = 120_000;
/** Maximum number of partitions in all sessions together. */
const CACHED_PARTITIONS_MAX = 100_000;

/** A partition in a session, with the offsets last returned to the client. */
interface CachedPartition extends PartitionFetch {
  highWatermark: number;
  logStartOffset: number;
}

interface FetchSession {
  readonly id: number;
  readonly usesTopicIds: boolean;
  /** The epoch that the next request must carry. */
  epoch: number;
  lastUsedMs: number;
  /** The session's partitions, in read order. */
  readonly partitions: Map<string, CachedPartition>;
}

/** The session-related fields of a Fetch request. */
export interface FetchSessionRequest {
  readonly sessionId: number;
  readonly sessionEpoch: number;
  readonly usesTopicIds: boolean;
  readonly partitions: readonly PartitionFetch[];
  readonly forgotten: readonly {
    readonly topic: string | undefined;
    readonly topicId: string;
    readonly partition: number;
  }[];
}

export type FetchSessionError =
  'FETCH_SESSION_ID_NOT_FOUND' | 'INVALID_FETCH_SESSION_EPOCH' | 'FETCH_SESSION_TOPIC_ID_ERROR';

/** The partitions to include in a Fetch response, and the session ID (0 for none). */
export interface FetchSessionResponse {
  readonly sessionId: number;
  readonly partitions: readonly { readonly requested: PartitionFetch; readonly fetched: FetchedPartition }[];
}

/** Determines which partitions one Fetch request reads and which of them the response includes. */
export interface FetchContext {
  readonly partitions: readonly PartitionFetch[];
  /** Updates the session and builds the response data. `fetched` is parallel to `partitions`. */
  buildResponse(fetched: readonly FetchedPartition[]): FetchSessionResponse;
}

/**
 * The cache of incremental fetch sessions. A session stores the partitions that a client fetches, so that later
 * requests and responses contain only changes.
 * @see Kafka's `FetchSession`, `FetchManager`, `FetchContext`, KIP-227
 */
export class FetchSessionCache {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #slots: number;
  /** Sessions by ID, least recently used first. */
  readonly #sessions = new Map<number, FetchSession>();

  /** @param slots The value of `max.incremental.fetch.session.cache.slots`. */
  constructor(clock: Clock, random: Random, slots: number) {
    this.#clock = clock;
    this.#random = random;
    this.#slots = slots;
  }

  get size(): number {
    return this.#sessions.size;
  }

  /** Returns the partitions of a session, which its incremental requests omit. */
  listPartitions(sessionId: number): readonly PartitionFetch[] | undefined {
    const session = this.#sessions.get(sessionId);
    return session && [...session.partitions.values()];
  }

  /** Returns the fetch context for a request, or a session error. */
  newContext(request: FetchSessionRequest): FetchContext | { readonly error: FetchSessionError } {
    const { sessionId, sessionEpoch } = request;
    if (sessionEpoch === INITIAL_EPOCH || sessionEpoch === FINAL_EPOCH) {
      this.#sessions.delete(sessionId);
      return sessionEpoch === INITIAL_EPOCH
        ? this.#createFullContext(request)
        : createSessionlessContext(request);
    }
    const session = this.#sessions.get(sessionId);
    if (session === undefined) return { error: 'FETCH_SESSION_ID_NOT_FOUND' };
    if (session.epoch !== sessionEpoch) return { error: 'INVALID_FETCH_SESSION_EPOCH' };
    if (session.usesTopicIds !== request.usesTopicIds) return { error: 'FETCH_SESSION_TOPIC_ID_ERROR' };
    const added = request.partitions.filter(
      (requested) => !session.partitions.has(toPartitionKey(requested)),
    );
    if (this.#hasRoomFor(added.length)) return this.#createIncrementalContext(session, request);
    this.#sessions.delete(sessionId);
    return { error: 'FETCH_SESSION_ID_NOT_FOUND' };
  }

  #hasRoomFor(partitionCount: number): boolean {
    if (partitionCount === 0) return true;
    let total = partitionCount;
    for (const { partitions } of this.#sessions.values()) total += partitions.size;
    return total <= CACHED_PARTITIONS_MAX;
  }

  /** Creates the context of a full fetch. The session is created when the response is built. */
  #createFullContext(request: FetchSessionRequest): FetchContext {
    const { partitions } = request;
    return {
      partitions,
      buildResponse: (fetched) => ({
        sessionId: this.#maybeCreateSession(request, fetched),
        partitions: partitions.map((requested, i) => ({
          requested,
          fetched: fetched[i] as FetchedPartition,
        })),
      }),
    };
  }

  /** Creates a session, as Kafka does even for a request without partitions. Returns 0 if the cache is full. */
  #maybeCreateSession(request: FetchSessionRequest, fetched: readonly FetchedPartition[]): number {
    if (!this.#ensureFreeSlot(request.partitions.length)) return INVALID_SESSION_ID;
    const session: FetchSession = {
      id: this.#newSessionId(),
      usesTopicIds: request.usesTopicIds,
      epoch: 1,
      lastUsedMs: this.#clock.monotonicMs(),
      partitions: new Map(),
    };
    request.partitions.forEach((requested, i) => {
      const { highWatermark, logStartOffset, error } = fetched[i] as FetchedPartition;
      session.partitions.set(toPartitionKey(requested), {
        ...requested,
        highWatermark: error === 'NONE' ? highWatermark : -1,
        logStartOffset,
      });
    });
    this.#sessions.set(session.id, session);
    return session.id;
  }

  #ensureFreeSlot(partitionCount: number): boolean {
    while (this.#sessions.size >= this.#slots || !this.#hasRoomFor(partitionCount)) {
      const [oldest] = this.#sessions.values();
      if (oldest === undefined || this.#clock.monotonicMs() - oldest.lastUsedMs < EVICTION_MS) return false;
      this.#sessions.delete(oldest.id);
    }
    return true;
  }

  #newSessionId(): number {
    let id = INVALID_SESSION_ID;
    while (id === INVALID_SESSION_ID || this.#sessions.has(id)) id = this.#random.nextInt(EPOCH_MAX) + 1;
    return id;
  }

  #createIncrementalContext(session: FetchSession, request: FetchSessionRequest): FetchContext {
    for (const requested of request.partitions) {
      const cached = session.partitions.get(toPartitionKey(requested));
      const { highWatermark, logStartOffset } = cached ?? { highWatermark: -1, logStartOffset: -1 };
      session.partitions.set(toPartitionKey(requested), { ...requested, highWatermark, logStartOffset });
    }
    for (const forgotten of request.forgotten) session.partitions.delete(toPartitionKey(forgotten));
    if (session.partitions.size === 0) {
      this.#sessions.delete(session.id);
      return createSessionlessContext({ ...request, partitions: [] });
    }
    session.epoch = session.epoch === EPOCH_MAX ? 1 : session.epoch + 1;
    session.lastUsedMs = this.#clock.monotonicMs();
    this.#sessions.delete(session.id);
    this.#sessions.set(session.id, session);
    const partitions = [...session.partitions.values()];
    return {
      partitions,
      buildResponse: (fetched) => ({
        sessionId: session.id,
        partitions: partitions
          .map((requested, i) => ({ requested, fetched: fetched[i] as FetchedPartition }))
          .filter((pair) => maybeUpdateResponseData(session, pair.requested, pair.fetched)),
      }),
    };
  }
}

/** Returns whether an incremental response must include the partition, and updates its cached offsets. */
function maybeUpdateResponseData(
  session: FetchSession,
  requested: CachedPartition,
  fetched: FetchedPartition,
): boolean {
  const { error, highWatermark, logStartOffset, records, divergingEpoch } = fetched;
  const mustRespond =
    records.length > 0 ||
    highWatermark !== requested.highWatermark ||
    logStartOffset !== requested.logStartOffset ||
    divergingEpoch !== undefined ||
    error !== 'NONE';
  // After an error, cache a high watermark of −1, so that the next response includes the partition.
  requested.highWatermark = error === 'NONE' ? highWatermark : -1;
  requested.logStartOffset = logStartOffset;
  const key = toPartitionKey(requested);
  if (records.length > 0 && session.partitions.get(key) === requested) {
    // Move the partition to the end so that the others are read first next time.
    session.partitions.delete(key);
    session.partitions.set(key, requested);
  }
  return mustRespond;
}

function createSessionlessContext({ partitions }: FetchSessionRequest): FetchContext {
  return {
    partitions,
    buildResponse: (fetched) => ({
      sessionId: INVALID_SESSION_ID,
      partitions: partitions.map((requested, i) => ({ requested, fetched: fetched[i] as FetchedPartition })),
    }),
  };
}

function toPartitionKey(partition: {
  readonly topic: string | undefined;
  readonly topicId: string;
  readonly partition: number;
}): string {
  const { topic, topicId } = partition;
  return `${topicId === ZERO_UUID ? topic : topicId}/${partition.partition}`;
}
