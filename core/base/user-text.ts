/** Decodes the text files that users save with an editor or a shell. The encoding is never guessed. */
import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-lite.js';
import { createDiskError } from './disk-error.ts';

/**
 * Returns a function that decodes the consecutive chunks of one file: as UTF-16 if a byte order mark declares that, and otherwise as
 * UTF-8. The mark is removed. The function throws like `decodeUserText`.
 */
export function createUserTextDecoder(path: string): (chunk: Uint8Array, isLast: boolean) => string {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  return (chunk, isLast) => {
    decoder ??= new TextDecoder(getBOMEncoding(chunk) ?? 'utf-8', { fatal: true });
    try {
      return requireText(decoder.decode(chunk, { stream: !isLast }), path);
    } catch {
      throw createDiskError('ENOTUTF8', path);
    }
  };
}

/**
 * Decodes a whole file.
 * @throws {Error} With `code` ENOTUTF8, which `describeDiskError` explains, if it is neither UTF-8 nor UTF-16 with a byte order mark.
 */
export function decodeUserText(bytes: Uint8Array, path: string): string {
  return createUserTextDecoder(path)(bytes, true);
}

/**
 * Decodes a file as ISO 8859-1, like `java.util.Properties.load(InputStream)`, to predict what a Java program reads.
 * @throws {Error} With `code` EUTF16 for UTF-16, in which Java finds no setting.
 */
export function decodeJavaProperties(bytes: Buffer, path: string): string {
  if (bytes.includes(0)) throw createDiskError('EUTF16', path);
  return bytes.toString('latin1');
}

/** Rejects NUL, which no text has. UTF-16 that PowerShell's `>>` appends to a file is otherwise valid UTF-8. */
function requireText(text: string, path: string): string {
  if (text.includes('\0')) throw createDiskError('ENOTUTF8', path);
  return text;
}
