import { describe, expect, test } from 'vitest';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { ClientHarness, trackPromise } from '../../../../support/client/client-harness.ts';
import { buildProduceResponse } from '../../../../support/client/scripted-broker.ts';

/** Large enough that each record gets its own batch with batch.size=0. */
const FILLER = Buffer.alloc(50);

function readValues(harness: ClientHarness, partition: string): string[] {
  const batches = harness.broker.logs.get(partition) ?? [];
  return batches.flatMap((batch) => [...readRecords(batch)].map(({ value }) => String(value)));
}

describe('a record', () => {
  test('is acknowledged with its partition, offset and sizes', async () => {
    const harness = new ClientHarness();
    const producer = harness.producer();
    const first = producer.send({ topic: 't', partition: 1, key: 'k', value: 'vv', timestamp: 99 });
    const second = producer.send({ topic: 't', partition: 1, value: null, timestamp: 100 });
    expect(await harness.settle(first)).toEqual({
      topic: 't',
      partition: 1,
      offset: 0,
      timestamp: 99,
      serializedKeySize: 1,
      serializedValueSize: 2,
    });
    expect(await harness.settle(second)).toMatchObject({
      offset: 1,
      serializedKeySize: -1,
      serializedValueSize: -1,
    });
  });

  test('encodes key, value and headers as Java does, including lone surrogates', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const half = 'a\ud800b';
    const headers = [{ key: half, value: half }];
    const sent = harness.producer().send({ topic: 't', key: half, value: half, headers });
    expect(await harness.settle(sent)).toMatchObject({ serializedKeySize: 3, serializedValueSize: 3 });
    const [record] = [...readRecords((harness.broker.logs.get('t-0') ?? [])[0] as RecordBatch)];
    expect(record).toMatchObject({ key: Buffer.from('a?b'), value: Buffer.from('a?b') });
    expect(record?.headers).toEqual([{ key: 'a?b', value: Buffer.from('a?b') }]);
  });

  test('shares a batch with the records of the same tick after waiting for metadata', async () => {
    const harness = new ClientHarness({ topics: { connected: 1, t: 1 } });
    const producer = harness.producer({ 'linger.ms': '0' });
    await harness.settle(producer.send({ topic: 'connected', value: '' }));
    await harness.settle(Promise.all(['a', 'b', 'c'].map((value) => producer.send({ topic: 't', value }))));
    expect(harness.broker.logs.get('t-0')?.map(({ recordCount }) => recordCount)).toEqual([3]);
  });

  test('keeps its order while waiting for topic metadata', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer();
    for (let i = 0; i < 5; i++) void producer.send({ topic: 't', value: `${i}` });
    await harness.settle(producer.flush());
    expect(readValues(harness, 't-0')).toEqual(['0', '1', '2', '3', '4']);
  });

  test('fails after max.block.ms if its topic does not exist', async () => {
    const harness = new ClientHarness({ topics: {} });
    const outcome = trackPromise(
      harness.producer({ 'max.block.ms': '1000' }).send({ topic: 'no', value: 'x' }),
    );
    await harness.advance(1200);
    expect(outcome.error).toMatchObject({
      exception: 'TimeoutException',
      message: 'Topic no not present in metadata after 1000 ms.',
      cause: { exception: 'UnknownTopicOrPartitionException' },
    });
  });

  test('times out for an unknown partition and fails immediately for a negative one', async () => {
    const harness = new ClientHarness({ topics: { t: 2 } });
    const producer = harness.producer({ 'max.block.ms': '1000' });
    const outcome = trackPromise(producer.send({ topic: 't', partition: 5, value: 'x' }));
    await harness.advance(1500);
    expect(outcome.error?.message).toMatch(/^Partition 5 of topic t with partition count 2 is not present/);
    await expect(producer.send({ topic: 't', partition: -1, value: 'x' })).rejects.toThrow(
      /Invalid partition: -1/,
    );
  });

  test('fails if it exceeds max.request.size, without affecting other records', async () => {
    const harness = new ClientHarness();
    const producer = harness.producer({ 'max.request.size': '1000' });
    const outcome = trackPromise(producer.send({ topic: 't', value: Buffer.alloc(1000) }));
    const small = producer.send({ topic: 't', partition: 0, value: 'x' });
    expect(await harness.settle(small)).toMatchObject({ offset: 0 });
    expect(outcome.error).toMatchObject({ exception: 'RecordTooLargeException' });
    expect(outcome.error?.message).toMatch(
      /bytes when serialized which is larger than 1000, which is the value of the max\.request\.size/,
    );
  });

  test('fails without blocking if batch.size exceeds buffer.memory', async () => {
    const harness = new ClientHarness();
    const producer = harness.producer({ 'buffer.memory': '1000', 'batch.size': '2000' });
    await expect(harness.settle(producer.send({ topic: 't', value: 'v' }))).rejects.toMatchObject({
      exception: 'IllegalArgumentException',
      message: 'Attempt to allocate 2000 bytes, but there is a hard limit of 1000 on memory allocations.',
    });
    // With cached metadata, send() throws instead of invoking the callback.
    expect(() => producer.send({ topic: 't', value: 'v' }, () => undefined)).toThrow('hard limit');
  });

  test('that waits for buffer memory makes the sender ignore linger.ms', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({
      'buffer.memory': '40000',
      'linger.ms': '60000',
      'delivery.timeout.ms': '200000',
    });
    const sent = Array.from({ length: 8 }, (_, i) =>
      producer.send({ topic: 't', value: Buffer.alloc(9000, i) }),
    );
    const done = await harness.settle(Promise.all(sent.slice(0, 4)));
    expect(done.map(({ offset }) => offset)).toEqual([0, 1, 2, 3]);
  });

  test('gets its own record error from the broker, and the rest of its batch a generic error', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'linger.ms': '10' });
    harness.broker.next('Produce', (request) =>
      buildProduceResponse(request, () => ({
        errorCode: 87,
        baseOffset: -1,
        errorMessage: 'one is bad',
        recordErrors: [{ batchIndex: 1, batchIndexErrorMessage: 'no key' }],
      })),
    );
    const outcomes = [0, 1].map(() => trackPromise(producer.send({ topic: 't', value: 'x' })));
    await harness.advance(100);
    expect(outcomes.map(({ error }) => [error?.exception, error?.message])).toEqual([
      [
        'KafkaException',
        'Failed to append record because it was part of a batch which had one more more invalid records',
      ],
      ['InvalidRecordException', 'no key'],
    ]);
  });
});

