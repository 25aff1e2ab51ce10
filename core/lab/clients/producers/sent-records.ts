import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import type { IdentifiedList } from './producer-messages.ts';

/** The list that took another's place. */
interface Replacement {
  readonly id: string;
  /** The number of first records that the two have in common. */
  readonly sharedCount: number;
}

/**
 * Follows how far each list has been sent, and which list replaced it. An experiment keeps every list that it sent from, but neither an
 * export nor another run may have a record that the user removed without sending it.
 */
export class SentRecords {
  /** How many first records of each list have all been sent, from it or from the lists before it. */
  readonly #counts = new Map<string, number>();
  /** The lists whose first record has given its key to a tombstone. */
  readonly #keyedIds = new Set<string>();
  readonly #replacements = new Map<string, Replacement>();

  /** Notes that a list's records were sent, up to but not including `to`. */
  add(id: string, from: number, to: number): void {
    // A producer can have sent from a list just before it learnt of an edit.
    for (const version of this.#listVersions(id)) {
      const count = this.#counts.get(version.id) ?? 0;
      if (from <= count) this.#counts.set(version.id, Math.max(count, Math.min(to, version.sharedCount)));
    }
  }

  /** Notes that a tombstone had the key of a list's first record. */
  addFirstKey(id: string): void {
    this.#keyedIds.add(id);
  }

  /** Notes that a producer's list was replaced by a new one. */
  replace(former: IdentifiedList, next: IdentifiedList): void {
    const differing = former.records.findIndex(
      (record, index) => !hasSameContents(record, next.records[index]),
    );
    const sharedCount = differing < 0 ? former.records.length : differing;
    this.#replacements.set(former.id, { id: next.id, sharedCount });
    this.add(former.id, 0, this.#counts.get(former.id) ?? 0);
  }

  /**
   * Returns a list with null for each record from the first one that was not sent and that its producer no longer has.
   * @param presentIds The lists that producers have now.
   */
  omitRemoved(
    { id, records }: IdentifiedList,
    presentIds: readonly (string | undefined)[],
  ): (ListRecord | null)[] {
    let end = 0;
    for (const version of this.#listVersions(id)) {
      const count = presentIds.includes(version.id) ? Infinity : (this.#counts.get(version.id) ?? 0);
      end = Math.max(end, Math.min(count, version.sharedCount));
    }
    const tombstone =
      records[0] && this.#keyedIds.has(id) ? { ...records[0], value: null, headers: [] } : null;
    return records.map((record, index) => (index < end ? record : index === 0 ? tombstone : null));
  }

  /** Yields a list and those that replaced it in turn, each with the number of first records that it still has of that list. */
  *#listVersions(id: string): Generator<Replacement, void> {
    let version: Replacement | undefined = { id, sharedCount: Infinity };
    while (version) {
      yield version;
      const next = this.#replacements.get(version.id);
      version = next && { id: next.id, sharedCount: Math.min(version.sharedCount, next.sharedCount) };
    }
  }
}

/** Ignores the records' destinations, and a key that is only a part of the value, such as a field that the user has chosen. */
function hasSameContents(a: ListRecord, b: ListRecord | undefined): boolean {
  const format = ({ key, value, headers }: ListRecord) => {
    const isInValue = typeof key === 'string' && typeof value === 'string' && value.includes(key);
    return JSON.stringify([isInValue ? null : key, value, headers]);
  };
  return b !== undefined && format(a) === format(b);
}
