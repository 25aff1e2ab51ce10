import { findFirstIndex } from '#core/base/find-first-index.ts';

/** A position in a history: the sequence number of an event. A value "at" a position includes that event's effect. */
export type Seq = number;

/** The position after every event. */
export const PRESENT: Seq = Number.POSITIVE_INFINITY;

/** The position and time (epoch ms) of an event. */
export interface Stamp {
  readonly seq: Seq;
  readonly atMs: number;
}

/** Returns true if something has happened at or before a position. */
export function isBy(stamp: Pick<Stamp, 'seq'> | undefined, at: Seq): boolean {
  return stamp !== undefined && stamp.seq <= at;
}

/** Returns the number of leading items that are at or before a position. `items` must be in order. */
export function countBy(items: readonly Pick<Stamp, 'seq'>[], at: Seq): number {
  return findFirstIndex(items, ({ seq }) => seq > at);
}

/** Returns the leading items that are at or before a position. */
export function sliceBy<T extends Pick<Stamp, 'seq'>>(items: readonly T[], at: Seq): T[] {
  return items.slice(0, countBy(items, at));
}

/** Removes the items at or before `firstSeq`, but keeps the last `keptMin` items of the list in any case. */
export function trimList(items: Pick<Stamp, 'seq'>[], firstSeq: Seq, keptMin = 0): void {
  items.splice(0, Math.max(0, Math.min(countBy(items, firstSeq), items.length - keptMin)));
}

/** The values that something has had over time. */
export class Timeline<T> {
  readonly #changes: { readonly seq: Seq; readonly value: T }[] = [];

  get latest(): T | undefined {
    return this.#changes.at(-1)?.value;
  }

  /** Returns the value at a position, or undefined before the first one. */
  at(at: Seq): T | undefined {
    return this.#changes[countBy(this.#changes, at) - 1]?.value;
  }

  /** Returns the retained values up to a position, oldest first. */
  list(at: Seq): readonly T[] {
    return sliceBy(this.#changes, at).map(({ value }) => value);
  }

  /** Sets the value from `seq` on. Positions must not decrease. */
  set(seq: Seq, value: T): void {
    if (value !== this.latest) this.#changes.push({ seq, value });
  }

  /** Discards the values that had been replaced by `firstSeq`, and returns the remaining ones. */
  trim(firstSeq: Seq): readonly T[] {
    this.#changes.splice(0, Math.max(0, countBy(this.#changes, firstSeq) - 1));
    return this.#changes.map(({ value }) => value);
  }
}

/** A map that can be read at any position. A name that is deleted and used again refers to another value. */
export class TimelineMap<K, V> {
  readonly #timelines = new Map<K, Timeline<V | undefined>>();

  get(key: K, at: Seq = PRESENT): V | undefined {
    return this.#timelines.get(key)?.at(at);
  }

  /** Returns all retained values of a key, oldest first. */
  list(key: K): V[] {
    return (this.#timelines.get(key)?.list(PRESENT) ?? []).filter((value) => value !== undefined);
  }

  /** Returns the entries at a position, in the order in which their keys first appeared. */
  entries(at: Seq = PRESENT): (readonly [K, V])[] {
    return [...this.#timelines].flatMap(([key, timeline]) => {
      const value = timeline.at(at);
      return value === undefined ? [] : [[key, value] as const];
    });
  }

  /** Returns the values at a position, in the order of `entries`. */
  values(at: Seq = PRESENT): V[] {
    return this.entries(at).map(([, value]) => value);
  }

  /** Sets a key's value from `seq` on; undefined deletes it. */
  set(key: K, seq: Seq, value: V | undefined): void {
    const timeline = this.#timelines.get(key) ?? new Timeline();
    timeline.set(seq, value);
    this.#timelines.set(key, timeline);
  }

  clear(): void {
    this.#timelines.clear();
  }

  /** Discards the values that had been replaced or deleted by `firstSeq`, and returns the remaining ones. */
  trim(firstSeq: Seq): readonly V[] {
    return [...this.#timelines].flatMap(([key, timeline]) => {
      const kept = timeline.trim(firstSeq).filter((value) => value !== undefined);
      if (kept.length === 0) this.#timelines.delete(key);
      return kept;
    });
  }
}
