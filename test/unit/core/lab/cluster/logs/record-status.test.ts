import fs from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { Task } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { listPath } from '#core/inspect/pages/listing.ts';
import { findLastStableOffset, readLogEnd, readPartitionState } from '#core/inspect/pages/partition-state.ts';
import { readBatchPage, readBatchRange } from '#core/inspect/pages/read-page.ts';
import { findPartitions } from '#core/inspect/read/partition-files.ts';
import { createOffsetSummarizer } from '#core/inspect/summary/offset-summary.ts';
import { reportPartition } from '#core/inspect/transactions/partition-report.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import { createLiveReader } from '#core/lab/backends/embedded/live-partition-reader.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { ATTRIBUTES, LENGTH, RECORD_COUNT } from '#core/protocol/records/batch-layout.ts';
import { crc32c } from '#core/protocol/records/checksum.ts';
import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD } from '#core/protocol/records/record-batch.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { exportRecords } from '#core/snapshot/save/export-records.ts';
import { summarizePartition } from '#core/snapshot/summary/summarize-partition.ts';
import { determineVisibility } from '../../../../../../renderer/drawings/record-visibility.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
} from '../../../../../support/log-harness.ts';
import { copyRecursively, fixturePath, removeRecursively } from '../../../../../support/system/files.ts';

/** A partition as recorded from Apache Kafka, with the offsets that Java consumers received. */
interface RecordedPartition extends TopicPartition {
  readonly read_committed: { readonly offsets: readonly number[] };
  readonly read_uncommitted: { readonly offsets: readonly number[] };
}

const SETS = fs.readdirSync(fixturePath('log-dirs')).filter((name) => !name.includes('.'));
const ORDERS_0 = { topic: 'orders', partition: 0 };
const disk = new NodeDisk();
const task = new Task({ clock: new SimClock() });

function loadRecorded(set: string): readonly RecordedPartition[] {
  return JSON.parse(fs.readFileSync(fixturePath(`log-dirs/${set}/verdicts.json`), 'utf8')).partitions;
}

function copyFixture(set: string): LogHarness {
  const harness = new LogHarness().copyFixture(`log-dirs/${set}`);
  // Some fixtures hold only partitions.
  const meta = `${harness.directory}/meta.properties`;
  if (!harness.disk.exists(meta)) copyRecursively(fixturePath('log-dirs/plain/data/meta.properties'), meta);
  onTestFinished(() => harness.remove());
  return harness;
}

async function openPartition(directory: string, partition: TopicPartition) {
  const listed = requireNonNull(
    (await listPath(disk, `${directory}/${partitionName(partition)}`, task)).partitions[0],
    'the partition',
  );
  const { files } = listed;
  const view = await readPartitionState(disk, { files, end: await readLogEnd(disk, listed, task) }, task);
  const source = {
    disk,
    files,
    logStartOffset: view.logStartOffset,
    openTransactions: async () => view.openTransactions,
  };
  const batches = await readBatchPage(
    createFileReader(source),
    { fromOffset: view.logStartOffset, direction: 'up', recordsMax: 100_000 },
    task,
  );
  return describeOffsets(batches, view);
}

async function startLive(harness: LogHarness) {
  const logs = await harness.open();
  onTestFinished(() => logs.close());
  return async (partition: TopicPartition) => {
    const log = requireNonNull(logs.get(partition), 'the partition');
    log.becomeLeader(log.leaderEpoch);
    return describeOffsets(
      await readBatchRange(
        createLiveReader(() => log),
        { fromOffset: log.logStartOffset, untilOffset: Infinity },
        { yieldIfDue: () => undefined },
      ),
      log,
    );
  };
}

function describeOffsets(
  batches: readonly BatchView[],
  partition: Parameters<typeof determineVisibility>[2],
) {
  return batches.flatMap((batch) =>
    Array.from({ length: batch.lastOffset - batch.baseOffset + 1 }, (_, delta) => {
      const { verdict, markerOffset, baseOffset } = batch;
      const offset = baseOffset + delta;
      return { offset, verdict, markerOffset, visibility: determineVisibility(batch, offset, partition) };
    }),
  );
}

/** Asserts that every reader reports the same statuses and LSO as `inspect`, and returns its reports. */
async function compareReaders(directory: string) {
  const toStatus = ({ offset, verdict }: { offset: number; verdict: string }) => `${offset} ${verdict}`;
  const reports = [];
  for (const files of findPartitions(disk, directory)) {
    const report = await reportPartition(disk, files, task);
    reports.push(report);
    const { logStartOffset: fromOffset, lastStableOffset } = report;
    const records = report.records.filter(({ offset }) => offset >= fromOffset);
    const expected = records.map(toStatus);
    expect((await openPartition(directory, files)).map(toStatus)).toEqual(expect.arrayContaining(expected));
    expect(await findLastStableOffset(disk, files, task)).toBe(lastStableOffset);

    let json = '';
    for await (const chunk of exportRecords({
      disk,
      files,
      format: 'json',
      fromOffset,
      toOffset: null,
      task: task,
    }))
      json += chunk;
    expect(JSON.parse(json).map(toStatus)).toEqual(expected);
    expect(
      await summarizePartition(disk, files, { checksCrc: true, yieldIfDue: () => undefined }),
    ).toMatchObject({ lastStableOffset });

    const count = (status: string) => records.filter(({ verdict }) => verdict === status).length;
    expect(await createOffsetSummarizer(disk)(files, task)).toMatchObject({
      lastStableOffset,
      counts: {
        plain: count('plain'),
        committed: count('committed'),
        aborted: count('aborted'),
        open: count('open'),
        commitMarkers: count('marker-commit'),
        abortMarkers: count('marker-abort'),
      },
    });
  }
  return reports;
}

