import { isUtf8 } from 'node:buffer';
import type { Disk } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { parseProperties, stripBom } from '#core/config/definition/parse-properties.ts';
import { ConnectionError } from '../connection-error.ts';
import { connectionMessage } from '../connection-messages.ts';

const MAX_FILE_MEBIBYTES = 4;

/** The entries of a Java client's `client.properties`. */
export type ClientProperties = { readonly [key: string]: string };

/**
 * Reads a `client.properties` file in UTF-8 or ISO 8859-1.
 * @throws {ConnectionError} If it is unreadable or malformed.
 */
export function readClientProperties(disk: Disk, path: string): ClientProperties {
  const bytes = readSettingsFile(disk, path, 'client.properties');
  return parseClientProperties(bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1'), path);
}

/**
 * Parses the text of a `client.properties`.
 * @throws {ConnectionError} If it is malformed.
 */
export function parseClientProperties(text: string, path = 'client.properties'): ClientProperties {
  const { entries, malformedLine: line } = parseProperties(stripBom(text));
  if (line === null) return Object.fromEntries(entries.map(({ key, value }) => [key, value]));
  throw new ConnectionError('settings', connectionMessage('connection.malformedProperties', { path, line }));
}

/**
 * Reads the file that a setting refers to.
 * @throws {ConnectionError} If it is unreadable, too large, or a pipe or device, which could block the process.
 */
export function readSettingsFile(disk: Disk, path: string, setting: string): Buffer {
  let reason: Message;
  try {
    const stat = disk.stat(path);
    if (stat === undefined || (stat.isFile && stat.size <= MAX_FILE_MEBIBYTES << 20))
      return disk.readFile(path);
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
