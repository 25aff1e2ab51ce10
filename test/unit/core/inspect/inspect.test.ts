import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { inspect } from '#core/inspect/inspect.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { fixturePath, repositoryPath } from '../../../support/system/files.ts';

const LOG_DIRS = fixturePath('log-dirs');

interface RecordedReports {
  readonly partitions: readonly PartitionReport[];
}

/**
 * Blanks the keys and values of markers, which Fencepost decodes and the output recorded from Kafka holds as raw bytes.
 */
function withoutMarkerBytes(partitions: readonly PartitionReport[]): unknown {
  return partitions.map((partition) => ({
    ...partition,
    records: partition.records.map((record) =>
      record.kind === 'control' ? { ...record, key: '', value: '' } : record,
    ),
  }));
}

async function inspectAll(path: string): Promise<PartitionReport[]> {
  const reports: PartitionReport[] = [];
  for await (const report of inspect(createNodePlatform().disk, path)) reports.push(report);
  return reports;
}

const SETS = fs.readdirSync(LOG_DIRS).filter((name) => fs.existsSync(`${LOG_DIRS}/${name}/verdicts.json`));

describe.each(SETS)('the log directory %s, written by Apache Kafka', (set) => {
  test("matches Kafka's results for every record, transaction, batch and isolation level", async () => {
    const expected = JSON.parse(
      fs.readFileSync(`${LOG_DIRS}/${set}/verdicts.json`, 'utf8'),
    ) as RecordedReports;
    const actual = JSON.parse(
      JSON.stringify(await inspectAll(`${LOG_DIRS}/${set}/data`)),
    ) as PartitionReport[];
    expect(withoutMarkerBytes(actual)).toEqual(withoutMarkerBytes(expected.partitions));
  });
});

describe('the path to inspect', () => {
  test('can be a partition directory', async () => {
    const reports = await inspectAll(`${LOG_DIRS}/txn-basic/data/orders-2`);
    expect(
      reports.map(({ topic, partition, lastStableOffset }) => ({ topic, partition, lastStableOffset })),
    ).toEqual([{ topic: 'orders', partition: 2, lastStableOffset: 4 }]);
  });

  test('can be a single segment file', async () => {
    const [report] = await inspectAll(`${LOG_DIRS}/txn-basic/data/orders-2/00000000000000000000.log`);
    expect(report?.records).toHaveLength(12);
  });

  test.each([
    ['a path that is not there', '/nowhere/at/all', 'does not exist'],
    ['a folder without partitions', repositoryPath('test/unit/core/inspect'), 'contains no partitions'],
    ['a file that is not a log', `${LOG_DIRS}/README.md`, 'README.md is not a Kafka log file'],
  ])('is rejected with the reason if it is %s', async (_, path, reason) => {
    await expect(inspectAll(path)).rejects.toThrow(reason);
  });
});
