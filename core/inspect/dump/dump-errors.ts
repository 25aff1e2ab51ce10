import { sortInHashMapOrder } from './java-compat.ts';

const INITIAL_CAPACITY = 64;

/** A compact list of int64 pairs, because a compacted log can have millions of gaps. */
export class LongPairs {
  #values = new BigInt64Array(INITIAL_CAPACITY);
  #size = 0;
  #isAscending = true;

  add(key: bigint, value: bigint): void {
    if (this.#size === this.#values.length) {
      const grown = new BigInt64Array(this.#size * 2);
      grown.set(this.#values);
      this.#values = grown;
    }
    const last = this.#size - 2;
    if (last >= 0 && this.#key(last) >= key) this.#isAscending = false;
    this.#values[this.#size] = key;
    this.#values[this.#size + 1] = value;
    this.#size += 2;
  }

  #key(at: number): bigint {
    return this.#values[at] as bigint;
  }

  #pair(at: number): readonly [bigint, bigint] {
    return [this.#key(at), this.#values[at + 1] as bigint];
  }

  /** Yields the pairs in insertion order. */
  *inOrder(): Generator<readonly [bigint, bigint]> {
    for (let at = 0; at < this.#size; at += 2) yield this.#pair(at);
  }

  /** Yields the pairs sorted by key. For duplicate keys, the last one wins. */
  *byKey(direction: 'ascending' | 'descending'): Generator<readonly [bigint, bigint]> {
    const indexes = this.#sortIndexes();
    const count = indexes.length;
    for (let i = 0; i < count; i++) {
      yield this.#pair(indexes[direction === 'ascending' ? i : count - 1 - i] as number);
    }
  }

  #sortIndexes(): Uint32Array {
    const indexes = Uint32Array.from({ length: this.#size / 2 }, (_, i) => i * 2);
    if (this.#isAscending) return indexes;
    indexes.sort((a, b) => {
      const [left, right] = [this.#key(a), this.#key(b)];
      if (left !== right) return left < right ? -1 : 1;
      return a - b;
    });
    return indexes.filter(
      (at, i) => i + 1 === indexes.length || this.#key(indexes[i + 1] as number) !== this.#key(at),
    );
  }
}

/** Errors of one kind, by absolute file path. */
class ErrorsByFile {
  readonly #files = new Map<string, LongPairs>();

  getOrCreate(path: string): LongPairs {
    return this.#files.getOrInsertComputed(path, () => new LongPairs());
  }

  *entries(): Generator<readonly [string, LongPairs]> {
    for (const path of sortInHashMapOrder(this.#files.keys())) yield [path, this.getOrCreate(path)];
  }
}

/**
 * Collects non-consecutive offsets and index mismatches, which are printed after all files.
 * @see Kafka's `DumpLogSegments`, `TimeIndexDumpErrors`
 */
export class DumpErrors {
  /** Record offset → next record's offset, if not consecutive. */
  readonly nonConsecutive = new ErrorsByFile();
  /** Offset in an index → last offset of the batch it points to. */
  readonly indexMismatches = new ErrorsByFile();
  /** Indexed timestamp → maximum timestamp of the batch it points to. */
  readonly timestampMismatches = new ErrorsByFile();
  /** Indexed timestamp → previous indexed timestamp, if not increasing. */
  readonly outOfOrderTimestamps = new ErrorsByFile();
  /** Offset in a time index → last offset of the batch found for it, or −1 if there is none. */
  readonly offsetsNotFound = new ErrorsByFile();

  /** Yields the lines for stderr, in Kafka's order. */
  *lines(): Generator<string> {
    for (const [path, pairs] of this.indexMismatches.entries()) {
      yield `Mismatches in :${path}`;
      for (const [offset, found] of pairs.byKey('descending')) {
        yield `  Index offset: ${offset}, log offset: ${found}`;
      }
    }
    yield* this.#timeIndexLines();
    for (const [path, pairs] of this.nonConsecutive.entries()) {
      yield `Non-consecutive offsets in ${path}`;
      for (const [offset, next] of pairs.byKey('ascending')) yield `  ${offset} is followed by ${next}`;
    }
  }

  *#timeIndexLines(): Generator<string> {
    for (const [path, pairs] of this.timestampMismatches.entries()) {
      yield `Found timestamp mismatch in :${path}`;
      for (const [timestamp, found] of pairs.inOrder()) {
        yield `  Index timestamp: ${timestamp}, log timestamp: ${found}`;
      }
    }
    for (const [path, pairs] of this.outOfOrderTimestamps.entries()) {
      yield `Found out of order timestamp in :${path}`;
      for (const [timestamp, previous] of pairs.inOrder()) {
        yield `  Index timestamp: ${timestamp}, Previously indexed timestamp: ${previous}`;
      }
    }
    for (const [path, pairs] of this.offsetsNotFound.entries()) {
      yield `The following indexed offsets are not found in :${path}`;
      for (const [offset, found] of pairs.inOrder()) {
        yield `Indexed offset: ${offset}, found log offset: ${found}`;
      }
    }
  }
}
