/** Checks that the code of the lessons without a fault has the effect that they describe. */
import { setTimeout } from 'node:timers/promises';
import type { LessonId } from '#core/lab-api/course-outline.ts';
import { assertEqual } from '../own-client/compat-harness.ts';
import {
  addSetting,
  complete,
  consumeUntil,
  listPrinted,
  ORDERS_FROM_INPUT,
  type StarterCheck,
  type StartProgram,
} from './starter.ts';
import type { Trial } from './trial.ts';

interface Effect extends Pick<StarterCheck, 'name' | 'without' | 'edits' | 'partitions' | 'hasFixedNames'> {
  readonly lesson: LessonId;
  isObserved(trial: Trial, start: StartProgram): Promise<boolean>;
}

/** As both key and value, it fills most of a default batch. */
const LARGE_ORDER = 'o'.repeat(6000);
/** Far longer than the default `linger.ms`. */
const ORDER_INTERVAL_MS = 1000;

/** Sends three large orders at intervals, and returns the size of each Produce request in bytes. */
async function measureRequests(trial: Trial, start: StartProgram): Promise<number[]> {
  const sizes: number[] = [];
  trial.proxy.inject({ api: 'Produce', phase: 'request', action: ({ length }) => sizes.push(length) });
  const started = trial.proxy.inject({ api: 'InitProducerId', phase: 'response', action: () => undefined });
  const producer = start('producer');
  await started.applied;
  for (let count = 0; count < 3; count++)
    producer.writeLine(await setTimeout(ORDER_INTERVAL_MS, LARGE_ORDER));
  assertEqual(listPrinted(await complete(producer, 'end'), 'Stored').length, 3, 'the stored orders');
  return sizes;
}

const sendsOneRequest: Effect['isObserved'] = async (trial, start) =>
  (await measureRequests(trial, start)).length === 1;

const usesOnePartition: Effect['isObserved'] = async (trial, start) => {
  await complete(start('producer'));
  const logs = await Promise.all([0, 1, 2].map((partition) => trial.read(trial.id, partition)));
  return logs.some((values) => values.join().includes('book,pen,lamp'));
};

const EFFECTS: readonly Effect[] = [
  {
    name: 'one key keeps its records in one partition, in order',
    lesson: 'record-keys',
    without: ['"alice"', 'item'],
    partitions: 3,
    isObserved: usesOnePartition,
  },
  {
    name: 'a few keyless records share a partition',
    lesson: 'keyless-records',
    without: addSetting('partitioner.class', '"org.apache.kafka.clients.producer.RoundRobinPartitioner"'),
    partitions: 3,
    isObserved: usesOnePartition,
  },
  {
    name: 'the new topic has twelve partitions',
    lesson: 'adding-partitions',
    without: ['Optional.of(12)', 'Optional.empty()'],
    hasFixedNames: true,
    async isObserved(trial, start) {
      await complete(start('producer'));
      trial.onClose(() => trial.admin.deleteTopics(['purchases']));
      return (await trial.admin.describeTopics(['purchases']))[0]?.partitions.length === 12;
    },
  },
  {
    name: 'the new topic is compacted, and has a tombstone',
    lesson: 'log-cleanup',
    without: [/topic\.configs.*/, ''],
    hasFixedNames: true,
    async isObserved(trial, start) {
      await complete(start('producer'));
      trial.onClose(() => trial.admin.deleteTopics(['balances']));
      assertEqual(await trial.harness.readValues('balances', 'read_committed'), [null], 'the balances');
      return (await trial.admin.describeTopicConfig('balances', 'cleanup.policy')) === 'compact';
    },
  },
  {
    name: 'batch.size puts more records in a request',
    lesson: 'batch-size',
    without: ['props.put("batch.size"', '//'],
    edits: [ORDERS_FROM_INPUT, addSetting('linger.ms', 60_000)],
    isObserved: sendsOneRequest,
  },
  {
    name: 'linger.ms waits for more records',
    lesson: 'linger-time',
    without: ['props.put("linger.ms"', '//'],
    // The pasted milliseconds become seconds.
    edits: [
      ORDERS_FROM_INPUT,
      addSetting('batch.size', 65_536),
      addSetting('linger.ms', '(int) props.getOrDefault("linger.ms", 0) * 1000'),
    ],
    isObserved: sendsOneRequest,
  },
  {
    name: 'compression shrinks the requests',
    lesson: 'compression',
    without: ['props.put("compression.type"', '//'],
    edits: [ORDERS_FROM_INPUT],
    isObserved: async (trial, start) =>
      Math.max(...(await measureRequests(trial, start))) < LARGE_ORDER.length,
  },
  {
    name: 'seek() starts at its offset',
    lesson: 'segments-and-indexes',
    without: ['consumer.seek(first', '//'],
    async isObserved(trial, start) {
      await trial.write(trial.id, [...'012345678']);
      return listPrinted(await consumeUntil(start('consumer'), '8'), 'Received').join() === '7,8';
    },
  },
];

/** The checks of partitioning, batching and storage. */
export const EFFECT_CHECKS = EFFECTS.map(
  ({ name, lesson, isObserved, ...check }): StarterCheck => ({
    ...check,
    name: `starter: ${name}`,
    covers: [lesson],
    paste: [lesson],
    harm: 'no-effect',
    run: async (trial, start) => ((await isObserved(trial, start)) ? 'none' : 'no-effect'),
  }),
);
