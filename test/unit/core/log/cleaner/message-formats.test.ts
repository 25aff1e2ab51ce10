import { readFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, expect, test } from 'vitest';
import { SeededRandom } from '#core/base/seeded-random.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { CODECS } from '#core/protocol/compression/compression.ts';
import { buildBatchAsync } from '#core/protocol/records/batch-builder.ts';
import { readRecordsAsync, recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import {
  append,
  buildTestBatch,
  createOrders,
  LogHarness,
  START_MS,
  topicConfig,
} from '../../../../support/log-harness.ts';
import { fixturePath } from '../../../../support/system/files.ts';

interface LoggedRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: string | null;
  readonly value: string | null;
}

const COMPACT = { 'cleanup.policy': 'compact', 'segment.bytes': '200000', 'compression.type': 'producer' };

let harness: LogHarness;
afterEach(() => harness.remove());

async function clean(log: PartitionLog): Promise<void> {
  await log.clean({ range: log.cleanableRange(undefined) });
}

/** Reads the records of all batches that start below offset `end`. */
async function readLogRecords(log: PartitionLog, end = Infinity): Promise<LoggedRecord[]> {
  const found: LoggedRecord[] = [];
  for (const batch of log.batchesFrom(0)) {
    if (batch.baseOffset >= end) break;
    for (const record of await readRecordsAsync(batch)) {
      const { offsetDelta, key, value } = record;
      found.push({
        offset: batch.baseOffset + offsetDelta,
        timestamp: recordTimestamp(batch, record),
        key: key?.toString() ?? null,
        value: value?.toString() ?? null,
      });
    }
  }
  return found;
}

test.each(['magic0', 'magic1', 'mixed'])(
  'compacts %s into v2 batches, preserving offsets and timestamps',
  async (topic) => {
    harness = new LogHarness(START_MS).copyFixture('log-dirs/old-formats');
    harness.topicConfig = () => topicConfig({ ...COMPACT, 'segment.bytes': '300' });
    const manager = await harness.open();
    const log = manager.get({ topic, partition: 0 }) as PartitionLog;
    log.becomeLeader(log.leaderEpoch);
    // Roll a new segment, so that the previous one can be cleaned.
    append(log, buildTestBatch());
    await clean(log);
    const { partitions } = JSON.parse(
      readFileSync(join(fixturePath('log-dirs/old-formats'), 'verdicts.json'), 'utf8'),
    ) as { partitions: { topic: string; records: LoggedRecord[] }[] };
    const stored = partitions.find((partition) => partition.topic === topic)?.records ?? [];
    const expected = stored.filter(
      ({ offset, key }) => key !== null && stored.findLast((other) => other.key === key)?.offset === offset,
    );
    expect(await readLogRecords(log, log.logEndOffset - 1)).toEqual(
      expected.map(({ offset, timestamp, key, value }) => ({ offset, timestamp, key, value })),
    );
    expect(expected.length).toBeGreaterThan(1);
    for (const batch of log.batchesFrom(0)) expect([batch.magic, batch.isCrcValid]).toEqual([2, true]);
    await manager.close();
  },
);

test.each([...CODECS])('compacts large batches and preserves their codec (%s)', async (codec) => {
  harness = new LogHarness();
  const manager = await harness.open();
  const log = createOrders(manager, COMPACT);
  const random = new SeededRandom(3);
  const values = Array.from({ length: 400 }, () => random.nextBytes(200).toString('hex'));
  const number = CODECS.indexOf(codec);
  for (const keys of [400, 300, 1, 400]) {
    const batch = await buildBatchAsync({
      codec: number,
      records: values.slice(0, keys).map((value, i) => ({
        timestamp: START_MS + i,
        key: Buffer.from(`k${i}`),
        value: Buffer.from(value),
      })),
    });
    await log.append(batch, { origin: 'client', leaderEpoch: 0 });
  }
  const before = await readLogRecords(log);
  await clean(log);
  const { baseOffset: active } = log.segments().at(-1) as { baseOffset: number };
  expect(active).toBeGreaterThan(400);
  const newest = new Map(
    before.filter(({ offset }) => offset < active).map(({ key, offset }) => [key, offset]),
  );
  expect(await readLogRecords(log)).toEqual(
    before.filter(({ key, offset }) => offset >= active || newest.get(key) === offset),
  );
  expect([...log.batchesFrom(0)].every((batch) => batch.codec === number && batch.isCrcValid)).toBe(true);
  await manager.close();
});
