/** Checks of the consumer's group membership, positions and isolation levels. */

import type { Checks } from './compat-harness.ts';
import { assertEqual, catchExceptionName, pollUntilThrows } from './compat-harness.ts';

export const CONSUMER_CHECKS: Checks = {
  async 'a group of one: assigned, committed, resumed'(harness) {
    const topic = await harness.newTopic(3);
    const group = harness.uniqueName('g');
    const p = harness.producer();
    for (let i = 0; i < 30; i++) void p.send({ topic, partition: i % 3, value: `${i}` });
    await p.flush();
    const first = harness.consumer({ 'group.id': group });
    first.subscribe([topic]);
    assertEqual((await harness.read(first, 30)).length, 30, 'records');
    assertEqual(first.assignment().length, 3, 'partitions');
    await first.commitSync();
    await first.close();
    await p.send({ topic, partition: 2, value: 'next' });
    const second = harness.consumer({ 'group.id': group });
    second.subscribe([topic]);
    assertEqual(
      (await harness.read(second, 1)).map(({ value }) => value?.toString()),
      ['next'],
      'committed offsets',
    );
    return undefined;
  },

  async 'a group of two: partitions are shared, and taken over'(harness) {
    const topic = await harness.newTopic(4);
    const group = harness.uniqueName('g');
    const revoked: number[] = [];
    const a = harness.consumer({ 'group.id': group, 'heartbeat.interval.ms': '300' });
    const b = harness.consumer({ 'group.id': group, 'heartbeat.interval.ms': '300' });
    a.subscribe([topic], { onPartitionsRevoked: (partitions) => void revoked.push(partitions.length) });
    await harness.waitUntil(async () => {
      await a.poll(100);
      return a.assignment().length === 4;
    });
    b.subscribe([topic]);
    await harness.waitUntil(async () => {
      await Promise.all([a.poll(100), b.poll(100)]);
      return a.assignment().length === 2 && b.assignment().length === 2;
    }, 20000);
    assertEqual(revoked, [4], 'revoked partitions');
    const all = [...a.assignment(), ...b.assignment()].map(({ partition }) => partition).sort();
    assertEqual(all, [0, 1, 2, 3], 'shared');
    const p = harness.producer();
    for (let i = 0; i < 40; i++) void p.send({ topic, partition: i % 4, value: `${i}` });
    await p.flush();
    const [fromA, fromB] = await Promise.all([harness.read(a, 20), harness.read(b, 20)]);
    assertEqual([fromA.length, fromB.length], [20, 20], 'records');
    await b.close();
    await harness.waitUntil(async () => {
      await a.poll(100);
      return a.assignment().length === 4;
    }, 20000);
    return undefined;
  },

  async 'positions: seek, reset, times, beginning and end'(harness) {
    const topic = await harness.newTopic();
    const partition = { topic, partition: 0 };
    const p = harness.producer();
    for (let i = 0; i < 10; i++)
      await p.send({ ...partition, timestamp: 1700000000000 + i * 1000, value: `${i}` });
    const consumer = harness.consumer({ 'auto.offset.reset': 'latest', 'max.poll.records': '3' });
    consumer.assign([partition]);
    assertEqual(await consumer.position(partition), 10, 'latest');
    consumer.seek(partition, 4);
    assertEqual(
      (await consumer.poll(3000)).map(({ offset }) => offset),
      [4, 5, 6],
      'after seek, three at most',
    );
    consumer.seekToBeginning([partition]);
    assertEqual(
      (await harness.read(consumer, 3)).map(({ offset }) => offset),
      [0, 1, 2],
      'after seekToBeginning',
    );
    consumer.seek(partition, 99);
    await harness.waitUntil(async () => {
      await consumer.poll(100);
      return (await consumer.position(partition)) === 10;
    });
    const strict = harness.consumer({ 'auto.offset.reset': 'none', 'group.id': harness.uniqueName('g') });
    strict.assign([partition]);
    assertEqual(
      await catchExceptionName(pollUntilThrows(strict)),
      'NoOffsetForPartitionException',
      'reset none',
    );
    return undefined;
  },

  async 'an idle consumer advances past an aborted transaction'(harness) {
    const topic = await harness.newTopic();
    const partition = { topic, partition: 0 };
    const { p } = await harness.transactional();
    p.beginTransaction();
    for (let i = 0; i < 5; i++) void p.send({ ...partition, value: `${i}` });
    await p.flush();
    await p.abortTransaction();
    const consumer = harness.consumer({ 'isolation.level': 'read_committed' });
    consumer.assign([partition]);
    await harness.waitUntil(async () => {
      assertEqual((await consumer.poll(200)).length, 0, 'records');
      return (await consumer.position(partition)) === 6;
    });
    return undefined;
  },
};
