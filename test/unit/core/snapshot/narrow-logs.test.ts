import { mkdirSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { openDirectoryInput } from '#core/cli/export-input.ts';
import type { StoredRecord } from '#core/log/cleaner/stored-records.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { BatchBuilder, NO_PRODUCER } from '#core/protocol/records/batch-builder.ts';
import { iterateBatches, readRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { encodeStored } from '#core/protocol/schema/codec.ts';
import { ConsumerProtocolSubscription } from '#core/protocol/stored/consumer-protocol.ts';
import { GroupMetadataKey, GroupMetadataValue } from '#core/protocol/stored/group-metadata.ts';
import { OffsetCommitKey } from '#core/protocol/stored/offset-commit.ts';
import { TransactionLogKey, TransactionLogValue } from '#core/protocol/stored/transaction-log.ts';
import { openArchive } from '#core/snapshot/archive/read-archive.ts';
import type { KeyValue } from '#core/snapshot/redact/redact-record.ts';
import { narrowRecord } from '#core/snapshot/scope/coordinator-records.ts';
import { writeSelection } from '#core/snapshot/scope/write-selection.ts';
import { resolveSelection } from '#core/snapshot/source/resolve-selection.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';

const SEGMENT = '00000000000000000000.log';
const OFFSETS = '__consumer_offsets-0';
const PRODUCER = { producerId: 7, producerEpoch: 0, baseSequence: 0, isTransactional: true };
const MARK = Buffer.from('PRIVATE-bytes');

let harness: ArchiveHarness;
beforeEach(async () => {
  harness = new ArchiveHarness();
  await writeLog('orders-0', [{ key: null, value: null }], PRODUCER);
  writeFileSync(harness.path('data/.kafka_cleanshutdown'), '');
});
afterEach(() => harness.close());

/** Writes a partition with one compressed batch. */
async function writeLog(
  partition: string,
  records: readonly KeyValue[],
  producer = NO_PRODUCER,
): Promise<void> {
  const builder = new BatchBuilder({ codec: CODEC.gzip });
  for (const record of records) builder.append({ ...record, timestamp: 1 });
  mkdirSync(harness.path(`data/${partition}`), { recursive: true });
  writeFileSync(harness.path(`data/${partition}/${SEGMENT}`), await builder.closeAsync(producer));
}

/** Exports and reopens the directory. Returns the offsets of a partition, and all files with its decompressed records as text. */
async function exportTopics(topics: readonly string[], partition = OFFSETS) {
  const [platform, task] = [createNodePlatform(), harness.createTask()];
  const createTempDirectory = () => mkdirSync(harness.path('temporary'), { recursive: true }) as string;
  const target = {
    ...platform,
    codecs: harness.codecs,
    path: harness.path('out.fence'),
    task,
    createTempDirectory,
  };
  const input = await openDirectoryInput(platform, harness.path('data'), 'data', task);
  const selected = await resolveSelection(
    { topics, transactionalIds: [], fromMs: null, toMs: null },
    await input.readTopics(),
  );
  const snapshot = await input.snapshot(selected.partitionFilter, task);
  await writeSelection(target, {
    ...input,
    snapshot,
    selected,
    redact: false,
    history: null,
    scenario: null,
    writtenBy: '',
  });
  const { checks, corruptions } = await openArchive(target, harness.path('out'));
  expect(corruptions).toEqual([]);
  const files = harness.readFiles('out');
  const segment = files.get(`logs/${partition}/${SEGMENT}`) as Buffer;
  const records = [];
  for (const batch of iterateBatches(segment)) records.push(...(await readRecordsAsync(batch)));
  const text = [...files, ...records.map(({ key, value }) => [key, value])].join();
  return { checks, segment, text, offsets: records.map(({ offsetDelta }) => offsetDelta) };
}

function createOffset(group: string, topic: string): KeyValue {
  return { key: encodeStored(OffsetCommitKey, 1, { group, topic, partition: 0 }), value: null };
}

it('keeps the records of a group at their offsets, without its other topics and without unknown records', async () => {
  const subscription = encodeStored(ConsumerProtocolSubscription, 0, {
    topics: ['orders', 'PRIVATE-topic'],
    userData: MARK,
  });
  const member = {
    memberId: 'm',
    clientId: 'billing-1',
    clientHost: '',
    sessionTimeout: 1,
    subscription,
    assignment: MARK,
  };
  const group = {
    protocolType: 'consumer',
    generation: 1,
    protocol: 'sticky',
    leader: 'm',
    members: [member],
  };
  await writeLog(OFFSETS, [
    createOffset('PRIVATE-group', 'PRIVATE-topic'),
    {
      key: encodeStored(GroupMetadataKey, 2, { group: 'billing' }),
      value: encodeStored(GroupMetadataValue, 3, group),
    },
    createOffset('billing', 'PRIVATE-topic'),
    createOffset('billing', 'orders'),
    { key: MARK, value: MARK },
  ]);
  const { offsets, text } = await exportTopics(['orders']);
  expect(offsets).toEqual([1, 3]);
  expect(text).toContain('billing-1');
  expect(text).not.toContain('PRIVATE');
});

it('finds a transactional ID by its PID after compaction has removed its partitions', async () => {
  const states = ['PRIVATE-txn', 'shop'].map((transactionalId, index) => ({
    key: encodeStored(TransactionLogKey, 0, { transactionalId }),
    value: encodeStored(TransactionLogValue, 0, {
      producerId: PRODUCER.producerId - 1 + index,
      producerEpoch: 0,
      transactionTimeoutMs: 1,
      transactionStatus: 4,
      transactionPartitions: null,
      transactionLastUpdateTimestampMs: 1,
      transactionStartTimestampMs: 1,
    }),
  }));
  await writeLog('__transaction_state-0', states);
  expect((await exportTopics(['orders'], '__transaction_state-0')).offsets).toEqual([1]);
});

it('omits and reports the corrupt data of an internal topic', async () => {
  await writeLog(OFFSETS, [createOffset('billing', 'orders')]);
  writeFileSync(harness.path(`data/${OFFSETS}/${SEGMENT}`), MARK, { flag: 'a' });
  const { checks, text } = await exportTopics(['orders']);
  expect(checks.filter(({ outcome }) => outcome === 'bad')).toMatchObject([
    { check: 'notFilterable', params: { bytes: MARK.length } },
  ]);
  expect(text).not.toContain('PRIVATE');
});

it.each([[[]], [['__consumer_offsets']]])(
  'copies an internal topic unchanged with the topics %j',
  async (topics) => {
    await writeLog(OFFSETS, [createOffset('PRIVATE-group', 'deleted'), { key: MARK, value: MARK }]);
    expect((await exportTopics(topics)).segment).toEqual(
      harness.readFiles('data').get(`${OFFSETS}/${SEGMENT}`),
    );
  },
);

it('omits the offsets of an earlier run with the same names', () => {
  const names = { allows: () => true, isWhole: () => false };
  const scope = { ...names, sinceMs: 2, checks: [], at: () => names };
  const records = [1, 2].map(
    (timestamp) => ({ ...createOffset('billing', 'orders'), timestamp }) as StoredRecord,
  );
  expect(records.map((record) => narrowRecord('__consumer_offsets', record, scope))).toEqual([
    undefined,
    records[1],
  ]);
});
