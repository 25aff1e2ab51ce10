/** Reads the file of a list of records, which can come from the window or from a log snapshot. */
import * as v from 'valibot';
import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { LIST_FILE_BYTES_MAX } from '#core/lab-api/records/list-setting.ts';
import {
  countRecordBytes,
  LIST_BYTES_MAX,
  LIST_MIB_MAX,
  LIST_RECORDS_MAX,
  type ListRecord,
  listRecord,
} from '#core/lab-api/records/record-list.ts';
import { recordMessage } from '#core/lab-api/texts/record-messages.ts';
import { readPrefix } from '../source/log-snapshot.ts';
import { readLines, tryParseJson } from './text-entry.ts';

/** A list in a log snapshot. Null stands for a record that is left out, so that the positions in the events stay true. */
export interface ExportedList {
  readonly id: string;
  readonly records: readonly (ListRecord | null)[];
}

const LINE = v.nullable(listRecord);
const LIMITS = { name: 'list', linesMax: Infinity, lineBytesMax: LIST_FILE_BYTES_MAX };

/**
 * Returns the records, with null for each one that an export left out. A missing file has none.
 * @throws {LabError} BAD_INPUT if the file is malformed or exceeds the limits of a list.
 */
export async function readListFile(
  disk: Disk,
  path: string,
  task: YieldingTask,
): Promise<(ListRecord | null)[]> {
  const tooLarge = () => labError('BAD_INPUT', recordMessage('records.tooLarge', { max: LIST_MIB_MAX }));
  const stat = disk.stat(path);
  if (!stat?.isFile) return [];
  if (stat.size > LIST_FILE_BYTES_MAX) throw tooLarge();
  const records: (ListRecord | null)[] = [];
  let bytes = 0;
  for await (const line of readLines(readPrefix(disk, path, stat.size), LIMITS, task)) {
    const parsed = v.safeParse(LINE, line ? tryParseJson(line) : undefined, { abortEarly: true });
    if (!parsed.success) throw labError('BAD_INPUT', recordMessage('records.corrupt'));
    const { output } = parsed;
    if (records.push(output) > LIST_RECORDS_MAX)
      throw labError('BAD_INPUT', recordMessage('records.tooMany', { max: LIST_RECORDS_MAX }));
    bytes += output ? countRecordBytes(output) : 0;
    if (bytes > LIST_BYTES_MAX) throw tooLarge();
  }
  return records;
}
