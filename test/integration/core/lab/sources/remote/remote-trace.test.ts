import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { readRemoteTrace } from '#core/lab/views/trace/remote-trace.ts';
import type { TraceTarget, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { ReplayHarness } from '../../../../../support/broker/replay-harness.ts';
import { connectRemote, denyRead } from '../../../../../support/lab/remote-cluster.ts';

const toRecord = (offset: number) => ({ kind: 'record', topic: 'a', partition: 0, offset }) as const;
const listReasons = ({ columns }: TransactionTraceView) => columns.map(({ reason }) => reason?.key);
const listBatches = ({ nodes }: TransactionTraceView) =>
  nodes
    .filter(({ column }) => column === 'partition')
    .flatMap(({ bytes }) => bytes.map((ref) => ref.kind === 'file' && `${ref.topic}@${ref.baseOffset}`))
    .sort();

/** Writes an aborted transaction at offset 0 of two topics, and an open one at offset 2. */
async function start(transactionVersion: 1 | 2 = 2) {
  const harness = await ReplayHarness.start({ topics: ['a', 'b'], transactionVersion });
  const producer = await harness.startTransactionalProducer('id');
  for (const aborts of [true, false]) {
    producer.beginTransaction();
    for (const topic of ['a', 'b']) await harness.send(producer, topic, 'v');
    if (aborts) await harness.settle(producer.abortTransaction());
  }
  const { remote, task } = await connectRemote(harness);
  return {
    harness,
    open: { kind: 'transaction', transactionalId: 'id', ...producer.producerIdAndEpoch } as const,
    trace: (target: TraceTarget, scanBytes?: number) =>
      harness.settle(readRemoteTrace(remote, { disk: new NodeDisk(), task }, target, scanBytes)),
  };
}

test.each([1, 2] as const)(
  'finds a transaction in all its partitions (transaction version %i)',
  async (version) => {
    const { trace, open } = await start(version);
    const aborted = await trace(toRecord(0));
    expect(aborted).toMatchObject({ outcome: 'aborted', transactionalId: 'id' });
    expect(listBatches(aborted)).toEqual(['a@0', 'a@1', 'b@0', 'b@1']);
    expect(listReasons(aborted).filter(Boolean)).toEqual(['missing.remote', 'missing.remote']);
    expect(listBatches(await trace(open))).toEqual(['a@2', 'b@2']);
  },
);

test('reports the topics that the user may not read, and traces the rest', async () => {
  const { harness, trace, open } = await start();
  denyRead(harness, '__transaction_state');
  const view = await trace(open);
  expect(listBatches(view)).toEqual(['a@2', 'b@2']);
  expect(listReasons(view)).toContain('missing.stateDenied');
  denyRead(harness, 'b');
  expect(listReasons(await trace(open))).toContain('missing.unread');
  denyRead(harness, 'a');
  await expect(trace(open)).rejects.toThrow('not authorised to read topic a');
});

test('does not take a transaction for open because its marker is beyond the download limit', async () => {
  const { trace } = await start();
  await expect(trace(toRecord(0), 1)).rejects.toThrow('spans more of a-0');
  expect(await trace(toRecord(2), 1)).toMatchObject({ outcome: 'open' });
});

test('reports coordinator records that are beyond the download limit', async () => {
  const { trace, open } = await start();
  const { columns } = await trace(toRecord(2), 1);
  expect(columns.find(({ column }) => column === 'coordinator')).toMatchObject({
    reason: { key: 'missing.unread' },
  });
  await expect(trace(open, 1)).rejects.toThrow('part of __transaction_state');
});

test('finds old and recent transactions in a state log that exceeds the download limit', async () => {
  const { harness, trace } = await start();
  const producer = await harness.startTransactionalProducer('id');
  for (let i = 0; i < 40; i++) {
    await harness.settle(sleep(harness.clock, 10));
    producer.beginTransaction();
    for (const topic of ['a', 'b']) await harness.send(producer, topic, 'v');
    await harness.settle(producer.commitTransaction());
  }
  for (const offset of [0, 82]) {
    const view = await trace(toRecord(offset), 8_192);
    expect(listBatches(view)).toContain(`b@${offset}`);
    expect(listReasons(view).filter(Boolean)).toEqual(['missing.remote', 'missing.remote']);
  }
});
