import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { StartVerificationOptions } from '../log-types.ts';

interface VerificationEntry {
  readonly guard: object;
  readonly createdAtMs: number;
  /** The lowest sequence number seen during verification. Batches with a higher one must not be appended first. */
  lowestSequence: number;
  epoch: number;
  readonly supportsEpochBump: boolean;
}

/** The fields of a pending verification that sequence validation uses. */
export type PendingVerification = Pick<VerificationEntry, 'lowestSequence' | 'supportsEpochBump'>;

/**
 * Tracks transactions whose first batch is waiting for verification by the coordinator (KIP-890).
 *
 * Guards are compared by identity. If a transaction ends and another starts during verification, the guard changes, so
 * a late response cannot reopen the old one. A transactional append clears the producer's entry.
 * @see Kafka's `VerificationStateEntry`, `VerificationGuard`
 */
export class VerificationState {
  readonly #entries = new Map<number, VerificationEntry>();

  /** Returns the guard of the producer's pending verification, creating one if necessary. */
  start(request: StartVerificationOptions, nowMs: number): object {
    const { producerId, producerEpoch: epoch, baseSequence, supportsEpochBump } = request;
    const entry = this.#entries.get(producerId);
    if (entry === undefined) {
      const guard = {};
      this.#entries.set(producerId, {
        guard,
        createdAtMs: nowMs,
        lowestSequence: baseSequence,
        epoch,
        supportsEpochBump,
      });
      return guard;
    }
    if (epoch > entry.epoch) {
      entry.epoch = epoch;
      entry.lowestSequence = baseSequence;
    } else if (epoch === entry.epoch && baseSequence < entry.lowestSequence) {
      entry.lowestSequence = baseSequence;
    }
    return entry.guard;
  }

  findPending(producerId: number): PendingVerification | undefined {
    return this.#entries.get(producerId);
  }

  matchesGuard(producerId: number, guard: object | undefined): boolean {
    return guard !== undefined && this.#entries.get(producerId)?.guard === guard;
  }

  /**
   * Clears the producer's entry after a transactional batch is accepted. Under transaction version 2, a marker with the
   * entry's epoch does not clear the entry, which belongs to the next transaction.
   */
  maybeClear(batch: RecordBatch): void {
    const entry = this.#entries.get(batch.producerId);
    if (entry === undefined) return;
    if (batch.isControl && entry.supportsEpochBump && entry.epoch === batch.producerEpoch) return;
    this.#entries.delete(batch.producerId);
  }

  /** Removes all entries. A follower's appends do not update them, so they would be stale when it leads again. */
  clear(): void {
    this.#entries.clear();
  }

  /** Removes entries older than `expirationMs`. */
  expire(nowMs: number, expirationMs: number): void {
    for (const [producerId, entry] of this.#entries) {
      if (nowMs - entry.createdAtMs >= expirationMs) this.#entries.delete(producerId);
    }
  }
}
