/**
 * The revisions of Fencepost's own JSON files. To change the shape of stored data, append an upgrader to the file's format, so that only
 * the current shape reaches other code. A new optional field needs no revision if older releases may ignore and drop it.
 *
 * Releases up to 0.9.0 ignore `revision`. A change that they would misread must also raise the file's `version`, if it has one.
 */
import { diskMessage } from './disk-messages.ts';
import { MessageError } from './message.ts';

/** The top-level object of a file, not yet validated. */
export type StoredContents = { readonly [key: string]: unknown };

/** Thrown for a file from a newer release. Such a file is not corrupt, so the caller must not repair, replace or delete it. */
export class NewerRevisionError extends MessageError {
  override readonly name = 'NewerRevisionError';
}

/** The format of one kind of file. A file without the field `revision` has revision 1. */
export class StoredFormat {
  /** The revision that this release writes. */
  readonly revision: number;
  readonly #upgraders: readonly ((contents: StoredContents) => StoredContents)[];

  /** @param upgraders The first converts revision 1 to 2, the next 2 to 3, and so on. They run before validation, so they must not throw. */
  constructor(...upgraders: readonly ((contents: StoredContents) => StoredContents)[]) {
    this.revision = upgraders.length + 1;
    this.#upgraders = upgraders;
  }

  /**
   * Converts the parsed JSON of a file to the current revision. Returns undefined if it is not an object or its revision is malformed.
   * @throws {NewerRevisionError}
   */
  upgrade(path: string, parsed: unknown): StoredContents | undefined {
    if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed)) return undefined;
    const { revision = 1, ...contents } = parsed as StoredContents;
    if (typeof revision !== 'number' || !Number.isSafeInteger(revision) || revision < 1) return undefined;
    if (revision > this.revision)
      throw new NewerRevisionError(
        diskMessage('disk.newerRevision', { path, revision, supported: this.revision }),
      );
    return this.#upgraders.slice(revision - 1).reduce((each, upgrade) => upgrade(each), contents);
  }
}
