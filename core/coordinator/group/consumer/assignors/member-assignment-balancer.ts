/**
 * Selects the least and most loaded subscribers of a topic, round-robin among equally loaded members. The caller must
 * change the selected member's assignment size by one.
 * @see Kafka's `UniformHeterogeneousAssignmentBuilder.MemberAssignmentBalancer`
 */
import { requireNonNull } from '#core/base/assert.ts';

export class MemberAssignmentBalancer {
  /** Partition count by member index, maintained by the caller. */
  readonly #sizes: readonly number[];
  #members: number[] = [];
  /** The least loaded members: [0, end), each with `count` partitions. */
  readonly #leastLoaded = { end: 0, count: 0, next: 0 };
  /** The most loaded members: [start, end), each with `count` partitions. Members from `end` on are excluded. */
  readonly #mostLoaded = { start: 0, end: 0, count: 0, next: 0 };

  constructor(sizes: readonly number[]) {
    this.#sizes = sizes;
  }

  /**
   * Resets the balancer for a non-empty member list. Returns the difference between the largest and smallest assignment
   * size.
   */
  initialize(members: readonly number[]): number {
    this.#members = [...members].sort((a, b) => this.#getSize(a) - this.#getSize(b) || a - b);
    const least = this.#sizeAt(0);
    const most = this.#sizeAt(this.#members.length - 1);
    Object.assign(this.#leastLoaded, { end: 0, count: least - 1, next: 0 });
    const end = this.#members.length;
    Object.assign(this.#mostLoaded, { start: end, end, count: most + 1, next: end - 1 });
    return most - least;
  }

  #getSize(member: number): number {
    return this.#sizes[member] ?? 0;
  }

  #sizeAt(position: number): number {
    return this.#getSize(requireNonNull(this.#members[position], 'member'));
  }

  nextLeastLoaded(): number {
    const range = this.#leastLoaded;
    if (range.next >= range.end) {
      range.count++;
      while (range.end < this.#members.length && this.#sizeAt(range.end) === range.count) range.end++;
      range.next = 0;
    }
    return requireNonNull(this.#members[range.next++], 'least loaded member');
  }

  /** Returns undefined if no member is left. */
  nextMostLoaded(): number | undefined {
    const range = this.#mostLoaded;
    if (range.next < range.start) {
      // If the whole range was excluded, the next size can be more than one smaller.
      const isExhausted = range.end <= range.start && range.start > 0;
      range.count = isExhausted ? this.#sizeAt(range.start - 1) : range.count - 1;
      while (range.start > 0 && this.#sizeAt(range.start - 1) === range.count) range.start--;
      range.next = range.end - 1;
    }
    return range.next < 0 ? undefined : this.#members[range.next--];
  }

  /** Excludes the member last returned by `nextMostLoaded`, which has no partition left to transfer. */
  excludeMostLoaded(): void {
    const range = this.#mostLoaded;
    const last = range.end - 1;
    const excluded = requireNonNull(this.#members[range.next + 1], 'most loaded member');
    this.#members[range.next + 1] = requireNonNull(this.#members[last], 'last of the range');
    this.#members[last] = excluded;
    range.end--;
  }

  get isBalanced(): boolean {
    return this.#mostLoaded.count - this.#leastLoaded.count <= 1;
  }
}
