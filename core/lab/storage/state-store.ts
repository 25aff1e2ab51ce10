import * as v from 'valibot';
import { LAB_SETTINGS } from '#core/base/broker-directory.ts';
import type { Disk } from '#core/base/disk.ts';
import { ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import { findFreeName } from '#core/base/free-name.ts';
import { readSmallFile } from '#core/base/read-small-file.ts';
import { NewerRevisionError } from '#core/base/stored-format.ts';
import { decodeUserText } from '#core/base/user-text.ts';
import type { Json } from '#core/events/events.ts';
import type { CorruptSettingsView } from '#core/lab-api/views/lab-views.ts';
import { STATE_FORMAT } from './state-format.ts';

/** Read errors that do not indicate a problem with the file. */
const TRANSIENT_CODES = new Set(['EMFILE', 'ENFILE', 'EIO', 'EBUSY', 'EAGAIN']);
/** The names of the stores in a data directory, without their backups. */
const STORE_FILE = /^fencepost-(?!.*\.corrupt).+\.json$/;
const JSON_TEXT = v.pipe(v.string(), v.parseJson());

/**
 * A key-value store for the small amount of state that survives a restart, kept in one JSON file. If the file is unreadable or
 * corrupt, or a value has the wrong shape, the file is renamed to `<name>.corrupt.json` and the store continues with the valid values.
 * After a transient read error, or if a newer release wrote the file, it stays in place and each access tries to load it again.
 */
export class StateStore {
  readonly #disk: Disk;
  /** The file's path without its extension. */
  readonly #stem: string;
  #entries = new Map<string, unknown>();
  #corruption: CorruptSettingsView | null = null;
  #loadError: Error | undefined;
  /** The load error of each key whose last read missed the file. Writing it would replace a value that the caller never saw. */
  readonly #failedReads = new Map<string, Error>();

  /**
   * Loads `<name>.json`. The caller must be the directory's only user. The store creates no folders, because Kafka ignores unknown
   * files in a log directory but fails on unknown folders.
   */
  constructor(disk: Disk, directory: string, name: string = LAB_SETTINGS) {
    this.#disk = disk;
    this.#stem = `${directory}/${name}`;
    this.#load();
  }

  /** The paths of the file and its backup if any of its contents were discarded as corrupt, and otherwise null. */
  get corruption(): CorruptSettingsView | null {
    return this.#corruption;
  }

  /** False if the last attempt to load the file failed for a reason other than corruption. */
  get isLoaded(): boolean {
    return this.#loadError === undefined;
  }

  get #path(): string {
    return `${this.#stem}.json`;
  }

  /** Returns the value stored under `key`, or undefined if it is missing or null. A value that does not match `schema` is discarded. */
  read<Schema extends v.GenericSchema>(key: string, schema: Schema): v.InferOutput<Schema> | undefined {
    if (this.#loadError !== undefined) this.#load();
    if (this.#loadError === undefined) this.#failedReads.delete(key);
    else this.#failedReads.set(key, this.#loadError);
    const result = v.safeParse(v.nullish(schema), this.#entries.get(key));
    if (result.success) return result.output ?? undefined;
    this.#entries.delete(key);
    this.#handleCorruption();
    return undefined;
  }

  /** Returns what the store has under `key`, to compare it with a new value. Unlike `read`, it does not allow a write after a failed read. */
  peek(key: string): unknown {
    return this.#entries.get(key);
  }

  /**
   * Stores `value` under `key` and replaces the file, which only its owner can read, atomically. The value is durable when this returns.
   *
   * @throws The disk's error if the file cannot be loaded or written; the store then keeps its previous contents.
   */
  write(key: string, value: Json): void {
    if (this.#loadError !== undefined) this.#load();
    const error = this.#loadError ?? (this.#entries.has(key) ? this.#failedReads.get(key) : undefined);
    if (error !== undefined) throw error;
    this.#failedReads.delete(key);
    this.#save(new Map(this.#entries).set(key, structuredClone(value)));
  }

  /** Like `write`, but ignores its errors. Use it for values that are safe to lose. */
  tryWrite(key: string, value: Json): void {
    if (this.#loadError instanceof NewerRevisionError) return;
    ignoreDiskError(() => this.write(key, value));
  }

  #load(): void {
    const loaded = loadEntries(this.#disk, this.#path);
    this.#loadError = loaded instanceof Error ? loaded : undefined;
    if (loaded === undefined) this.#handleCorruption();
    else if (loaded instanceof Map) this.#entries = loaded;
  }

  #handleCorruption(): void {
    this.#corruption ??= { path: this.#path, backup: null };
    ignoreDiskError(() => this.#save(this.#entries));
  }

  #save(entries: Map<string, unknown>): void {
    const disk = this.#disk;
    // A corrupt file is never overwritten, even if an earlier attempt to rename it failed.
    if (this.#corruption?.backup === null && disk.exists(this.#path)) {
      const backup = `${findFreeName(`${this.#stem}.corrupt`, (stem) => disk.exists(`${stem}.json`))}.json`;
      disk.rename(this.#path, backup);
      this.#corruption = { path: this.#path, backup };
    }
    const contents = { revision: STATE_FORMAT.revision, ...Object.fromEntries(entries) };
    disk.replace(this.#path, `${JSON.stringify(contents, null, 2)}\n`, { isPrivate: true });
    this.#entries = entries;
  }
}

/** Returns a value of another lab's store without changing its file, or undefined if that has no valid one. */
export function readOtherState<Schema extends v.GenericSchema>(
  disk: Disk,
  directory: string,
  key: string,
  schema: Schema,
): v.InferOutput<Schema> | undefined {
  const loaded = loadEntries(disk, `${directory}/${LAB_SETTINGS}.json`);
  const result = v.safeParse(schema, loaded instanceof Map && loaded.get(key));
  return result.success ? result.output : undefined;
}

/**
 * Checks, without writing, that no store in a directory is intact but unreadable. A lab would otherwise run without its stored state.
 * @throws {NewerRevisionError}
 * @throws {Error} With `code` ENOTUTF8, if an editor saved a store in another encoding.
 */
export function rejectUnreadableState(disk: Disk, directory: string): void {
  for (const { name } of ignoreDiskError(() => disk.list(directory)) ?? []) {
    const path = `${directory}/${name}`;
    const loaded = STORE_FILE.test(name) && loadEntries(disk, path);
    if (loaded instanceof NewerRevisionError) throw loaded;
    const bytes = loaded === undefined && ignoreDiskError(() => readSmallFile(disk, path));
    // A damaged file is no longer JSON, and must not keep the lab from starting.
    if (bytes && v.is(JSON_TEXT, bytes.toString('latin1'))) decodeUserText(bytes, path);
  }
}

/** Returns no entries for a missing file, an error that does not mean corruption, or undefined for an unreadable or malformed file. */
function loadEntries(disk: Disk, path: string): Map<string, unknown> | Error | undefined {
  try {
    const contents = STATE_FORMAT.upgrade(path, JSON.parse(decodeUserText(readSmallFile(disk, path), path)));
    return contents && new Map(Object.entries(contents));
  } catch (error) {
    if (error instanceof NewerRevisionError) return error;
    if (isDiskError(error) && TRANSIENT_CODES.has(error.code)) return error;
    if (isDiskError(error)) return error.code === 'ENOENT' ? new Map() : undefined;
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}
