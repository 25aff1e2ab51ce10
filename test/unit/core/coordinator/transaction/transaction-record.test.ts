import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  createTransactionMetadata,
  prepareTransition,
} from '#core/coordinator/transaction/transaction-metadata.ts';
import {
  canBeStored,
  decodeTransactionRecord,
  encodeTransactionRecord,
  getTransactionLogValueVersion,
} from '#core/coordinator/transaction/transaction-record.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { iterateBatches, readRecords } from '#core/protocol/records/batch-reader.ts';
import { TransactionHarness } from '../../../../support/coordinator/transaction-harness.ts';

const FOLDER = new URL('../../../../fixtures/coordinator/transaction-state/', import.meta.url);

const METADATA = {
  ...createTransactionMetadata({ transactionalId: 'tx', producerId: 5, timeoutMs: 60000, nowMs: 1000 }),
  producerEpoch: 3,
  previousProducerId: 5,
};
const OPEN = prepareTransition(METADATA, {
  state: 'Ongoing',
  partitions: [
    { topic: 'a', partition: 0 },
    { topic: 'a', partition: 2 },
    { topic: 'b', partition: 1 },
  ],
  startedAtMs: 2000,
  lastUpdateMs: 2000,
});

/** Final transactional ID, state and epoch in the fixtures recorded from Kafka. */
const LOADED = {
  tv1: [
    'tx-a CompleteCommit 0',
    'tx-b CompleteAbort 0',
    'tx-open Ongoing 0',
    'tx-timeout CompleteAbort 1',
    'tx-zombie CompleteCommit 2',
    'tx-zstd CompleteAbort 0',
  ],
  tv2: [
    'tx-a CompleteCommit 8',
    'tx-b CompleteAbort 5',
    'tx-open Ongoing 0',
    'tx-timeout CompleteCommit 2',
    'tx-zombie CompleteCommit 3',
    'tx-zstd CompleteAbort 2',
  ],
};

describe('transaction state records written by Kafka 4.3.1', () => {
  const files = ['tv1', 'tv2'].flatMap((set) =>
    fs.readdirSync(new URL(`${set}/`, FOLDER)).map((name) => `${set}/${name}`),
  );

  test.each(files)('re-encode identically, except for topic order: %s', (file) => {
    let sameOrder = 0;
    for (const batch of iterateBatches(fs.readFileSync(new URL(file, FOLDER)))) {
      const [record] = [...readRecords(batch)];
      const decoded = decodeTransactionRecord(record?.key ?? Buffer.alloc(0), record?.value ?? null);
      if (decoded === undefined) throw new Error('not a record of transactions');
      const { key, value } = encodeTransactionRecord(decoded);
      expect(value?.length).toBe(record?.value?.length);
      // Kafka writes topics in HashMap order, so the bytes match only when that order is alphabetical.
      if (!value?.equals(record?.value ?? Buffer.alloc(0))) continue;
      sameOrder++;
      const timestamp = batch.baseTimestamp;
      const ours = buildBatch({
        records: [{ timestamp, key, value, headers: [] }],
        baseOffset: batch.baseOffset,
        partitionLeaderEpoch: batch.partitionLeaderEpoch,
      });
      expect(ours.equals(batch.batchBytes)).toBe(true);
    }
    expect(sameOrder).toBeGreaterThan(0);
  });

  test.each(['tv1', 'tv2'] as const)(
    'load with their states, including open transactions: %s',
    async (set) => {
      const harness = new TransactionHarness(set === 'tv1' ? 1 : 2, {}, 50);
      for (const name of fs.readdirSync(new URL(`${set}/`, FOLDER))) {
        const partition = Number.parseInt(name, 10);
        harness.log.load(
          { topic: '__transaction_state', partition },
          fs.readFileSync(new URL(`${set}/${name}`, FOLDER)),
        );
      }
      await harness.start();
      const { coordinator } = harness;
      const loaded = coordinator.transactions();
      expect(
        loaded
          .map(
            (transaction) =>
              `${transaction.transactionalId} ${transaction.state} ${transaction.producerEpoch}`,
          )
          .sort(),
      ).toEqual(LOADED[set]);
      for (const { transactionalId, coordinatorPartition } of loaded) {
        expect(coordinator.partitionFor(transactionalId)).toBe(coordinatorPartition);
      }
      expect(coordinator.describe('tx-open')).toMatchObject({
        error: 'NONE',
        transaction: {
          state: 'Ongoing',
          partitions: [
            { topic: '__consumer_offsets', partition: 44 },
            { topic: 'orders', partition: 2 },
          ],
        },
      });
      expect(harness.listEvents('txn.stateChanged').every(({ cause }) => cause === 'loaded')).toBe(true);
    },
  );
});

test('round-trips every field except the last producer epoch', () => {
  const record = { transactionalId: 'tx', metadata: { ...OPEN, lastProducerEpoch: 2 }, version: 1 };
  const { key, value } = encodeTransactionRecord(record);
  expect(decodeTransactionRecord(key, value)).toEqual({
    ...record,
    metadata: { ...OPEN, lastProducerEpoch: -1 },
  });
});

test('value v0 omits the previous producer ID', () => {
  const { key, value } = encodeTransactionRecord({ transactionalId: 'tx', metadata: OPEN, version: 0 });
  expect(value?.readInt16BE(0)).toBe(0);
  expect(decodeTransactionRecord(key, value)?.metadata).toEqual({ ...OPEN, previousProducerId: -1 });
});

test('value v0 cannot store client transaction version 2', () => {
  const metadata = { ...OPEN, clientTransactionVersion: 2 };
  expect(canBeStored(metadata, 0)).toBe(false);
  expect(canBeStored(metadata, 1)).toBe(true);
  expect(() => encodeTransactionRecord({ transactionalId: 'tx', metadata, version: 0 })).toThrow(RangeError);
});

test('selects the value version from transaction.version', () => {
  expect([0, 1, 2].map(getTransactionLogValueVersion)).toEqual([0, 1, 1]);
});

test('encodes partitions as null in state Empty and as an empty list after completion', () => {
  const nullAsCompactArray = (metadata: typeof OPEN) =>
    encodeTransactionRecord({ transactionalId: 'tx', metadata, version: 1 }).value?.at(2 + 8 + 2 + 4 + 1);
  expect(nullAsCompactArray({ ...METADATA, state: 'Empty' })).toBe(0);
  expect(nullAsCompactArray({ ...METADATA, state: 'CompleteAbort' })).toBe(1);
});

test('round-trips a tombstone', () => {
  const { key, value } = encodeTransactionRecord({ transactionalId: 'tx', metadata: null, version: 0 });
  expect(value).toBeNull();
  expect(decodeTransactionRecord(key, null)).toEqual({ transactionalId: 'tx', metadata: null, version: 0 });
});

test('skips unknown versions, and throws for a transient state or a truncated key', () => {
  const { key, value } = encodeTransactionRecord({ transactionalId: 'tx', metadata: OPEN, version: 1 });
  if (value === null) throw new Error('a value');
  const future = Buffer.from(value);
  future.writeInt16BE(2, 0);
  expect(decodeTransactionRecord(key, future)).toBeUndefined();
  expect(decodeTransactionRecord(Buffer.from([0, 7, 1, 2]), value)).toBeUndefined();
  const fenced = Buffer.from(value);
  fenced.writeInt8(7, 2 + 8 + 2 + 4);
  expect(() => decodeTransactionRecord(key, fenced)).toThrow(RangeError);
  expect(() => decodeTransactionRecord(Buffer.alloc(1), value)).toThrow(RangeError);
});
