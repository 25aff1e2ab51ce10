/** Reads the files that a command's options name. */
import { readFileSync, statSync } from 'node:fs';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import { MessageError } from '#core/base/message.ts';
import {
  decodeRecordsFile,
  type ReadOptions,
  type ReadResult,
  readRecords,
} from '#core/lab-api/records/read-records.ts';
import { UnclearHeaderError } from '#core/lab-api/records/split-table.ts';
import { UsageError } from './command.ts';

/** Runs a file operation for an option, such as `--out results`. @throws {UsageError} If it fails. */
export function accessFile<T>(option: string, operation: () => T): T {
  try {
    return operation();
  } catch (error) {
    if (isDiskError(error)) throw new UsageError(`${option}: ${describeDiskError(error).text}`);
    if (error instanceof UnclearHeaderError)
      throw new UsageError(`${option}: ${error.message} Add --header or --no-header.`);
    throw error instanceof MessageError ? new UsageError(`${option}: ${error.message}`) : error;
  }
}

/** Reads the file of `--records`. @throws {UsageError} If it is too large, or is not a list of records. */
export function readRecordsFile(path: string, bytesMax: number, options: ReadOptions): ReadResult {
  const option = `--records ${path}`;
  return accessFile(option, () => {
    const stat = statSync(path);
    const limit = bytesMax < 2 ** 20 ? `${bytesMax / 2 ** 10} KiB` : `${bytesMax / 2 ** 20} MiB`;
    if (!stat.isFile() || stat.size > bytesMax)
      throw new UsageError(`${option}: expected a file of at most ${limit}`);
    return readRecords(decodeRecordsFile(readFileSync(path), path), { ...options, fileName: path });
  });
}