describe('the status of a record', () => {
  it.each(SETS)('is the same in an opened directory, inspect, summary and export of %s', async (set) => {
    expect(await compareReaders(fixturePath(`log-dirs/${set}/data`))).not.toEqual([]);
  });

  it('accounts for a transaction that only a batch emptied by compaction opens', async () => {
    const harness = new LogHarness();
    onTestFinished(() => harness.remove());
    const segment = 'orders-0/00000000000000000000.log';
    const emptied = fs
      .readFileSync(fixturePath(`log-dirs/txn-basic/data/${segment}`))
      .subarray(0, BATCH_HEADER_SIZE);
    emptied.writeInt32BE(BATCH_HEADER_SIZE - BATCH_LOG_OVERHEAD, LENGTH);
    emptied.writeInt32BE(0, RECORD_COUNT);
    emptied.writeUInt32BE(crc32c(emptied.subarray(ATTRIBUTES)), ATTRIBUTES - 4);
    fs.mkdirSync(`${harness.directory}/orders-0`, { recursive: true });
    fs.writeFileSync(`${harness.directory}/${segment}`, emptied);
    expect(await compareReaders(harness.directory)).toMatchObject([
      { lastStableOffset: 0, transactions: [{ outcome: 'open' }] },
    ]);
  });

  it('is reported for a batch larger than the read buffer that follows corruption', async () => {
    const harness = new LogHarness();
    onTestFinished(() => harness.remove());
    fs.mkdirSync(`${harness.directory}/orders-0`, { recursive: true });
    fs.writeFileSync(
      `${harness.directory}/orders-0/00000000000000000000.log`,
      Buffer.concat([Buffer.alloc(100, 0xff), buildTestBatch({ count: 1, valueSize: 5_000_000 })]),
    );
    const files = requireNonNull(findPartitions(disk, harness.directory)[0], 'the partition');
    expect((await reportPartition(disk, files, task)).behindDamage?.records).toMatchObject([
      { verdict: 'plain', valueSize: 5_000_000 },
    ]);
  });

  it.each(SETS)(
    "is the same in a live log and an opened directory, and matches Kafka's consumers, for every offset of %s",
    async (set) => {
      const readLive = await startLive(copyFixture(set));
      for (const recorded of loadRecorded(set)) {
        const opened = await openPartition(fixturePath(`log-dirs/${set}/data`), recorded);
        expect(await readLive(recorded), partitionName(recorded)).toEqual(opened);
        const select = (...wanted: string[]) =>
          opened.filter(({ visibility }) => wanted.includes(visibility)).map(({ offset }) => offset);
        expect(select('both')).toEqual(recorded.read_committed.offsets);
        expect(select('both', 'aborted', 'aboveLso')).toEqual(recorded.read_uncommitted.offsets);
      }
    },
  );

  it('is aborted above the LSO even if the marker is too far away to be read', async () => {
    const harness = new LogHarness();
    onTestFinished(() => harness.remove());
    const logs = await harness.open();
    onTestFinished(() => logs.close());
    const log = createOrders(logs);
    appendVerified(log, { producerId: 1, epoch: 0 });
    appendVerified(log, { producerId: 2, epoch: 0 });
    for (let count = 0; count < 9; count++) append(log, buildTestBatch({ valueSize: 1_000_000 }));
    appendMarker(log, 'ABORT', { producerId: 2 });
    const request = { fromOffset: 1, direction: 'up', recordsMax: 1 } as const;
    expect(
      await readBatchPage(
        createLiveReader(() => log),
        request,
        { yieldIfDue: () => undefined },
      ),
    ).toMatchObject([{ verdict: 'aborted', markerOffset: 11 }]);
  });

  it('accounts for a checkpointed high watermark below the record', async () => {
    const { directory } = copyFixture('txn-basic');
    fs.writeFileSync(`${directory}/replication-offset-checkpoint`, '0\n1\norders 0 0\n');
    expect((await openPartition(directory, ORDERS_0))[0]?.visibility).toBe('aboveHw');
  });

  it('accounts for an abort that is missing from the transaction index', async () => {
    const harness = copyFixture('txn-basic');
    removeRecursively(`${harness.directory}/orders-0/00000000000000000000.txnindex`);
    const opened = await openPartition(harness.directory, ORDERS_0);
    expect(opened.find(({ verdict }) => verdict === 'aborted')?.visibility).toBe('both');
    expect(await (await startLive(harness))(ORDERS_0)).toEqual(opened);
  });
});
