import type { Disk } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { decodeUserText } from '#core/base/user-text.ts';
import { classifyKey } from '#core/config/analysis/unknown-key.ts';
import { parseProperties, stripBom } from '#core/config/definition/parse-properties.ts';
import { ConnectionError } from '../connection-error.ts';
import { connectionMessage } from '../connection-messages.ts';

const MAX_FILE_MEBIBYTES = 4;

/** The entries of a Java client's `client.properties`. */
export type ClientProperties = { readonly [key: string]: string };

/**
 * Reads a `client.properties` file.
 * @throws {ConnectionError} If it is unreadable or malformed.
 */
export function readClientProperties(disk: Disk, path: string): ClientProperties {
  return parseClientProperties(readSettingsFile(disk, path, 'client.properties', decodeUserText), path);
}

/**
 * Parses the text of a `client.properties`.
 * @throws {ConnectionError} If it is malformed or has another format. Ignoring it would leave the connection unprotected.
 */
export function parseClientProperties(text: string, path = 'client.properties'): ClientProperties {
  const { entries, malformedLine: line } = parseProperties(stripBom(text));
  if (line !== null)
    throw new ConnectionError(
      'settings',
      connectionMessage('connection.malformedProperties', { path, line }),
    );
  if (entries.length > 0 && entries.every(({ key }) => classifyKey(key, '4.x', 'producer') === null))
    throw new ConnectionError('settings', connectionMessage('connection.notProperties', { path }));
  return Object.fromEntries(entries.map(({ key, value }) => [key, value]));
}

/**
 * Reads the file that a setting refers to, and returns the result of `decode` for its bytes.
 * @throws {ConnectionError} If it is unreadable, too large, or a pipe or device, which could block the process.
 */
export function readSettingsFile<T>(
  disk: Disk,
  path: string,
  setting: string,
  decode: (bytes: Buffer, path: string) => T,
): T {
  let reason: Message;
  try {
    const stat = disk.stat(path);
    if (stat === undefined || (stat.isFile && stat.size <= MAX_FILE_MEBIBYTES << 20))
      return decode(disk.readFile(path), path);
    reason = connectionMessage('connection.notSmallFile', { mebibytes: MAX_FILE_MEBIBYTES });
  } catch (error) {
    if (!isDiskError(error)) throw error;
    reason = describeDiskError(error);
  }
  throw new ConnectionError(
    'settings',
    connectionMessage('connection.unreadableFile', { setting, path, reason }),
  );
}
