import { ignoreDiskError } from '#core/base/disk-error.ts';
import type { Platform } from '#core/base/platform.ts';
import { Task } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import {
  formatListLine,
  type ListSetting,
  RECENT_LISTS_MAX,
  type RecentList,
} from '#core/lab-api/records/list-setting.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import { recordMessage } from '#core/lab-api/texts/record-messages.ts';
import { readListFile } from '#core/snapshot/archive/list-file.ts';

const LIST_FILE = /^fencepost-records-(\w+)\.ndjson$/;
const RECORDS_PER_WRITE = 250;

/**
 * The lists of a lab's producers, by ID. A list never changes, and the instances of a producer share it. If the lab keeps its clients, each
 * list is also a file beside them. Nothing refers to a file until it is complete and durable, so a crash can leave only an unused one.
 */
export class RecordLists {
  /** Where the lists are stored. Without it, they are only in memory. */
  directory: string | undefined;
  /** The lists that are kept even if no producer has them, because a step of the experiment does. */
  readonly heldIds = new Set<string>();
  /** How far any producer has got in each list. Each record before that has been sent, from it or from an earlier version, unless it is `skipped`. */
  readonly sentCounts = new Map<string, number>();
  /** The lowest position from which any producer has sent in each list. */
  readonly sentStarts = new Map<string, number>();
  /** The last lists that producers were given, newest first. They outlast their producers. */
  recent: readonly RecentList[] = [];
  readonly #platform: Platform;
  readonly #loaded = new Map<string, readonly ListRecord[]>();
  readonly #writing = new Set<string>();
  /** See `spareUnused`. */
  #sparedIds: readonly string[] = [];

  constructor(platform: Platform) {
    this.#platform = platform;
  }

  /** Returns a list that has been added or loaded. */
  find(id: string): readonly ListRecord[] | undefined {
    return this.#loaded.get(id);
  }

  /** Returns the positions between which records of a list have been sent since the lab started. */
  describeSent(id: string): { readonly sentFrom: number; readonly sentCount: number } {
    const sentCount = this.sentCounts.get(id) ?? 0;
    return { sentFrom: this.sentStarts.get(id) ?? sentCount, sentCount };
  }

  /** Returns a list, which is read at its first use. @throws {LabError} If its file is missing or damaged. */
  async load({ id, count }: Pick<ListSetting, 'id' | 'count'>): Promise<readonly ListRecord[]> {
    const { disk, clock } = this.#platform;
    const loaded = this.find(id);
    if (loaded) return loaded;
    const stored = this.directory ? await readListFile(disk, this.#toPath(id), new Task({ clock })) : [];
    const records = stored.filter((record) => record !== null);
    if (records.length !== count) throw labError('BAD_INPUT', recordMessage('records.corrupt'));
    this.#loaded.set(id, records);
    return records;
  }

  /** Adds a list to a lab that does not store them. */
  keep(id: string, records: readonly ListRecord[]): void {
    this.#loaded.set(id, records);
  }

  /** Stores a list, and passes its ID to `use`, which must give it to a producer before it returns. @throws The disk's error. */
  async add(records: readonly ListRecord[], use: (id: string) => void): Promise<void> {
    const id = this.#createId();
    this.#writing.add(id);
    try {
      if (this.directory) await this.#write(id, records);
    } catch (error) {
      this.#remove(id);
      throw error;
    } finally {
      this.#writing.delete(id);
    }
    this.keep(id, records);
    use(id);
  }

  /** Offers a list to later producers, in place of an earlier version of it. `formerId` is the list that it has replaced. */
  offer(list: RecentList, formerId: string | undefined): void {
    const isVersion = ({ id, name, count, firstLabel }: RecentList) =>
      name === list.name && (id === formerId || (count === list.count && firstLabel === list.firstLabel));
    this.recent = [list, ...this.recent.filter((each) => !isVersion(each))].slice(0, RECENT_LISTS_MAX);
  }

  /** Removes every list that is not in use. */
  prune(usedIds: readonly (string | undefined)[]): void {
    const kept = new Set([...usedIds, ...this.#writing, ...this.heldIds, ...this.#sparedIds]);
    for (const { id } of this.recent) kept.add(id);
    for (const id of [...this.#loaded.keys(), ...this.#listStoredIds()]) if (!kept.has(id)) this.#remove(id);
  }

  /** Keeps the files that are not in use now from `prune`, because they can belong to producers that could not be restored. */
  spareUnused(usedIds: readonly (string | undefined)[]): void {
    this.#sparedIds = this.#listStoredIds().filter((id) => !usedIds.includes(id));
  }

  /** A simulated lab can be given a list from another that had the same seed. */
  #createId(): string {
    const id = this.#platform.random.nextBytes(8).toString('hex');
    return this.#loaded.has(id) ? this.#createId() : id;
  }

  #listStoredIds(): string[] {
    const { directory } = this;
    const files = (directory && ignoreDiskError(() => this.#platform.disk.list(directory))) || [];
    return files.flatMap(({ name }) => LIST_FILE.exec(name)?.[1] ?? []);
  }

  async #write(id: string, records: readonly ListRecord[]): Promise<void> {
    using file = this.#platform.disk.open(this.#toPath(id), 'write');
    for (let from = 0; from < records.length; from += RECORDS_PER_WRITE) {
      const lines = records.slice(from, from + RECORDS_PER_WRITE).map(formatListLine);
      await file.writeAsync(file.size(), Buffer.from(lines.join('')));
    }
    await file.sync();
  }

  #remove(id: string): void {
    this.#loaded.delete(id);
    this.sentCounts.delete(id);
    this.sentStarts.delete(id);
    if (this.directory) ignoreDiskError(() => this.#platform.disk.remove(this.#toPath(id)));
  }

  #toPath(id: string): string {
    return `${this.directory}/fencepost-records-${id}.ndjson`;
  }
}
