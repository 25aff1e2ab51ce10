/**
 * Reproduces the output of `kafka-dump-log --deep-iteration --print-data-log`, so that existing scripts keep working.
 *
 * Unlike that tool, it never writes files, not even a missing index. Where the tool throws, this throws a `DumpFailure`
 * after the same output.
 * @see Kafka's `DumpLogSegments`
 */
import type { Disk } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { createSourceDisk } from '../read/source-disk.ts';
import { dumpProducerSnapshot, dumpTransactionIndex } from './auxiliary-dump.ts';
import {
  DumpFailure,
  type DumpFile,
  type DumpOptions,
  type DumpOutput,
  getPath,
  NotAFileError,
} from './dump-context.ts';
import { DumpErrors } from './dump-errors.ts';
import { dumpIndex, dumpTimeIndex } from './index-dump.ts';
import { dumpLog } from './log-dump.ts';

const DUMPERS = Object.entries({
  '.log': dumpLog,
  '.checkpoint': dumpLog,
  '.index': dumpIndex,
  '.timeindex': dumpTimeIndex,
  '.snapshot': dumpProducerSnapshot,
  '.txnindex': dumpTransactionIndex,
});

/**
 * Prints the files in order, then any inconsistencies. A file with an I/O error is reported and skipped.
 * @returns False if a file was skipped.
 * @throws {DumpFailure} If a file is missing or malformed. Later files and the inconsistencies are then not printed.
 */
export async function dump(
  disk: Disk,
  files: readonly DumpFile[],
  options: DumpOptions,
  output: DumpOutput,
): Promise<boolean> {
  const errors = new DumpErrors();
  let isComplete = true;
  for (const file of files) {
    output.print(`Dumping ${file.shown}\n`);
    try {
      const dumpFile = DUMPERS.find(([suffix]) => file.name.endsWith(suffix))?.[1];
      if (dumpFile === undefined) output.printError(`Ignoring unknown file ${file.shown}`);
      else
        await dumpFile({
          disk: createSourceDisk(disk, getPath(file)),
          source: file,
          options,
          output,
          errors,
        });
    } catch (error) {
      output.endLine();
      if (error instanceof NotAFileError || isDiskError(error)) {
        const reason =
          error instanceof NotAFileError ? error.message : `cannot be read: ${describeDiskError(error).text}`;
        output.printError(`dump: ${file.shown}: ${reason}`);
        isComplete = false;
        continue;
      }
      if (error instanceof DumpFailure || error instanceof DecodeError) {
        throw new DumpFailure(`${file.shown}: ${error.message}`, { cause: error });
      }
      throw error;
    }
  }
  for (const line of errors.lines()) {
    output.printError(line);
    if (output.isFull) await output.drain();
  }
  return isComplete;
}
