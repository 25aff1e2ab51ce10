import type { ErrorName } from '#core/protocol/errors.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';

const INITIAL_EPOCH = 0;
const FINAL_EPOCH = -1;
const NO_SESSION = 0;
const MAX_EPOCH = 2147483647;

/** The fetch parameters for one partition. */
export interface FetchPartition {
  readonly topic: string;
  readonly partition: number;
  readonly key: string;
  /** All zeroes when unknown. */
  readonly topicId: string;
  readonly fetchOffset: number;
  readonly currentLeaderEpoch: number;
  readonly maxBytes: number;
}

/** The session fields and partitions of the next Fetch request. */
export interface FetchPlan {
  readonly sessionId: number;
  readonly sessionEpoch: number;
  readonly toSend: readonly FetchPartition[];
  readonly toForget: readonly FetchPartition[];
  /** True if every partition in the session has a topic ID. */
  readonly canUseTopicIds: boolean;
}

/**
 * Tracks the client side of an incremental fetch session with one broker.
 *
 * A session starts with a full fetch (epoch 0). Each later request carries the next epoch and only the added, changed
 * and removed partitions. After a failed request, the next fetch is a full one.
 * @see Kafka's `FetchSessionHandler`, KIP-227
 */
export class FetchSessionHandler {
  #sessionId = NO_SESSION;
  #epoch = INITIAL_EPOCH;
  #partitions = new Map<string, FetchPartition>();

  /** 0 while there is no session. */
  get sessionId(): number {
    return this.#sessionId;
  }
  /** Returns the most recent fetch parameters for a partition. */
  partition(key: string): FetchPartition | undefined {
    return this.#partitions.get(key);
  }
  topicName(topicId: string): string | undefined {
    for (const { topicId: id, topic } of this.#partitions.values()) if (id === topicId) return topic;
    return undefined;
  }

  /** Builds the next request and replaces the session's partitions with `partitions`. */
  plan(partitions: readonly FetchPartition[]): FetchPlan {
    const isFull = this.#epoch === INITIAL_EPOCH || this.#epoch === FINAL_EPOCH;
    const next = new Map(partitions.map((partition) => [partition.key, partition]));
    const previous = this.#partitions;
    this.#partitions = next;
    const canUseTopicIds = partitions.every(({ topicId }) => topicId !== ZERO_UUID);
    const sessionFields = { sessionId: this.#sessionId, sessionEpoch: this.#epoch, canUseTopicIds };
    if (isFull) return { ...sessionFields, toSend: partitions, toForget: [] };
    const toForget = [...previous.values()].filter((old) => {
      const current = next.get(old.key);
      // A recreated topic has a new topic ID, so remove the old entry.
      return current === undefined || current.topicId !== old.topicId;
    });
    const toSend = partitions.filter((partition) => !isUnchanged(previous.get(partition.key), partition));
    const hadTopicIds = [...previous.values()].every(({ topicId }) => topicId !== ZERO_UUID);
    return { ...sessionFields, toSend, toForget, canUseTopicIds: canUseTopicIds && hadTopicIds };
  }

  /** Updates the session ID and epoch after a successful response. */
  handleResponse(sessionId: number): void {
    if (sessionId === NO_SESSION) {
      this.#reset(NO_SESSION);
    } else {
      this.#sessionId = sessionId;
      this.#epoch = this.#epoch >= MAX_EPOCH ? 1 : Math.max(this.#epoch, INITIAL_EPOCH) + 1;
    }
  }

  /** Resets the session after a top-level error or a lost response, because the broker's epoch is then unknown. */
  handleError(error: ErrorName): void {
    this.#reset(error === 'FETCH_SESSION_ID_NOT_FOUND' ? NO_SESSION : this.#sessionId);
  }

  /** Returns the request that closes the session, or `undefined` if there is no session. */
  close(): FetchPlan | undefined {
    if (this.#sessionId === NO_SESSION) return undefined;
    const sessionId = this.#sessionId;
    const canUseTopicIds = [...this.#partitions.values()].every(({ topicId }) => topicId !== ZERO_UUID);
    this.#reset(NO_SESSION);
    return { sessionId, sessionEpoch: FINAL_EPOCH, toSend: [], toForget: [], canUseTopicIds };
  }

  /** Makes the next fetch a full one. A non-zero `sessionId` also closes that session on the broker. */
  #reset(sessionId: number): void {
    this.#sessionId = sessionId;
    this.#epoch = INITIAL_EPOCH;
  }
}

function isUnchanged(previous: FetchPartition | undefined, current: FetchPartition): boolean {
  return (
    previous !== undefined &&
    previous.topicId === current.topicId &&
    previous.fetchOffset === current.fetchOffset &&
    previous.currentLeaderEpoch === current.currentLeaderEpoch &&
    previous.maxBytes === current.maxBytes
  );
}
