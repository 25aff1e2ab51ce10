import { cpSync, mkdtempSync, readdirSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Task } from '#core/base/task.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { listPath } from '#core/inspect/pages/listing.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import { readTrace } from '#core/lab/views/trace/read-trace.ts';
import type { TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { captureDirectory } from '#core/snapshot/source/captured-logs.ts';
import { fixturePath } from '../../../../../support/log-harness.ts';

const { disk, clock } = createNodePlatform();
/** A partition that contains an aborted transaction. */
const ORDERS_0 = { topic: 'orders', partition: 0 } as const;

let copy: string;

beforeEach(() => {
  copy = mkdtempSync(join(tmpdir(), 'fencepost-auxiliary-'));
});
afterEach(() => rmSync(copy, { recursive: true, force: true }));

function copyWithout(...endings: readonly string[]): void {
  const filter = (path: string): boolean => !endings.some((ending) => path.endsWith(ending));
  const folder = join(fixturePath('log-dirs/txn-basic'), 'data', 'orders-0');
  cpSync(folder, join(copy, 'orders-0'), { recursive: true, filter });
}

async function readAllBatches(): Promise<readonly BatchView[]> {
  const control = (): Task => new Task({ clock });
  const { partitions } = await listPath(disk, copy, control());
  const found = partitions.find(({ files }) => files.topic === ORDERS_0.topic && files.partition === 0);
  if (found === undefined) throw new Error('orders-0 is not there');
  const partition = {
    disk,
    files: found.files,
    logStartOffset: 0,
    openTransactions: () => Promise.resolve([]),
  };
  return readBatchPage(
    createFileReader(partition),
    { fromOffset: 0, direction: 'up', recordsMax: 1_000 },
    control(),
  );
}

async function findAbortedBatch(): Promise<BatchView> {
  const found = (await readAllBatches()).find(({ verdict }) => verdict === 'aborted');
  if (found === undefined) throw new Error('no record is aborted');
  return found;
}

async function traceAbortedBatch(): Promise<TransactionTraceView> {
  const { baseOffset: offset } = await findAbortedBatch();
  const logs = await captureDirectory(disk, { directory: copy });
  const task = { setRemaining: () => undefined, yieldIfDue: () => undefined };
  return readTrace({ disk, logs, recorded: null, task }, { kind: 'record', ...ORDERS_0, offset });
}

function findReadCommittedKey({ nodes }: TransactionTraceView): string | undefined {
  return nodes.find(
    ({ description, topicPartition }) =>
      description.key.startsWith('consumer.committed') && topicPartition?.topic === 'orders',
  )?.description.key;
}

function findPartitionColumn({
  columns,
}: TransactionTraceView): TransactionTraceView['columns'][number] | undefined {
  return columns.find(({ column }) => column === 'partition');
}

describe('tracing an aborted transaction', () => {
  it('shows that read_committed skips it when it is in the transaction index', async () => {
    copyWithout();
    expect((await findAbortedBatch()).isAbortUnindexed).toBeUndefined();
    expect(findReadCommittedKey(await traceAbortedBatch())).toBe('consumer.committedSkips');
    expect(findPartitionColumn(await traceAbortedBatch())).toMatchObject({ reason: null });
  });

  it('shows that read_committed receives it when the index is missing, and reports the file', async () => {
    copyWithout('.txnindex');
    expect((await findAbortedBatch()).isAbortUnindexed).toBe(true);
    const view = await traceAbortedBatch();
    expect(findReadCommittedKey(view)).toBe('consumer.committedReceivesAborted');
    const node = view.nodes.find(({ description }) => description.key === 'partition.noAbortedIndex');
    expect(node?.description.params).toMatchObject({ reason: 'missing' });
    expect(findPartitionColumn(view)).toMatchObject({
      reason: { key: 'missing.auxiliaryFiles', params: { files: '.txnindex' } },
    });
  });

  it('shows that read_committed receives it when the index is truncated', async () => {
    copyWithout();
    const folder = join(copy, 'orders-0');
    for (const name of readdirSync(folder)) {
      if (name.endsWith('.txnindex')) truncateSync(join(folder, name), 20);
    }
    expect((await findAbortedBatch()).isAbortUnindexed).toBe(true);
    const view = await traceAbortedBatch();
    expect(findReadCommittedKey(view)).toBe('consumer.committedReceivesAborted');
    const node = view.nodes.find(({ description }) => description.key === 'partition.noAbortedIndex');
    expect(node?.description.params).toMatchObject({ reason: 'truncated' });
  });

  it('reports both files when the index and the producer snapshot are missing', async () => {
    copyWithout('.txnindex', '.snapshot');
    expect(findPartitionColumn(await traceAbortedBatch())?.reason?.params).toMatchObject({
      files: '.txnindex, .snapshot',
    });
  });
});
