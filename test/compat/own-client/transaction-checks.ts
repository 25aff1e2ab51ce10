/** Checks of commit, abort, fencing, timeouts and offset commits under the cluster's transaction version. */
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { Checks } from './compat-harness.ts';
import { assertEqual, catchExceptionName, createTracer, expect } from './compat-harness.ts';

export const TRANSACTION_CHECKS: Checks = {
  async 'commit: read_committed receives all records'(harness) {
    const topic = await harness.newTopic(2);
    const { p, trace } = await harness.transactional();
    p.beginTransaction();
    await Promise.all([0, 1, 2, 3].map((i) => p.send({ topic, partition: i % 2, value: `c${i}` })));
    assertEqual(await harness.readValues(topic, 'read_committed'), [], 'before the commit');
    assertEqual(await harness.readValues(topic, 'read_uncommitted'), ['c0', 'c2'], 'uncommitted');
    await p.commitTransaction();
    await harness.waitUntil(async () => (await harness.readValues(topic, 'read_committed')).length === 2);
    assertEqual(await harness.readValues(topic, 'read_committed'), ['c0', 'c2'], 'after the commit');
    const end = trace.calls.filter((call) => call.startsWith('EndTxn')).at(-1);
    assertEqual(end, p.isTransactionV2 ? 'EndTxn v5' : 'EndTxn v4', 'protocol');
    return p.isTransactionV2 ? 'EndTxn v5' : 'EndTxn v4';
  },

  async 'abort: read_committed receives no records, read_uncommitted receives all'(harness) {
    const topic = await harness.newTopic();
    const { p } = await harness.transactional();
    p.beginTransaction();
    await p.send({ topic, value: 'aborted' });
    await p.abortTransaction();
    p.beginTransaction();
    await p.send({ topic, value: 'committed' });
    await p.commitTransaction();
    await harness.waitUntil(async () => (await harness.readValues(topic, 'read_committed')).length === 1);
    assertEqual(await harness.readValues(topic, 'read_committed'), ['committed'], 'committed');
    assertEqual(await harness.readValues(topic, 'read_uncommitted'), ['aborted', 'committed'], 'uncommitted');
    return undefined;
  },

  async 'the epoch rises with each transaction under TV2 and stays under TV1'(harness) {
    const topic = await harness.newTopic();
    const { p } = await harness.transactional();
    const before = p.producerIdAndEpoch.epoch;
    for (let i = 0; i < 3; i++) {
      p.beginTransaction();
      await p.send({ topic, value: `${i}` });
      await p.commitTransaction();
    }
    assertEqual(p.producerIdAndEpoch.epoch - before, p.isTransactionV2 ? 3 : 0, 'epochs');
    return undefined;
  },

  async 'an empty transaction sends no EndTxn; an abort fails unsent records'(harness) {
    const topic = await harness.newTopic();
    const { p, trace } = await harness.transactional({ 'linger.ms': '10000' });
    p.beginTransaction();
    await p.commitTransaction();
    expect(!trace.calls.some((call) => call.startsWith('EndTxn')), 'no EndTxn');
    await p.partitionsFor(topic);
    p.beginTransaction();
    const sent = p.send({ topic, value: 'never' });
    const [exception] = await Promise.all([catchExceptionName(sent), p.abortTransaction()]);
    assertEqual(exception, 'TransactionAbortedException', 'exception of the record');
    return undefined;
  },

  async 'the last stable offset stops at the first open transaction'(harness) {
    const topic = await harness.newTopic();
    const partition: TopicPartition = { topic, partition: 0 };
    const { p } = await harness.transactional();
    const plain = harness.producer();
    await plain.send({ ...partition, value: 'before' });
    p.beginTransaction();
    await p.send({ ...partition, value: 'open' });
    await plain.send({ ...partition, value: 'after' });
    const committed = harness.consumer({ 'isolation.level': 'read_committed' });
    const uncommitted = harness.consumer();
    assertEqual(await committed.endOffsets([partition]), [1], 'end for read_committed');
    assertEqual(await uncommitted.endOffsets([partition]), [3], 'end for read_uncommitted');
    committed.assign([partition]);
    assertEqual(
      (await harness.read(committed, 1)).map(({ value }) => value?.toString()),
      ['before'],
      'visible records',
    );
    assertEqual(await committed.endOffsets([partition]), [await committed.position(partition)], 'no lag');
    await p.commitTransaction();
    const rest = await harness.read(committed, 2);
    assertEqual(
      rest.map(({ value, offset }) => [offset, value?.toString()]),
      [
        [1, 'open'],
        [2, 'after'],
      ],
      'after the commit',
    );
    await harness.waitUntil(
      async () => (await committed.poll(100)).length === 0 && (await committed.position(partition)) === 4,
    );
    assertEqual(await committed.endOffsets([partition]), [4], 'the marker has an offset of its own');
    return undefined;
  },

  async 'fenced: the old producer is rejected with 47 on Produce'(harness) {
    const topic = await harness.newTopic();
    const id = harness.uniqueName('tx');
    const trace = createTracer();
    const old = harness.producer({ 'transactional.id': id, 'linger.ms': '0' }, trace);
    await old.initTransactions();
    old.beginTransaction();
    await old.send({ topic, value: 'old 1' });
    const successor = harness.producer({ 'transactional.id': id });
    await successor.initTransactions();
    successor.beginTransaction();
    await successor.send({ topic, value: 'young' });
    await successor.commitTransaction();
    assertEqual(
      await catchExceptionName(old.send({ topic, value: 'old 2' })),
      'InvalidProducerEpochException',
      'exception of the record',
    );
    expect(
      trace.errors.includes('Produce: 47 INVALID_PRODUCER_EPOCH'),
      `47 on Produce, got ${trace.errors.join(', ')}`,
    );
    assertEqual(old.transactionState, 'ABORTABLE_ERROR', 'state');
    assertEqual(
      await catchExceptionName(old.commitTransaction()),
      'InvalidProducerEpochException',
      'exception of commit',
    );
    assertEqual(
      await catchExceptionName(old.abortTransaction()),
      'ProducerFencedException',
      'exception of abort',
    );
    const last = trace.errors.at(-1) ?? '';
    expect(
      /^(EndTxn|InitProducerId): 90 PRODUCER_FENCED$/.test(last),
      `90 from the coordinator, got ${last}`,
    );
    assertEqual(old.transactionState, 'FATAL_ERROR', 'state');
    assertEqual(
      await catchExceptionName(old.abortTransaction()),
      'ProducerFencedException',
      'every further call',
    );
    await harness.waitUntil(async () => (await harness.readValues(topic, 'read_committed')).length === 1);
    assertEqual(await harness.readValues(topic, 'read_committed'), ['young'], 'committed records');
    return last;
  },

  async 'fenced: the old producer that only commits gets 90 from EndTxn'(harness) {
    const topic = await harness.newTopic();
    const id = harness.uniqueName('tx');
    const trace = createTracer();
    const old = harness.producer({ 'transactional.id': id }, trace);
    await old.initTransactions();
    old.beginTransaction();
    await old.send({ topic, value: 'old' });
    const successor = harness.producer({ 'transactional.id': id });
    await successor.initTransactions();
    assertEqual(await catchExceptionName(old.commitTransaction()), 'ProducerFencedException', 'exception');
    assertEqual(trace.errors.at(-1), 'EndTxn: 90 PRODUCER_FENCED', 'response');
    assertEqual(old.transactionState, 'FATAL_ERROR', 'state');
    assertEqual(successor.producerIdAndEpoch.producerId, old.producerIdAndEpoch.producerId, 'producer id');
    return `epoch ${old.producerIdAndEpoch.epoch} → ${successor.producerIdAndEpoch.epoch}`;
  },

  async 'timed out: the coordinator aborts, the producer gets an error'(harness) {
    const topic = await harness.newTopic();
    const { p, trace } = await harness.transactional({ 'transaction.timeout.ms': '1000', 'linger.ms': '0' });
    const id = await harness.findTransactionalId(p.producerIdAndEpoch.producerId);
    p.beginTransaction();
    await p.send({ topic, value: 'late' });
    await harness.waitUntil(
      async () => (await harness.admin().describeTransactions([id]))[0]?.state === 'CompleteAbort',
      25000,
    );
    if (p.isTransactionV2) {
      assertEqual(
        await catchExceptionName(p.send({ topic, value: 'too late' })),
        'InvalidProducerEpochException',
        'exception of the record',
      );
      assertEqual(await catchExceptionName(p.abortTransaction()), 'none', 'abort recovers');
      p.beginTransaction();
      await p.send({ topic, value: 'again' });
      await p.commitTransaction();
      await harness.waitUntil(async () => (await harness.readValues(topic, 'read_committed')).length === 1);
      assertEqual(await harness.readValues(topic, 'read_committed'), ['again'], 'committed records');
    } else {
      assertEqual(
        await catchExceptionName(p.commitTransaction()),
        'ProducerFencedException',
        'exception of commit',
      );
      assertEqual(trace.errors.at(-1), 'EndTxn: 90 PRODUCER_FENCED', 'response');
      assertEqual(await harness.readValues(topic, 'read_committed'), [], 'committed records');
    }
    return trace.errors.at(-1);
  },

  async 'calls in the wrong state are rejected and change nothing'(harness) {
    const topic = await harness.newTopic();
    const { p } = await harness.transactional();
    assertEqual(
      await catchExceptionName(p.commitTransaction()),
      'IllegalStateException',
      'commit without begin',
    );
    assertEqual(
      await catchExceptionName(p.send({ topic, value: 'x' })),
      'IllegalStateException',
      'send without begin',
    );
    p.beginTransaction();
    assertEqual(
      await catchExceptionName(Promise.resolve().then(() => p.beginTransaction())),
      'IllegalStateException',
      'begin twice',
    );
    await p.send({ topic, value: 'fine' });
    await p.commitTransaction();
    assertEqual(
      await catchExceptionName(harness.producer().commitTransaction()),
      'IllegalStateException',
      'no transactional.id',
    );
    await p.close();
    assertEqual(
      await catchExceptionName(p.send({ topic, value: 'x' })),
      'IllegalStateException',
      'send after close',
    );
    // As in the Java client since 3.3, the rejected record stays in its batch and is sent with the next transaction.
    assertEqual(await harness.readValues(topic, 'read_committed'), ['x', 'fine'], 'values');
    return undefined;
  },

  async 'close aborts the open transaction'(harness) {
    const topic = await harness.newTopic();
    const { p } = await harness.transactional();
    const id = await harness.findTransactionalId(p.producerIdAndEpoch.producerId);
    p.beginTransaction();
    await p.send({ topic, value: 'x' });
    await p.close();
    await harness.waitUntil(
      async () => (await harness.admin().describeTransactions([id]))[0]?.state === 'CompleteAbort',
    );
    return undefined;
  },

  async 'offsets in a transaction: committed and aborted'(harness) {
    const topic = await harness.newTopic();
    const input = await harness.newTopic();
    const group = harness.uniqueName('g');
    await harness.producer().send({ topic: input, value: 'in' });
    const consumer = harness.consumer({ 'group.id': group, 'isolation.level': 'read_committed' });
    consumer.subscribe([input]);
    // The first join on a new cluster also waits for __consumer_offsets to be created.
    await harness.waitUntil(async () => (await consumer.poll(200)).length > 0, 60_000);
    const partition = { topic: input, partition: 0 };
    const { p, trace } = await harness.transactional();
    p.beginTransaction();
    await p.send({ topic, value: 'out' });
    await p.sendOffsetsToTransaction([{ ...partition, offset: 1 }], consumer.groupMetadata());
    await p.abortTransaction();
    assertEqual(await consumer.committed([partition]), [null], 'after the abort');
    p.beginTransaction();
    await p.send({ topic, value: 'out' });
    await p.sendOffsetsToTransaction([{ ...partition, offset: 1, metadata: 'm' }], consumer.groupMetadata());
    await p.commitTransaction();
    const [committed] = await consumer.committed([partition]);
    assertEqual([committed?.offset, committed?.metadata], [1, 'm'], 'after the commit');
    const usesAdd = trace.calls.some((call) => call.startsWith('AddOffsetsToTxn'));
    assertEqual(usesAdd, !p.isTransactionV2, 'AddOffsetsToTxn only under TV1');
    assertEqual(
      await catchExceptionName(
        (async () => {
          p.beginTransaction();
          const stale = { ...consumer.groupMetadata(), generationId: 77 };
          await p.sendOffsetsToTransaction([{ ...partition, offset: 1 }], stale);
        })(),
      ),
      'CommitFailedException',
      'another generation',
    );
    await p.abortTransaction();
    return undefined;
  },
};
