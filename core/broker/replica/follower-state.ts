/** The position that a follower reports for one partition in a Fetch request. */
export interface FollowerFetch {
  readonly brokerEpoch: number;
  readonly fetchOffset: number;
  readonly logStartOffset: number;
}

/**
 * Returns the purgatory key of a follower's fetches. One key covers all its partitions, which keeps a long
 * poll cheap.
 */
export function getFollowerPurgatoryKey(nodeId: number): string {
  return `follower/${nodeId}`;
}

/**
 * The leader's record of one follower. Offsets and the broker epoch are −1 until its first fetch in the
 * leader epoch.
 * @see Kafka's `Replica`
 */
export class FollowerState {
  readonly nodeId: number;
  readonly purgatoryKey: string;
  brokerEpoch = -1;
  logStartOffset = -1;
  logEndOffset = -1;
  /** The latest monotonic time up to which the follower has all of the leader's records. */
  lastCaughtUpMs: number;
  #lastFetchMs = Number.NEGATIVE_INFINITY;
  #leaderEndOffsetAtLastFetch = Number.POSITIVE_INFINITY;

  constructor(nodeId: number, lastCaughtUpMs: number) {
    this.nodeId = nodeId;
    this.purgatoryKey = getFollowerPurgatoryKey(nodeId);
    this.lastCaughtUpMs = lastCaughtUpMs;
  }

  /** Records a fetch. Returns whether the follower's offsets have changed. */
  update(
    { brokerEpoch, fetchOffset, logStartOffset }: FollowerFetch,
    leaderEndOffset: number,
    nowMs: number,
  ): boolean {
    if (fetchOffset >= leaderEndOffset) this.lastCaughtUpMs = nowMs;
    // Under constant load, a follower only ever reaches the offset at which the leader's log ended one fetch
    // earlier.
    else if (fetchOffset >= this.#leaderEndOffsetAtLastFetch)
      this.lastCaughtUpMs = Math.max(this.lastCaughtUpMs, this.#lastFetchMs);
    const hasMoved = fetchOffset !== this.logEndOffset || logStartOffset !== this.logStartOffset;
    this.brokerEpoch = brokerEpoch;
    this.logStartOffset = logStartOffset;
    this.logEndOffset = fetchOffset;
    this.#lastFetchMs = nowMs;
    this.#leaderEndOffsetAtLastFetch = leaderEndOffset;
    return hasMoved;
  }
}
