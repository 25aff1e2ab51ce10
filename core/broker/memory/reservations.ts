import type { Clock } from '#core/base/clock.ts';

/** A claim on memory that is about to be allocated. */
export interface Reservation {
  readonly purpose: 'request' | 'decompression';
  readonly bytes: number;
  /** The connection or request that needs the memory. Waiting owners are served round-robin, so none can starve the others. */
  readonly owner: object;
  /** Called when a reservation that had to wait is granted. */
  onGranted(): void;
  /** Called on a granted reservation every `CONTENTION_INTERVAL_MS` while other reservations are waiting. */
  onContention?(): void;
}

/** Interval between the calls of `Reservation.onContention`. */
export const CONTENTION_INTERVAL_MS = 500;
/** The `onContention` calls are skipped if their timer fires more than this many ms late. */
const TIMER_LAG_MS_MAX = 100;

/**
 * Grants memory up to a capacity and queues the reservations that do not fit.
 *
 * One reservation per `Reservation.purpose` may exceed the capacity at a time. A reservation of any size is therefore
 * granted eventually, without blocking smaller ones, and requests that fill the capacity can still be decompressed.
 */
export class Reservations {
  readonly #clock: Clock;
  readonly #granted = new Set<Reservation>();
  /** The granted reservation of each purpose that exceeds the capacity. */
  readonly #overdrafts = new Map<Reservation['purpose'], Reservation>();
  /** The waiting reservations by owner, next owner first. */
  readonly #queues = new Map<object, Set<Reservation>>();
  #freeBytes: number;
  #isCheckScheduled = false;

  constructor(clock: Clock, capacityBytes: number) {
    this.#clock = clock;
    this.#freeBytes = capacityBytes;
  }

  /** Returns true if the reservation is granted at once. Otherwise it waits. */
  reserve(reservation: Reservation): boolean {
    if (this.#tryGrant(reservation)) return true;
    const { owner } = reservation;
    this.#queues.set(owner, (this.#queues.get(owner) ?? new Set<Reservation>()).add(reservation));
    this.#scheduleContentionCheck();
    return false;
  }

  isGranted(reservation: Reservation): boolean {
    return this.#granted.has(reservation);
  }

  /** Frees a granted reservation's memory, or withdraws a reservation that is still waiting. */
  release(reservation: Reservation): void {
    if (!this.#granted.delete(reservation)) this.#dequeue(reservation);
    else if (this.#overdrafts.get(reservation.purpose) === reservation)
      this.#overdrafts.delete(reservation.purpose);
    else this.#freeBytes += reservation.bytes;
    if (this.#queues.size > 0) this.#grantWaiting();
  }

  #tryGrant(reservation: Reservation): boolean {
    if (reservation.bytes <= this.#freeBytes) this.#freeBytes -= reservation.bytes;
    else if (this.#overdrafts.has(reservation.purpose)) return false;
    else this.#overdrafts.set(reservation.purpose, reservation);
    this.#granted.add(reservation);
    return true;
  }

  #grantWaiting(): void {
    const granted: Reservation[] = [];
    // An owner whose reservation is granted moves to the end of the map, so this loop visits it again.
    for (const [owner, queue] of this.#queues) {
      const [next] = queue;
      if (next === undefined || !this.#tryGrant(next)) continue;
      granted.push(next);
      this.#dequeue(next);
      if (this.#queues.delete(owner)) this.#queues.set(owner, queue);
    }
    for (const reservation of granted) reservation.onGranted();
  }

  #dequeue(reservation: Reservation): void {
    const queue = this.#queues.get(reservation.owner);
    queue?.delete(reservation);
    if (queue?.size === 0) this.#queues.delete(reservation.owner);
  }

  #scheduleContentionCheck(): void {
    if (this.#isCheckScheduled) return;
    this.#isCheckScheduled = true;
    const dueMs = this.#clock.monotonicMs() + CONTENTION_INTERVAL_MS;
    this.#clock.schedule(CONTENTION_INTERVAL_MS, () => {
      this.#isCheckScheduled = false;
      // Skip the check if the timer is late: the broker was too busy to read its sockets, so clients would wrongly
      // appear slow.
      const holders = this.#clock.monotonicMs() - dueMs > TIMER_LAG_MS_MAX ? [] : [...this.#granted];
      for (const reservation of holders) if (this.#queues.size > 0) reservation.onContention?.();
      if (this.#queues.size > 0) this.#scheduleContentionCheck();
    });
  }
}
