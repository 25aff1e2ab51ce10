/**
 * Formats keys and values as plain text, or as records of `__consumer_offsets` or `__transaction_state`.
 * @see Kafka's `DumpLogSegments.CoordinatorRecordMessageParser`, `CoordinatorRecordSerde`
 */
import type { CoordinatorRecordType } from '#core/protocol/stored/coordinator-record-type.ts';
import type { RecordDecodeProblem } from '../stored/decode-coordinator-record.ts';
import {
  decodeCoordinatorRecord,
  GROUP_RECORDS,
  TRANSACTION_RECORDS,
} from '../stored/decode-coordinator-record.ts';
import type { DumpedRecord } from './batch-records.ts';
import type { DumpDecoder } from './dump-options.ts';
import { DumpFailure } from './dump-options.ts';
import { decodeJavaUtf8 } from './java-compat.ts';
import { formatJson } from './record-json.ts';

/** The text printed after `key:` and `payload:`. Undefined omits the label too. */
export interface ParsedRecord {
  readonly key: string | undefined;
  readonly payload: string | undefined;
}

export type RecordParser = (record: DumpedRecord) => ParsedRecord;

/** Returns the record parser for a decoder option. */
export function createRecordParser(decoder: DumpDecoder): RecordParser {
  switch (decoder) {
    case 'text':
      return ({ key, value }) => ({
        key: key === null ? undefined : decodeJavaUtf8(key),
        payload: value === null ? undefined : decodeJavaUtf8(value),
      });
    case 'offsets':
      return createCoordinatorParser(GROUP_RECORDS);
    case 'transaction-log':
      return createCoordinatorParser(TRANSACTION_RECORDS);
  }
}

function createCoordinatorParser(schemas: readonly CoordinatorRecordType[]): RecordParser {
  return ({ offset, key, value }) => {
    if (key === null) {
      throw new DumpFailure(
        `the record at offset ${offset} has no key, so the decoder cannot tell its type; dump this log without a decoder`,
      );
    }
    // For a skipped record, the error message is printed in place of the key.
    const skipRecord = (problem: RecordDecodeProblem): ParsedRecord => ({
      key: formatProblem(problem, offset),
      payload: undefined,
    });
    const decoded = decodeCoordinatorRecord(schemas, { key, value });
    if (decoded.kind !== 'record') return skipRecord(decoded);
    const keyText = `{"type":"${decoded.record.type}","data":${formatJson(decoded.key)}}`;
    if (decoded.value === null) return { key: keyText, payload: '<DELETE>' };
    if (decoded.value.kind !== 'read') return skipRecord(decoded.value);
    return {
      key: keyText,
      payload: `{"version":"${decoded.value.version}","data":${formatJson(decoded.value.node)}}`,
    };
  };
}

function formatProblem(problem: RecordDecodeProblem, offset: bigint): string {
  const skipping = `Error at offset ${offset}, skipping.`;
  switch (problem.kind) {
    case 'unknownType':
      return `Unknown record type ${problem.type} at offset ${offset}, skipping.`;
    case 'unknownVersion':
      return `${skipping} Found an unknown record version ${problem.version} for ${problem.type} type`;
    case 'noVersion':
      return `${skipping} Could not read version from ${problem.part}'s buffer.`;
    case 'unreadable':
      return `${skipping} Could not read record with version ${problem.version} from ${problem.part}'s buffer due to: ${problem.reason}.`;
  }
}
