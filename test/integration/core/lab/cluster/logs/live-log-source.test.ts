import { dirname } from 'pathe';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { YieldingTask } from '#core/base/task.ts';
import type { BrokerCluster } from '#core/broker/broker-cluster.ts';
import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { History } from '#core/history/history.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { type BatchPageRequest, readBatchPage, readBatchRange } from '#core/inspect/pages/read-page.ts';
import { BrokerRouter } from '#core/lab/backends/embedded/broker-router.ts';
import { createEmbeddedLogs } from '#core/lab/backends/embedded/embedded-logs.ts';
import { createLiveReader } from '#core/lab/backends/embedded/live-partition-reader.ts';
import { withHistory } from '#core/lab/cluster/logs/log-source.ts';
import { findLastMarker } from '#core/lab/views/transaction-views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { startTemporaryBroker } from '../../../../../support/broker/temporary-broker.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
} from '../../../../../support/log-harness.ts';

let testBroker: Awaited<ReturnType<typeof startTemporaryBroker>>;
let history: History;
let log: PartitionLog;
const producers: KafkaProducer[] = [];

async function startTransactionalProducer(id: string): Promise<KafkaProducer> {
  const producer = testBroker.producer({
    'transactional.id': id,
    'client.id': `client-${id}`,
    'linger.ms': '30',
  });
  producers.push(producer);
  await producer.initTransactions();
  return producer;
}

async function write(producer: KafkaProducer, ...keys: readonly string[]): Promise<void> {
  await Promise.all(keys.map((key) => producer.send({ topic: 'orders', key, value: `value of ${key}` })));
}

/** Waits until the log end offset reaches `offset`. Markers are written after the EndTxn response. */
async function waitForLogEnd(offset: number): Promise<void> {
  while (log.logEndOffset < offset) await new Promise((resolve) => setTimeout(resolve, 5));
}

/**
 * Writes these offsets with the transactional producers `first` and `second`:
 *
 * - 0: non-transactional
 * - 1, 2: `first`, aborted by the marker at 3
 * - 4, 6: `first`, committed by the marker at 7
 * - 5, 8: `second`, still open
 */
beforeAll(async () => {
  testBroker = await startTemporaryBroker({ 'num.partitions': '1' });
  history = new History((clientId) => (clientId === 'client-first' ? 'A' : null));
  testBroker.bus.subscribe((event) => history.add(event));
  const started = {
    process: 'A',
    clientId: 'client-first',
    osPid: 1,
    name: 'client',
    transactionalId: 'first',
  };
  testBroker.bus.publish('process.started', started);
  const plain = testBroker.producer({ 'enable.idempotence': 'false' });
  producers.push(plain);
  await write(plain, 'o-0');
  log = testBroker.broker.logs.get({ topic: 'orders', partition: 0 }) as PartitionLog;
  const first = await startTransactionalProducer('first');
  const second = await startTransactionalProducer('second');
  first.beginTransaction();
  await write(first, 'o-1', 'o-2');
  await first.abortTransaction();
  await waitForLogEnd(4);
  first.beginTransaction();
  await write(first, 'o-4');
  second.beginTransaction();
  await write(second, 'o-5');
  await write(first, 'o-6');
  await first.commitTransaction();
  await waitForLogEnd(8);
  await write(second, 'o-8');
});
afterAll(async () => {
  for (const producer of producers) await producer.close(0);
  await testBroker.stop();
});

const NEVER_YIELDS: YieldingTask = { yieldIfDue: () => undefined };
const WHOLE_LOG = { fromOffset: 0, untilOffset: Infinity };

async function readPage(
  direction: 'up' | 'down',
  request: Omit<BatchPageRequest, 'direction'>,
  task = NEVER_YIELDS,
) {
  const node = {
    nodeId: 1,
    state: 'running',
    broker: testBroker.broker,
    whenReadable: async () => undefined,
  };
  const cluster = { nodes: [node] } as unknown as BrokerCluster;
  const logs = createEmbeddedLogs(
    new BrokerRouter(cluster),
    testBroker.platform.disk,
    dirname(log.directory),
  );
  const reader = await withHistory(
    logs,
    history,
    { findTransactionalId: () => undefined },
    PRESENT,
  ).openPartition(log.topicPartition);
  return readBatchPage(reader, { ...request, direction }, task);
}

async function readStatuses(fromOffset: number, recordsMax: number): Promise<readonly string[]> {
  const batches = await readPage('up', { fromOffset, recordsMax });
  return batches.map(
    ({ baseOffset, verdict, markerOffset, transactionFirstOffset }) =>
      `${baseOffset} ${verdict} ${markerOffset ?? '-'} ${transactionFirstOffset ?? '-'}`,
  );
}

