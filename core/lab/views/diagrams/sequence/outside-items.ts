import type { Entry } from '#core/history/entry.ts';
import type { SequenceItem } from '#core/lab-api/views/sequence-views.ts';

const IDS_MAX = 4;

type Observed = Entry<'commandObserved'>;

/** Adds the rows for what a fault search observed outside Kafka, through the user's commands and the database proxy. */
export class OutsideItems {
  readonly #items: SequenceItem[];
  readonly #storedIds = new Set<string>();
  /** The row for each client's current run of failed commands. */
  readonly #failures = new Map<number, SequenceItem<'submitted'>>();

  /** @param items The diagram's rows, oldest first, which this changes. */
  constructor(items: SequenceItem[]) {
    this.#items = items;
  }

  /** @param client The index of the instance's lifeline, or −1 if it has none. */
  add(entry: Observed, client: number): void {
    const { seq, atMs, observation } = entry;
    const { kind: outcome, id } = observation;
    if (outcome === 'stored') this.#addRow(entry);
    else if (client >= 0) {
      const item = { kind: 'submitted', seq, atMs, client, outcome, ids: [id], count: 1 } as const;
      if (outcome === 'failed' && this.#removeIdleStart(client, id)) this.#addFailure(item);
      else {
        if (outcome !== 'sent') this.#failures.delete(client);
        this.#items.push(item);
      }
    }
  }

  addDatabase({ seq, atMs, change }: Entry<'databaseChanged'>): void {
    this.#items.push({ kind: 'database', seq, atMs, change });
  }

  /** Consecutive rows share an item. */
  #addRow({ seq, atMs, observation: { id } }: Observed): void {
    const isRepeated = this.#storedIds.has(id);
    const last = this.#items.at(-1);
    const earlier = last?.kind === 'rowsRead' && last.isRepeated === isRepeated ? last : undefined;
    this.#storedIds.add(id);
    if (earlier) this.#items.pop();
    this.#items.push({ kind: 'rowsRead', seq, atMs, isRepeated, ...appendIds(earlier, [id]) });
  }

  /** Removes the row at which a command began, unless the client has produced since then. Returns whether it did. */
  #removeIdleStart(client: number, id: string): boolean {
    const index = this.#items.findLastIndex((item) =>
      item.kind === 'request'
        ? item.from === client && item.api === 'Produce'
        : item.kind === 'submitted' && item.outcome === 'sent' && item.ids[0] === id,
    );
    const isIdle = this.#items[index]?.kind === 'submitted';
    if (isIdle) this.#items.splice(index, 1);
    return isIdle;
  }

  /** Commands fail until a starting instance listens. They share one row, which moves down as it grows. */
  #addFailure(item: SequenceItem<'submitted'>): void {
    const earlier = this.#failures.get(item.client);
    const merged = { ...item, ...appendIds(earlier, item.ids) };
    if (earlier) this.#items.splice(this.#items.lastIndexOf(earlier), 1);
    this.#items.push(merged);
    this.#failures.set(item.client, merged);
  }
}

function appendIds(earlier: SequenceItem<'submitted' | 'rowsRead'> | undefined, ids: readonly string[]) {
  return {
    ids: [...(earlier?.ids ?? []), ...ids].slice(0, IDS_MAX),
    count: (earlier?.count ?? 0) + ids.length,
  };
}
