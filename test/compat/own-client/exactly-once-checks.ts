/** Checks exactly-once consume-transform-produce by reconciling the consumed, committed and aborted record counts. */
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { Checks, CompatHarness } from './compat-harness.ts';
import { assertEqual, expect } from './compat-harness.ts';

const PARTITIONS = 3;
const RECORDS = 600;
/** Every 4th iteration aborts its transaction, and every 7th crashes the processor mid-transaction. */
const ABORT_EVERY = 4;
const DIE_EVERY = 7;

/** One instance of the processing application. */
interface Processor {
  readonly consumer: KafkaConsumer;
  readonly producer: KafkaProducer;
}

interface ProcessingCounts {
  committed: number;
  aborted: number;
  instances: number;
}

interface PipelineConfig {
  readonly input: string;
  readonly output: string;
  readonly group: string;
  readonly transactionalId: string;
}

async function startProcessor(
  harness: CompatHarness,
  { input, group, transactionalId }: PipelineConfig,
): Promise<Processor> {
  const producer = harness.producer({ 'transactional.id': transactionalId });
  await producer.initTransactions();
  const consumer = harness.consumer({
    'group.id': group,
    'isolation.level': 'read_committed',
    'max.poll.records': '40',
    'session.timeout.ms': '6000',
    'heartbeat.interval.ms': '1000',
  });
  consumer.subscribe([input]);
  return { consumer, producer };
}

/** Seeks back to the committed offsets, as required after an abort. */
async function rewind(consumer: KafkaConsumer): Promise<void> {
  const partitions = consumer.assignment();
  const committed = await consumer.committed(partitions);
  for (const [index, partition] of partitions.entries()) {
    consumer.seek(partition, committed[index]?.offset ?? 0);
  }
}

/** Runs until the whole input is processed. */
async function processInput(harness: CompatHarness, pipeline: PipelineConfig): Promise<ProcessingCounts> {
  const counts: ProcessingCounts = { committed: 0, aborted: 0, instances: 1 };
  let { consumer, producer } = await startProcessor(harness, pipeline);
  for (let iteration = 1; counts.committed < RECORDS; iteration++) {
    expect(iteration < 2000, 'the processor makes progress');
    const records = await consumer.poll(500);
    if (records.length === 0) continue;
    producer.beginTransaction();
    const ends = new Map<number, number>();
    for (const { partition, offset, value } of records) {
      void producer.send({ topic: pipeline.output, partition, value });
      ends.set(partition, offset + 1);
    }
    if (iteration % DIE_EVERY === 0) {
      await producer.flush();
      counts.aborted += records.length;
      // Close without ending the transaction; the next instance fences this one.
      await Promise.all([producer.close(0), consumer.close(0)]);
      counts.instances++;
      ({ consumer, producer } = await startProcessor(harness, pipeline));
      continue;
    }
    const offsets = [...ends].map(([partition, offset]) => ({ topic: pipeline.input, partition, offset }));
    await producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
    if (iteration % ABORT_EVERY === 0) {
      await producer.flush();
      await producer.abortTransaction();
      counts.aborted += records.length;
      await rewind(consumer);
    } else {
      await producer.commitTransaction();
      counts.committed += records.length;
    }
  }
  await consumer.close();
  return counts;
}

export const EXACTLY_ONCE_CHECKS: Checks = {
  async 'consume-process-produce delivers each record once despite aborts and crashes'(harness) {
    const pipeline = {
      input: await harness.newTopic(PARTITIONS),
      output: await harness.newTopic(PARTITIONS),
      group: harness.uniqueName('g'),
      transactionalId: harness.uniqueName('tx'),
    };
    const writer = harness.producer();
    for (let i = 0; i < RECORDS; i++) {
      void writer.send({ topic: pipeline.input, partition: i % PARTITIONS, value: `${i}` });
    }
    await writer.flush();
    const counts = await processInput(harness, pipeline);
    let seen = 0;
    let uncommitted = 0;
    for (let partition = 0; partition < PARTITIONS; partition++) {
      const input = await harness.readValues(pipeline.input, 'read_committed', partition);
      await harness.waitUntil(
        async () =>
          (await harness.readValues(pipeline.output, 'read_committed', partition)).length >= input.length,
      );
      const output = await harness.readValues(pipeline.output, 'read_committed', partition);
      assertEqual(output, input, `partition ${partition}: each record once, in order`);
      seen += output.length;
      uncommitted += (await harness.readValues(pipeline.output, 'read_uncommitted', partition)).length;
    }
    assertEqual([seen, counts.committed], [RECORDS, RECORDS], 'committed');
    assertEqual(uncommitted, counts.committed + counts.aborted, 'committed and aborted');
    const consumer = harness.consumer({ 'group.id': pipeline.group });
    const partitions = Array.from({ length: PARTITIONS }, (_, partition) => ({
      topic: pipeline.input,
      partition,
    }));
    const offsets = (await consumer.committed(partitions)).map((committed) => committed?.offset);
    assertEqual(
      offsets,
      partitions.map(() => RECORDS / PARTITIONS),
      'committed offsets',
    );
    return `${counts.instances} instances, ${counts.committed} committed, ${counts.aborted} aborted`;
  },
};
