/**
 * Tests hex view annotations for every version of every record type in `__transaction_state` and `__consumer_offsets`.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { annotateBatch } from '#core/inspect/annotate/annotate-batch.ts';
import { GROUP_RECORDS, TRANSACTION_RECORDS } from '#core/inspect/stored/decode-coordinator-record.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { encodeStored } from '#core/protocol/schema/codec.ts';
import type { CoordinatorRecordType } from '#core/protocol/stored/coordinator-record-type.ts';
import { en } from '../../renderer/i18n/en.ts';
import { shapeArbitrary } from '../support/protocol/schema-arbitrary.ts';

interface RecordCase {
  readonly topic: string;
  readonly record: CoordinatorRecordType;
  readonly version: number;
}

function expandVersions(topic: string, records: readonly CoordinatorRecordType[]): readonly RecordCase[] {
  return records.flatMap((record) => {
    const [first, last] = record.value.versions;
    return Array.from({ length: last - first + 1 }, (_, i) => ({ topic, record, version: first + i }));
  });
}

const RECORD_CASES = [
  ...expandVersions('__transaction_state', TRANSACTION_RECORDS),
  ...expandVersions('__consumer_offsets', GROUP_RECORDS),
].map(
  (entry) => [`${entry.record.value.name} ${entry.record.type}, version ${entry.version}`, entry] as const,
);

function buildSingleRecordBatch(key: Buffer, value: Buffer | null): Buffer {
  return buildBatch({ records: [{ timestamp: 1, key, value, headers: [] }] });
}

describe('annotating a coordinator record', () => {
  test.each(RECORD_CASES)(
    '%s: assigns every key and value byte to a named field',
    async (_, { topic, record, version }) => {
      const { type } = record;
      const values = fc.tuple(
        shapeArbitrary(record.key.shape, type),
        shapeArbitrary(record.value.shape, version),
      );
      await fc.assert(
        fc.property(values, async ([keyRow, valueRow]) => {
          const key = encodeStored(record.key, type, keyRow as never);
          const batch = buildSingleRecordBatch(key, encodeStored(record.value, version, valueRow as never));
          const { fields, error } = await annotateBatch(batch, undefined, topic);
          expect(error).toBeNull();
          let at = 0;
          for (const field of fields) {
            expect({ name: field.name, at: field.at }).toEqual({ name: field.name, at });
            at += field.size;
          }
          expect(at).toBe(batch.length);
          const messageKeys = fields.map(({ description }) => description.key);
          expect(messageKeys).not.toContain('bytes.stored.rest');
          expect(messageKeys).not.toContain('bytes.record.value');
          expect(messageKeys.filter((entry) => en[entry] === undefined)).toEqual([]);
        }),
        { numRuns: 12 },
      );
    },
  );

  test.each(RECORD_CASES)('%s: labels a null value as a tombstone', async (_, { topic, record }) => {
    await fc.assert(
      fc.property(shapeArbitrary(record.key.shape, record.type), async (row) => {
        const batch = buildSingleRecordBatch(encodeStored(record.key, record.type, row as never), null);
        const { fields, error } = await annotateBatch(batch, undefined, topic);
        expect(error).toBeNull();
        expect(fields.find(({ name }) => name === 'records[0].valueLength')?.description).toMatchObject({
          key: 'bytes.stored.tombstone',
          params: { name: record.value.name.replace(/Value$/, '') },
        });
      }),
      { numRuns: 4 },
    );
  });
});
