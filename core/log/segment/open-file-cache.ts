/** An object that can release its file handles and memory at any time. */
export interface Releasable {
  release(): void;
}

/**
 * An LRU cache of the segments that have an open file and loaded indexes. It bounds memory and file descriptor use with
 * thousands of partitions.
 */
export class OpenFileCache {
  readonly #max: number;
  /** Least recently used first. */
  readonly #owners = new Set<Releasable>();
  #latest: Releasable | undefined;

  /** @param max The capacity, at least 1. */
  constructor(max: number) {
    this.#max = max;
  }

  get size(): number {
    return this.#owners.size;
  }

  /** Marks `owner` as most recently used, evicting the least recently used owner if the cache is full. */
  touch(owner: Releasable): void {
    if (owner === this.#latest) return;
    this.#latest = owner;
    this.#owners.delete(owner);
    this.#owners.add(owner);
    if (this.#owners.size <= this.#max) return;
    const [oldest] = this.#owners;
    if (oldest === undefined) return;
    this.#owners.delete(oldest);
    oldest.release();
  }

  /** Releases and removes every owner. */
  releaseAll(): void {
    for (const owner of this.#owners) owner.release();
    this.#owners.clear();
    this.#latest = undefined;
  }

  /** Removes an owner that has already closed its files. */
  remove(owner: Releasable): void {
    this.#owners.delete(owner);
    if (this.#latest === owner) this.#latest = undefined;
  }
}