describe('batches', () => {
  test('accumulate records for linger.ms', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'linger.ms': '100' });
    void producer.send({ topic: 't', value: 'a' });
    await harness.advance(50);
    void producer.send({ topic: 't', value: 'b' });
    await harness.advance(30);
    expect(harness.broker.listRequests('Produce')).toHaveLength(0);
    await harness.advance(100);
    expect(harness.broker.logs.get('t-0')?.map(({ recordCount }) => recordCount)).toEqual([2]);
  });

  test('are sent when full, with a separate batch for a record above batch.size', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'batch.size': '300', 'linger.ms': '10000' });
    for (let i = 0; i < 6; i++) void producer.send({ topic: 't', value: Buffer.alloc(90) });
    const large = producer.send({ topic: 't', value: Buffer.alloc(500) });
    void producer.send({ topic: 't', value: Buffer.alloc(90) });
    await harness.settle(large);
    expect(harness.broker.logs.get('t-0')?.map(({ recordCount }) => recordCount)).toEqual([2, 2, 2, 1]);
  });

  test('are sent immediately and awaited by flush()', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'linger.ms': '10000' });
    const outcome = trackPromise(producer.send({ topic: 't', value: 'a' }));
    await harness.settle(producer.flush());
    expect(outcome.value?.offset).toBe(0);
  });

  test('are retried until they succeed', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer();
    harness.broker.rejectProduce('NOT_ENOUGH_REPLICAS', 'NOT_LEADER_OR_FOLLOWER');
    expect(await harness.send(producer, { topic: 't', value: 'a' })).toMatchObject({ offset: 0 });
    expect(harness.broker.listRequests('Produce')).toHaveLength(3);
    expect(harness.sequences('t-0')).toEqual([0]);
  });

  test('are resent on a new connection after a request timeout', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'request.timeout.ms': '1000' });
    harness.broker.next('Produce', () => 'silence');
    expect(await harness.send(producer, { topic: 't', value: 'a' })).toMatchObject({ offset: 0 });
    expect(harness.broker.listRequests('Produce')).toHaveLength(2);
    expect(harness.broker.listRequests('ApiVersions').length).toBeGreaterThan(2);
  });

  test('fail with TimeoutException after delivery.timeout.ms', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'request.timeout.ms': '1000', 'delivery.timeout.ms': '3000' });
    harness.broker.on('Produce', () => 'silence');
    const outcome = trackPromise(producer.send({ topic: 't', value: 'a' }));
    await harness.advance(3500);
    expect(outcome.error).toMatchObject({ exception: 'TimeoutException' });
    expect(outcome.error?.message).toMatch(
      /^Expiring 1 record\(s\) for t-0:3\d\d\d ms has passed since batch creation\./,
    );
  });

  test('succeed with offset -1 on DUPLICATE_SEQUENCE_NUMBER', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    harness.broker.rejectProduce('DUPLICATE_SEQUENCE_NUMBER');
    expect(await harness.send(harness.producer(), { topic: 't', value: 'a' })).toMatchObject({ offset: -1 });
  });

  test('are split on MESSAGE_TOO_LARGE and keep their sequence numbers', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'linger.ms': '10', 'batch.size': '1000' });
    harness.broker.rejectProduce('MESSAGE_TOO_LARGE', 'MESSAGE_TOO_LARGE');
    const sent = Array.from({ length: 4 }, (_, i) =>
      producer.send({ topic: 't', value: `${i}`.repeat(150) }),
    );
    const done = await harness.settle(Promise.all(sent));
    expect(done.map(({ offset }) => offset)).toEqual([0, 1, 2, 3]);
    expect(harness.broker.logs.get('t-0')?.map((batch) => [batch.baseSequence, batch.recordCount])).toEqual([
      [0, 1],
      [1, 1],
      [2, 1],
      [3, 1],
    ]);
  });

  test('succeed with offset -1 once sent with acks=0', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    expect(await harness.send(harness.producer({ acks: '0' }), { topic: 't', value: 'a' })).toMatchObject({
      offset: -1,
    });
  });
});

