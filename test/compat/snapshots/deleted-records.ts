import assert from 'node:assert/strict';
import { sleep } from '#core/base/clock.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { Lab } from '#core/lab/lab.ts';
import { deleteRecords } from '../../support/lab/delete-records.ts';

/** A transaction of one letter per record. Each word is a batch, and `|` rolls the segment. */
type Transaction = readonly [batches: string, ending: 'commitTransaction' | 'abortTransaction' | null];

const ABORTED: readonly Transaction[] = [
  ['ab', 'commitTransaction'],
  ['cd | efg hi', 'abortTransaction'],
  ['jk', 'commitTransaction'],
];
const COMMITTED: readonly Transaction[] = [['abcd ef', 'commitTransaction'], ...ABORTED.slice(1)];

/** By topic: its transactions, its new log start offset, and the records that a read_committed consumer then receives. */
const TOPICS: Record<string, readonly [readonly Transaction[], number, string, string?]> = {
  ...Object.fromEntries(
    ['none', 'gzip', 'snappy', 'lz4', 'zstd'].map((codec) => [
      `inside-${codec}`,
      [COMMITTED, 2, 'cdefjk', codec],
    ]),
  ),
  'aborted-first-segment': [ABORTED, 4, 'jk'],
  'aborted-at-segment': [ABORTED, 5, 'jk'],
  'aborted-inside-batch': [ABORTED, 6, 'jk', 'lz4'],
  'aborted-at-marker': [ABORTED, 10, 'jk'],
  everything: [ABORTED, 14, ''],
  'open-below-start': [
    [
      ['ab', 'commitTransaction'],
      ['cd | ef', null],
    ],
    5,
    '',
  ],
};

/** Writes topics and deletes their first records. Returns the values that remain for a read_committed consumer, by topic. */
export async function writeAndDeleteRecords(lab: Lab): Promise<ReadonlyMap<string, readonly string[]>> {
  const expected = new Map<string, readonly string[]>();
  for (const [topic, [transactions, offset, remaining, codec = 'none']] of Object.entries(TOPICS)) {
    await lab.createTopic(topic, 1);
    const config = {
      'bootstrap.servers': lab.cluster.bootstrap,
      'transactional.id': topic,
      'compression.type': codec,
      'linger.ms': '50',
    };
    const producer = new KafkaProducer({ platform: lab.platform, config });
    await producer.initTransactions();
    for (const [batches, ending] of transactions) {
      producer.beginTransaction();
      for (const batch of batches.split(' '))
        if (batch === '|')
          await createLabHandlers(lab)['topics.rollSegment']({ topic, partition: 0, isConfirmed: true });
        else await Promise.all([...batch].map((value) => producer.send({ topic, value })));
      if (ending) await producer[ending]();
    }
    await producer.close(0);
    while (lab.cluster.metadata.transaction(topic)?.isCompleting) await sleep(lab.clock, 5);
    await deleteRecords(lab, topic, [offset]);
    assert.equal(lab.cluster.metadata.partition({ topic, partition: 0 })?.logStartOffset, offset);
    expected.set(topic, [...remaining]);
  }
  return expected;
}
