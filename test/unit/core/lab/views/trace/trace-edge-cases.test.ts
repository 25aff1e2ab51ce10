import { cpSync, mkdtempSync, openSync, readdirSync, rmSync, statSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TaskCancelledError } from '#core/base/task.ts';
import { inspect } from '#core/inspect/inspect.ts';
import { readTrace } from '#core/lab/views/trace/read-trace.ts';
import type { TraceNode, TraceTarget, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { captureDirectory } from '#core/snapshot/source/captured-logs.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  fixturePath,
  LogHarness,
} from '../../../../../support/log-harness.ts';

const disk = new NodeDisk();

/** Counts the bytes scanned and cancels the trace after `maxUpdates` progress updates. */
class CountingProgress {
  bytes = 0;
  updates = 0;
  expected = 0;
  readonly #maxUpdates: number;

  constructor(maxUpdates = Number.POSITIVE_INFINITY) {
    this.#maxUpdates = maxUpdates;
  }

  setRemaining(bytes: number): void {
    this.expected = Math.max(this.expected, bytes);
  }

  yieldIfDue(bytes = 0): Promise<void> | undefined {
    this.bytes += bytes;
    if (++this.updates > this.#maxUpdates) throw new TaskCancelledError();
    return undefined;
  }
}

async function traceDirectory(
  directory: string,
  target: TraceTarget,
  progress = new CountingProgress(),
): Promise<TransactionTraceView> {
  const logs = await captureDirectory(disk, { directory });
  return readTrace({ disk, logs, recorded: null, task: progress }, target);
}

function findNodes(view: TransactionTraceView, key: string): readonly TraceNode[] {
  return view.nodes.filter(({ description }) => description.key === key);
}

function findPartitionColumn({
  columns,
}: TransactionTraceView): TransactionTraceView['columns'][number] | undefined {
  return columns.find(({ column }) => column === 'partition');
}

const ordersRecord = (offset: number, partition = 0): TraceTarget => ({
  kind: 'record',
  topic: 'orders',
  partition,
  offset,
});

let harness: LogHarness;
let directory: string;

beforeEach(() => {
  harness = new LogHarness();
  directory = harness.directory;
});

afterEach(() => {
  harness.remove();
});

/** Populates `orders-0` and shuts the log down cleanly. */
async function writeLog(
  fill: (log: PartitionLog) => void,
  overrides: { readonly [key: string]: string } = {},
): Promise<void> {
  const manager = await harness.open();
  fill(createOrders(manager, { 'index.interval.bytes': '500', ...overrides }));
  await manager.close();
}

const logFile = (): string => join(directory, 'orders-0', '00000000000000000000.log');

/** Returns the byte position of each batch in `orders-0`. */
function readBatchPositions(): readonly number[] {
  const file = disk.open(logFile(), 'read');
  const found: number[] = [];
  const header = Buffer.alloc(12);
  for (let at = 0; file.read(at, header, 0, 12) === 12; at += header.readInt32BE(8) + 12) found.push(at);
  file.close();
  return found;
}

function overwrite(path: string, position: number, bytes: Buffer): void {
  const file = openSync(path, 'r+');
  writeSync(file, bytes, 0, bytes.length, position);
}

/** Writes a committed transaction of producer 7 in the middle of 40,000 unrelated records. */
async function writeLargeLog(): Promise<void> {
  await writeLog((log) => {
    const others = (): void => {
      for (let i = 0; i < 1_000; i++) append(log, buildTestBatch({ count: 20 }));
    };
    appendVerified(log, { producerId: 7 });
    appendMarker(log, 'ABORT', { producerId: 7 });
    others();
    appendVerified(log, { producerId: 7, sequence: 1, count: 3 });
    appendMarker(log, 'COMMIT', { producerId: 7 });
    others();
  });
}

describe('tracing in a large log', () => {
  it('starts near the record and scans back only to the previous marker', async () => {
    await harness.open().then((manager) => {
      const log = createOrders(manager, { 'index.interval.bytes': '500' });
      for (let i = 0; i < 1_000; i++) append(log, buildTestBatch({ count: 20 }));
      for (let sequence = 0; sequence < 3; sequence++) {
        appendVerified(log, { producerId: 7, sequence });
        appendMarker(log, 'COMMIT', { producerId: 7 });
      }
      for (let i = 0; i < 1_000; i++) append(log, buildTestBatch({ count: 20 }));
      return manager.close();
    });
    const progress = new CountingProgress();
    const view = await traceDirectory(directory, ordersRecord(20_002), progress);
    expect(view.outcome).toBe('committed');
    expect(findNodes(view, 'partition.wrote')[0]?.description.params).toMatchObject({
      firstOffset: 20_002,
      records: 1,
    });
    expect(progress.bytes).toBeLessThan(statSync(logFile()).size / 10);
    expect(progress.expected).toBeGreaterThan(statSync(logFile()).size / 4);
  });

  it('finds the start of a transaction when the previous marker is far away', async () => {
    await writeLargeLog();
    const view = await traceDirectory(directory, ordersRecord(20_003));
    expect(findNodes(view, 'partition.wrote')[0]?.description.params).toMatchObject({
      firstOffset: 20_002,
      records: 3,
    });
    expect(findNodes(view, 'partition.commitMarker')[0]?.description.params['offset']).toBe(20_005);
  });

  it('ignores a producer snapshot whose open transaction is not in the log', async () => {
    await writeLargeLog();
    const expected = await traceDirectory(directory, ordersRecord(20_003));
    for (const name of readdirSync(join(directory, 'orders-0'))) {
      if (name.endsWith('.snapshot')) rmSync(join(directory, 'orders-0', name));
    }
    const other = new LogHarness();
    const manager = await other.open();
    const log = createOrders(manager);
    for (let i = 0; i < 10; i++) append(log, buildTestBatch());
    appendVerified(log, { producerId: 7 });
    await manager.close();
    const snapshot = '00000000000000000011.snapshot';
    cpSync(join(other.directory, 'orders-0', snapshot), join(directory, 'orders-0', snapshot));
    other.remove();
    const view = await traceDirectory(directory, ordersRecord(20_003));
    expect(findNodes(view, 'partition.wrote')).toEqual(findNodes(expected, 'partition.wrote'));
  });

  it('stops immediately when cancelled at any point', async () => {
    await writeLargeLog();
    const fullRun = new CountingProgress();
    await traceDirectory(directory, ordersRecord(20_003), fullRun);
    for (const share of [0, 0.1, 0.5, 0.9]) {
      const progress = new CountingProgress(Math.floor(fullRun.updates * share));
      await expect(traceDirectory(directory, ordersRecord(20_003), progress)).rejects.toBeInstanceOf(
        TaskCancelledError,
      );
      expect(progress.updates).toBe(Math.floor(fullRun.updates * share) + 1);
    }
  });

  it('counts all batches of a long transaction but references only the first three', async () => {
    await writeLog((log) => {
      for (let sequence = 0; sequence < 2_000; sequence++) appendVerified(log, { producerId: 7, sequence });
      appendMarker(log, 'COMMIT', { producerId: 7 });
    });
    const view = await traceDirectory(directory, ordersRecord(1_000));
    const [wrote, ...others] = findNodes(view, 'partition.wrote');
    expect(others).toEqual([]);
    expect(wrote).toMatchObject({
      count: 2_000,
      description: { params: { records: 2_000, lastOffset: 1_999 } },
    });
    expect(wrote?.bytes).toHaveLength(3);
    expect(JSON.stringify(view).length).toBeLessThan(8_000);
  });
});

describe('tracing in a corrupt log', () => {
  async function writeFourBatches(): Promise<readonly number[]> {
    await writeLog((log) => {
      for (let sequence = 0; sequence < 4; sequence++) appendVerified(log, { producerId: 7, sequence });
      appendMarker(log, 'COMMIT', { producerId: 7 });
    });
    return readBatchPositions();
  }

  it('rejects a record in a batch with a CRC mismatch but traces the preceding record', async () => {
    const at = await writeFourBatches();
    overwrite(logFile(), (at[2] ?? 0) + 70, Buffer.from('broken'));
    await expect(traceDirectory(directory, ordersRecord(2))).rejects.toMatchObject({
      failure: { code: 'CORRUPT_LOG' },
    });
    expect((await traceDirectory(directory, ordersRecord(1))).outcome).toBe('committed');
  });

  it("rejects a record with a zeroed batch header and marks the preceding record's trace as partial", async () => {
    const at = await writeFourBatches();
    overwrite(logFile(), at[2] ?? 0, Buffer.alloc(61));
    await expect(traceDirectory(directory, ordersRecord(2))).rejects.toMatchObject({
      failure: { code: 'CORRUPT_LOG' },
    });
    const view = await traceDirectory(directory, ordersRecord(1));
    expect(view.outcome).toBe('committed');
    expect(findPartitionColumn(view)).toMatchObject({
      reason: { key: 'missing.corrupt' },
    });
  });
});

describe('tracing a single record', () => {
  it('traces a marker to the transaction that it ended', async () => {
    await writeLog((log) => {
      appendVerified(log, { producerId: 7, count: 2 });
      appendMarker(log, 'ABORT', { producerId: 7 });
    });
    const view = await traceDirectory(directory, ordersRecord(2));
    expect(view).toMatchObject({ outcome: 'aborted', record: { verdict: 'marker-abort', key: null } });
    expect(findNodes(view, 'partition.wrote')[0]?.description.params).toMatchObject({
      firstOffset: 0,
      lastOffset: 1,
    });
  });

  it("reports when a marker's records are no longer in the log", async () => {
    await writeLog((log) => {
      append(log, buildTestBatch());
      appendMarker(log, 'ABORT', { producerId: 7 });
    });
    const view = await traceDirectory(directory, ordersRecord(1));
    expect(view).toMatchObject({ outcome: 'aborted', record: { verdict: 'marker-abort' } });
    expect(view.nodes.map(({ description }) => description.key)).toContain('partition.abortMarker');
    expect(view.nodes.filter(({ column }) => column === 'consumer')).toEqual([]);
    expect(findPartitionColumn(view)?.reason?.key).toBe('missing.recordsDeleted');
  });

  it('reports a record of an idempotent producer as non-transactional', async () => {
    await writeLog((log) => append(log, buildTestBatch({ producerId: 7 })));
    expect(await traceDirectory(directory, ordersRecord(0))).toMatchObject({
      outcome: 'plain',
      producerId: 7,
    });
  });

  it("selects the transaction of the record's epoch when the producer ID has later epochs", async () => {
    await writeLog((log) => {
      for (const epoch of [0, 1, 2]) {
        appendVerified(log, { producerId: 7, epoch });
        appendMarker(log, epoch === 1 ? 'ABORT' : 'COMMIT', { producerId: 7, epoch });
      }
    });
    const view = await traceDirectory(directory, ordersRecord(2));
    expect(view).toMatchObject({ outcome: 'aborted', epoch: 1 });
    expect(findNodes(view, 'partition.wrote')[0]?.description.params).toMatchObject({
      firstOffset: 2,
      lastOffset: 2,
    });
  });

  it('reports records in message format 0 or 1 as non-transactional', async () => {
    const data = join(fixturePath('log-dirs/old-formats'), 'data');
    let tracedCount = 0;
    for await (const { topic, partition, records } of inspect(disk, data)) {
      for (const { offset } of records.slice(0, 3)) {
        const view = await traceDirectory(data, { kind: 'record', topic, partition, offset });
        expect(view).toMatchObject({ outcome: 'plain', producerId: -1, record: { offset } });
        tracedCount++;
      }
    }
    expect(tracedCount).toBeGreaterThan(0);
  });

  it('traces records of internal topics', async () => {
    const data = join(fixturePath('log-dirs/txn-basic'), 'data');
    const seen = new Map<string, string>();
    for await (const { topic, partition, records } of inspect(disk, data)) {
      if (!topic.startsWith('__')) continue;
      for (const { offset, verdict } of records) {
        const view = await traceDirectory(data, { kind: 'record', topic, partition, offset });
        expect(view.record?.verdict, `${topic}-${partition} ${offset}`).toBe(verdict);
        seen.set(`${topic} ${view.outcome}`, verdict);
        if (topic === '__consumer_offsets' && view.outcome === 'committed') {
          expect(findNodes(view, 'coordinator.offsets').length).toBeGreaterThan(0);
        }
      }
    }
    expect([...seen.keys()]).toEqual(
      expect.arrayContaining([
        '__consumer_offsets committed',
        '__consumer_offsets plain',
        '__transaction_state open',
      ]),
    );
  });
});

describe('tracing across partitions', () => {
  let copy: string;

  beforeEach(() => {
    copy = mkdtempSync(join(tmpdir(), 'fencepost-xray-'));
  });

  afterEach(() => rmSync(copy, { recursive: true, force: true }));

  it('reports a partition that is in the transaction but missing from the directory', async () => {
    const data = join(fixturePath('log-dirs/txn-basic'), 'data');
    let multiPartition: { readonly target: TraceTarget; readonly lacking: string } | undefined;
    for await (const { topic, partition, records } of inspect(disk, data)) {
      if (topic.startsWith('__')) continue;
      for (const { offset, verdict } of records) {
        if (verdict !== 'committed') continue;
        const target = { kind: 'record', topic, partition, offset } as const;
        const other = findNodes(await traceDirectory(data, target), 'partition.commitMarker').find(
          ({ topicPartition }) =>
            topicPartition !== null &&
            (topicPartition.topic !== topic || topicPartition.partition !== partition),
        );
        if (other?.topicPartition != null)
          multiPartition = {
            target,
            lacking: `${other.topicPartition.topic}-${other.topicPartition.partition}`,
          };
      }
    }
    if (multiPartition === undefined) throw new Error('no transaction wrote to two partitions');
    const { target, lacking } = multiPartition;
    cpSync(data, copy, { recursive: true, filter: (path) => !path.endsWith(lacking) });
    const view = await traceDirectory(copy, target);
    expect(view.outcome).toBe('committed');
    expect(findPartitionColumn(view)).toMatchObject({
      reason: { key: 'missing.partitions', params: { count: 1, topicPartition: lacking } },
    });
  });
});
