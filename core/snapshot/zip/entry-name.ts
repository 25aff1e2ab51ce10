/** Checks that ZIP entry names are safe to extract on Windows, macOS and Linux. */
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { InvalidSnapshotError } from '../invalid-snapshot-error.ts';
import { zipMessage } from './zip-messages.ts';

const NAME_BYTES_MAX = 1024;
const COMPONENT_BYTES_MAX = 255;
/** Reserved on Windows with any extension and with trailing spaces. */
const WINDOWS_DEVICE = /^(con|prn|aux|nul|conin\$|conout\$|com[0-9¹²³]|lpt[0-9¹²³]) *(\.|$)/i;
/**
 * A topic may be named like a device, as `aux.events` is. Its partition directories are harmless, because Node passes Windows
 * extended-length paths, in which no name is reserved.
 */
const PARTITION_NAME = /^[\w.-]+-\d+$/;
const INVALID_ON_WINDOWS = /[<>"|?*:\\]|[. ]$/;
/** Invalid UTF-8 and control, invisible or bidirectional characters, which can disguise a name. */
const UNPRINTABLE = /[\ufffd\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/u;
const ABSOLUTE = /^(\/|[a-z]:)/i;
const PARTITION_DIRECTORY = /^logs\/[A-Za-z0-9._-]+-[0-9]+\//;

/** Quotes, escapes and shortens an untrusted name for an error message. */
export function quoteName(name: string): string {
  return escapeUnprintable(JSON.stringify(name.length > 80 ? `${name.slice(0, 80)}…` : name));
}

/** @throws {InvalidSnapshotError} If the name escapes the target directory or is not portable. */
export function validateEntryName(name: string): void {
  const key = findNameProblem(name);
  if (key !== undefined) throw new InvalidSnapshotError(zipMessage(key, { name: quoteName(name) }));
}

function findNameProblem(name: string) {
  if (Buffer.byteLength(name) > NAME_BYTES_MAX) return 'zip.nameTooLong';
  if (UNPRINTABLE.test(name)) return 'zip.nameUnprintable';
  if (ABSOLUTE.test(name)) return 'zip.nameEscapes';
  for (const component of name.split('/')) {
    if (component === '..') return 'zip.nameEscapes';
    if (component === '' || component === '.') return 'zip.nameEmpty';
    if (Buffer.byteLength(component) > COMPONENT_BYTES_MAX) return 'zip.nameTooLong';
    const isDevice = WINDOWS_DEVICE.test(component) && !PARTITION_NAME.test(component);
    if (isDevice || INVALID_ON_WINDOWS.test(component)) return 'zip.nameNotPortable';
  }
  return undefined;
}

/** The file names of one archive, checked for collisions. */
export class EntryNames {
  readonly #byFoldedName = new Map<string, string>();

  /** @throws {InvalidSnapshotError} If the name equals an earlier one on any supported file system. */
  add(name: string): void {
    const folded = foldName(name);
    const other = this.#byFoldedName.get(folded);
    if (other === name)
      throw new InvalidSnapshotError(zipMessage('zip.duplicate', { name: quoteName(name) }));
    if (other !== undefined)
      throw new InvalidSnapshotError(
        zipMessage('zip.collision', { name: quoteName(name), other: quoteName(other) }),
      );
    this.#byFoldedName.set(folded, name);
  }

  /** @throws {InvalidSnapshotError} If a parent directory of `name` was added as a file. */
  validateParents(name: string): void {
    for (let slash = name.lastIndexOf('/'); slash > 0; slash = name.lastIndexOf('/', slash - 1)) {
      const parent = name.slice(0, slash);
      if (this.#byFoldedName.has(foldName(parent)))
        throw new InvalidSnapshotError(zipMessage('zip.fileAndDirectory', { name: quoteName(parent) }));
    }
  }
}

/**
 * Folds case and Unicode composition, as macOS and Windows do. Partition directories keep their case, because topic
 * names are case-sensitive; a collision between them is detected during extraction.
 */
export function foldName(name: string): string {
  const [directory = ''] = PARTITION_DIRECTORY.exec(name) ?? [];
  return (
    directory + name.slice(directory.length).normalize('NFKC').toUpperCase().toLowerCase().normalize('NFC')
  );
}
