import * as v from 'valibot';
import type { Disk } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import type { Json } from '#core/events/events.ts';

/** A file rather than a folder: Kafka ignores unknown files in a log directory but fails on unknown folders. */
const FILE_NAME = 'fencepost-lab.json';

/** A key-value store for the small amount of lab state that survives a restart, kept in one JSON file in the data directory. */
export class StateStore {
  readonly #disk: Disk;
  readonly #path: string;
  #entries: ReadonlyMap<string, unknown>;

  /** Loads the store. A missing, unreadable or corrupt file counts as empty. The caller must hold the directory's lock. */
  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#path = `${directory}/${FILE_NAME}`;
    this.#entries = loadEntries(disk, this.#path);
  }

  /** Returns the value stored under `key`, or undefined if there is none or it does not match `schema`. */
  read<Schema extends v.GenericSchema>(key: string, schema: Schema): v.InferOutput<Schema> | undefined {
    const result = v.safeParse(schema, this.#entries.get(key));
    return result.success ? result.output : undefined;
  }

  /**
   * Stores `value` under `key` and replaces the file atomically. The value is durable when this returns.
   *
   * @throws The disk's error if the file cannot be written; the store then keeps its previous contents.
   */
  write(key: string, value: Json): void {
    const entries = new Map(this.#entries).set(key, structuredClone(value));
    this.#disk.replace(this.#path, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
    this.#entries = entries;
  }
}

function loadEntries(disk: Disk, path: string): ReadonlyMap<string, unknown> {
  try {
    const contents: unknown = JSON.parse(disk.readFile(path).toString('utf8'));
    return new Map(v.is(v.record(v.string(), v.unknown()), contents) ? Object.entries(contents) : []);
  } catch (error) {
    if (error instanceof SyntaxError || isDiskError(error)) return new Map();
    throw error;
  }
}