describe('an idempotent producer', () => {
  test("keeps each record's sequence number across retries of pipelined requests", async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'batch.size': '0' });
    harness.broker.rejectProduce(
      'NOT_ENOUGH_REPLICAS',
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
    );
    const sent = Array.from({ length: 8 }, (_, i) =>
      producer.send({ topic: 't', key: `${i}`, value: FILLER }),
    );
    await harness.settle(Promise.all(sent));
    // The scripted broker accepts out-of-order batches, so check only that each record kept its sequence number.
    const accepted = new Map(
      (harness.broker.logs.get('t-0') ?? []).map((batch) => [batch.baseSequence, batch]),
    );
    expect([...accepted.keys()].sort()).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
    for (const [sequence, batch] of accepted) {
      expect([...readRecords(batch)].map(({ key }) => String(key))).toEqual([`${sequence}`]);
    }
  });

  test('bumps its epoch locally on OUT_OF_ORDER_SEQUENCE_NUMBER if no earlier batch is outstanding', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer();
    await harness.send(producer, { topic: 't', value: 'a' });
    harness.broker.rejectProduce('OUT_OF_ORDER_SEQUENCE_NUMBER');
    await harness.send(producer, { topic: 't', value: 'b' });
    expect(producer.producerIdAndEpoch).toEqual({ producerId: 1000, epoch: 1 });
    const log = harness.broker.logs.get('t-0') ?? [];
    expect(log.map(({ producerEpoch, baseSequence }) => [producerEpoch, baseSequence])).toEqual([
      [0, 0],
      [1, 0],
    ]);
    expect(harness.broker.listRequests('InitProducerId')).toHaveLength(1);
  });

  test('bumps its epoch and restarts at sequence 0 after an in-flight batch expires', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'request.timeout.ms': '1000', 'delivery.timeout.ms': '2500' });
    await harness.send(producer, { topic: 't', value: 'a' });
    harness.broker.on('Produce', () => 'silence');
    const lost = trackPromise(producer.send({ topic: 't', value: 'lost' }));
    await harness.advance(4000);
    expect(lost.error).toMatchObject({ exception: 'TimeoutException' });
    harness.broker.on('Produce', (request, version) =>
      harness.broker.runDefaultHandler('Produce', request, version),
    );
    await harness.send(producer, { topic: 't', value: 'b' });
    const last = harness.broker.logs.get('t-0')?.at(-1);
    expect([last?.producerEpoch, last?.baseSequence]).toEqual([1, 0]);
  });

  test('tracks sequence numbers per partition', async () => {
    const harness = new ClientHarness({ topics: { t: 2 } });
    const producer = harness.producer({ 'batch.size': '0' });
    await harness.settle(
      Promise.all(
        [0, 1, 0, 1, 0].map((partition) => producer.send({ topic: 't', partition, value: FILLER })),
      ),
    );
    expect([harness.sequences('t-0'), harness.sequences('t-1')]).toEqual([
      [0, 1, 2],
      [0, 1],
    ]);
  });
});

describe('KafkaProducer.close()', () => {
  test('waits for pending records and rejects later sends', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'linger.ms': '10000' });
    const outcome = trackPromise(producer.send({ topic: 't', value: 'a' }));
    await harness.settle(producer.close());
    expect(outcome.value?.offset).toBe(0);
    await expect(producer.send({ topic: 't', value: 'b' })).rejects.toMatchObject({
      exception: 'IllegalStateException',
    });
    expect(harness.clock.pendingCount).toBe(0);
  });

  test('fails pending records when the timeout is 0', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'linger.ms': '10000' });
    const outcome = trackPromise(producer.send({ topic: 't', value: 'a' }));
    await harness.advance(10);
    await harness.settle(producer.close(0));
    await harness.advance(0);
    expect(outcome.error).toMatchObject({
      exception: 'KafkaException',
      message: 'Producer is closed forcefully.',
    });
  });
});

test('a request has only as many batches as fit max.request.size', async () => {
  const harness = new ClientHarness();
  const producer = harness.producer({ 'max.request.size': '2500', 'linger.ms': '1000' });
  await harness.settle(
    Promise.all(
      [0, 1, 2].map((partition) => producer.send({ topic: 't', partition, value: Buffer.alloc(1000) })),
    ),
  );
  expect(harness.broker.listRequests('Produce')).toHaveLength(2);
});