describe('reading a range of batches from a live log', () => {
  it('returns the transaction status of every batch', async () => {
    expect(await readStatuses(0, 100)).toEqual([
      '0 plain - -',
      '1 aborted 3 1',
      '3 marker-abort - 1',
      '4 committed 7 4',
      '5 open - 5',
      '6 committed 7 4',
      '7 marker-commit - 4',
      '8 open - 5',
    ]);
  });

  it('resolves transactions that start before the range or end after it', async () => {
    expect(await readStatuses(6, 1)).toEqual(['6 committed 7 4']);
    expect(await readStatuses(8, 1)).toEqual(['8 open - 5']);
    expect(await readStatuses(2, 1)).toEqual(['1 aborted 3 1']);
  });

  it('decodes __transaction_state records in log order', async () => {
    const states: string[] = [];
    for (let partition = 0; partition < 50; partition++) {
      const state = testBroker.broker.logs.get({ topic: '__transaction_state', partition });
      if (state === undefined) continue;
      for (const { records } of await readBatchRange(
        createLiveReader(() => state),
        WHOLE_LOG,
        NEVER_YIELDS,
      ))
        for (const { stored } of records)
          if (stored?.key.params['id'] === 'first')
            states.push(`${stored.value?.params['state']} ${stored.value?.params['partitions']}`);
    }
    expect(states).toEqual([
      'Empty 0',
      'Ongoing 1',
      'PrepareAbort 1',
      'CompleteAbort 0',
      'Ongoing 1',
      'PrepareCommit 1',
      'CompleteCommit 0',
    ]);
  });

  it('reads backwards from an offset, newest first', async () => {
    const down = await readPage('down', { fromOffset: 6, recordsMax: 2 });
    expect(down.map(({ baseOffset, verdict }) => `${baseOffset} ${verdict}`)).toEqual([
      '6 committed',
      '5 open',
    ]);
    const all = await readPage('down', { fromOffset: 100, recordsMax: 100 });
    expect(all.map(({ baseOffset }) => baseOffset)).toEqual([8, 7, 6, 5, 4, 3, 1, 0]);
  });

  it('limits by batch count and omits records when the unit is batches', async () => {
    const request = { fromOffset: 3, recordsMax: 3, unit: 'batches' } as const;
    const up = await readPage('up', request);
    expect(up.map(({ baseOffset }) => baseOffset)).toEqual([3, 4, 5]);
    const down = await readPage('down', request);
    expect(down.map(({ baseOffset, recordCount }) => [baseOffset, recordCount])).toEqual([
      [3, 1],
      [1, 2],
      [0, 1],
    ]);
    expect([...up, ...down].flatMap(({ records }) => records)).toEqual([]);
  });

  it('returns the same result when it yields after every batch', async () => {
    let yieldCount = 0;
    const yieldingTask = {
      yieldIfDue: async () => {
        yieldCount++;
        await new Promise((resolve) => setImmediate(resolve));
      },
    };
    for (const request of [
      { fromOffset: 0, recordsMax: 100 },
      { fromOffset: 6, recordsMax: 1 },
      { fromOffset: 5, recordsMax: 3, unit: 'batches' } as const,
    ]) {
      expect(await readPage('up', request, yieldingTask)).toEqual(await readPage('up', request));
      expect(await readPage('down', request, yieldingTask)).toEqual(await readPage('down', request));
    }
    expect(yieldCount).toBeGreaterThan(20);
  });

  it('returns no batches at the log end offset', async () => {
    expect(await readStatuses(9, 10)).toEqual([]);
  });

  it("includes each batch's records, producer and file position", async () => {
    const [plain, aborted] = await readPage('up', { fromOffset: 0, recordsMax: 3 });
    expect(plain).toMatchObject({
      segment: 0,
      position: 0,
      processId: null,
      transactionalId: null,
      producerId: -1,
    });
    expect(aborted).toMatchObject({
      position: plain?.size,
      processId: 'A',
      transactionalId: 'first',
      codec: 'none',
      isTransactional: true,
      baseSequence: 0,
    });
    expect(
      aborted?.records.map(({ offset, key, value, sequence }) => ({ offset, key, value, sequence })),
    ).toEqual([
      { offset: 1, key: 'o-1', value: 'value of o-1', sequence: 0 },
      { offset: 2, key: 'o-2', value: 'value of o-2', sequence: 1 },
    ]);
  });
});

describe('reading a log during concurrent appends', () => {
  async function readDuringChange(change: (log: PartitionLog) => void): Promise<readonly string[]> {
    const harness = new LogHarness();
    const changing = createOrders(await harness.open());
    for (let i = 0; i < 3; i++) append(changing, buildTestBatch({}));
    appendVerified(changing, { producerId: 7, epoch: 0 });
    let yieldCount = 0;
    const yieldIfDue = async () => {
      // At the fourth yield, the open transaction is still the last batch in the log.
      if (++yieldCount === 4) change(changing);
      await Promise.resolve();
    };
    const views = await readBatchRange(
      createLiveReader(() => changing),
      WHOLE_LOG,
      { yieldIfDue },
    );
    harness.remove();
    return views.map(({ baseOffset, verdict }) => `${baseOffset} ${verdict}`);
  }

  it('includes batches and markers appended during the read', async () => {
    const plain = ['0 plain', '1 plain', '2 plain'];
    expect(await readDuringChange(() => undefined)).toEqual([...plain, '3 open']);
    expect(await readDuringChange((changing) => appendMarker(changing, 'ABORT', { producerId: 7 }))).toEqual([
      ...plain,
      '3 aborted',
      '4 marker-abort',
    ]);
    expect(await readDuringChange((changing) => append(changing, buildTestBatch({})))).toEqual([
      ...plain,
      '3 open',
      '4 plain',
    ]);
  });
});

describe('History', () => {
  it('records the last marker and request of a process', () => {
    expect(findLastMarker(history, 'first', 'A', PRESENT)).toEqual({
      type: 'COMMIT',
      cause: 'commit',
      topic: 'orders',
      partition: 0,
      offset: 7,
    });
    expect(history.clients.findLastFrame('client-first', 'EndTxn', 0)).toBeGreaterThan(0);
    expect(history.clients.findLastFrame('client-second', 'EndTxn', 0)).toBeNull();
  });
});
