/** Checks of non-transactional produce and consume: codecs, partitioning, acks and idempotence. */
import { sleep } from '#core/base/clock.ts';
import type { Checks } from './compat-harness.ts';
import { assertEqual, catchExceptionName, createTracer } from './compat-harness.ts';

export const PRODUCE_CHECKS: Checks = {
  async 'produce and consume, every codec'(harness) {
    for (const codec of ['none', 'gzip', 'snappy', 'lz4', 'zstd']) {
      const topic = await harness.newTopic();
      const p = harness.producer({ 'compression.type': codec, 'linger.ms': '20' });
      const sent = Array.from({ length: 500 }, (_, i) => `${codec} ${i} ${'x'.repeat(i % 90)}`);
      const metadata = await Promise.all(
        sent.map((value) => p.send({ topic, value, headers: [{ key: 'h', value: 'é' }] })),
      );
      assertEqual(
        metadata.map(({ offset }) => offset),
        sent.map((_, i) => i),
        `${codec}: offsets`,
      );
      const consumer = harness.consumer();
      consumer.assign([{ topic, partition: 0 }]);
      const records = await harness.read(consumer, sent.length);
      assertEqual(
        records.map(({ value }) => value?.toString()),
        sent,
        `${codec}: values`,
      );
      assertEqual(
        records[7]?.headers.map(({ key, value }) => [key, value?.toString()]),
        [['h', 'é']],
        `${codec}: headers`,
      );
    }
    return undefined;
  },

  async 'a batch above 64 KiB is compressed and read back'(harness) {
    const topic = await harness.newTopic();
    const value = Buffer.alloc(300000, 'abcdefghij');
    for (const codec of ['gzip', 'zstd', 'lz4', 'snappy']) {
      await harness.producer({ 'compression.type': codec, 'batch.size': '400000' }).send({
        topic,
        key: codec,
        value,
      });
    }
    const consumer = harness.consumer();
    consumer.assign([{ topic, partition: 0 }]);
    const records = await harness.read(consumer, 4);
    assertEqual(
      records.map((record) => [record.key?.toString(), record.value?.equals(value)]),
      [
        ['gzip', true],
        ['zstd', true],
        ['lz4', true],
        ['snappy', true],
      ],
      'records',
    );
    return undefined;
  },

  async 'equal keys go to the partition that murmur2 selects'(harness) {
    const topic = await harness.newTopic(10);
    const p = harness.producer();
    const { partition } = await p.send({ topic, key: 'a-little-bit-long-string', value: 'x' });
    assertEqual(partition, 2, 'partition');
    assertEqual((await p.send({ topic, key: 'foobar', value: 'x' })).partition, 6, 'partition');
    assertEqual((await p.partitionsFor(topic)).length, 10, 'partitionsFor');
    return undefined;
  },

  async 'null key, null value, no headers, own timestamp and partition'(harness) {
    const topic = await harness.newTopic(2);
    const { offset, timestamp } = await harness.producer().send({
      topic,
      partition: 1,
      timestamp: 1700000000000,
      value: null,
    });
    assertEqual([offset, timestamp], [0, 1700000000000], 'metadata');
    const consumer = harness.consumer();
    consumer.assign([{ topic, partition: 1 }]);
    const [record] = await harness.read(consumer, 1);
    assertEqual(
      [record?.key, record?.value, record?.timestamp, record?.timestampType],
      [null, null, 1700000000000, 'CreateTime'],
      'record',
    );
    return undefined;
  },

  async 'acks 0, 1 and all'(harness) {
    const topic = await harness.newTopic();
    const unacknowledged = await harness.producer({ acks: '0' }).send({ topic, value: 'a' });
    assertEqual(unacknowledged.offset, -1, 'offset without acks');
    await sleep(harness.clock, 200);
    assertEqual(
      (await harness.producer({ acks: '1' }).send({ topic, value: 'b' })).offset,
      1,
      'offset with acks=1',
    );
    assertEqual(
      (await harness.producer({ acks: 'all' }).send({ topic, value: 'c' })).offset,
      2,
      'offset with acks=all',
    );
    return undefined;
  },

  async 'idempotent: records have sequence numbers and are written once, in order'(harness) {
    const topic = await harness.newTopic();
    const trace = createTracer();
    const p = harness.producer({ 'batch.size': '200', 'linger.ms': '0' }, trace);
    const sent = Array.from({ length: 2000 }, (_, i) => `${i}`);
    await Promise.all(sent.map((value) => p.send({ topic, value })));
    assertEqual(await harness.readValues(topic, 'read_uncommitted'), sent, 'values');
    const [states] = await harness.admin().describeProducers([{ topic, partition: 0 }]);
    const { producerId, epoch } = p.producerIdAndEpoch;
    const mine = states?.find((state) => state.producerId === producerId);
    assertEqual([mine?.producerEpoch, mine?.lastSequence], [epoch, 1999], 'producer state at the leader');
    assertEqual(trace.errors, [], 'errors');
    return `PID ${producerId}`;
  },

  async 'a record that is too large fails alone'(harness) {
    const topic = await harness.newTopic();
    const p = harness.producer();
    assertEqual(
      await catchExceptionName(p.send({ topic, value: Buffer.alloc(1100000) })),
      'RecordTooLargeException',
      'exception',
    );
    assertEqual((await p.send({ topic, value: 'small' })).offset, 0, 'offset of the next');
    return undefined;
  },

  async 'a batch that the broker finds too large is split'(harness) {
    const topic = harness.uniqueName('t');
    await harness
      .admin()
      .createTopics([{ name: topic, partitions: 1, configs: { 'max.message.bytes': '2000' } }]);
    const p = harness.producer({ 'linger.ms': '50' });
    const sent = Array.from({ length: 40 }, (_, i) => `${i} ${'y'.repeat(150)}`);
    // The producer halves the batch until it fits.
    await Promise.all(sent.map((value) => p.send({ topic, value })));
    assertEqual(await harness.readValues(topic, 'read_uncommitted'), sent, 'values');
    return undefined;
  },
};
