import { beforeEach, describe, expect, test } from 'vitest';
import { GroupHarness } from '../../../../../support/coordinator/group-harness.ts';

let harness: GroupHarness;

beforeEach(async () => {
  harness = await GroupHarness.start();
});

/** Returns each regex record in the log with its resolved topics, or `gone` for a tombstone. */
function listRegexRecords(): string[] {
  return harness
    .records()
    .flatMap((record) => (record.kind === 'regex' ? [record] : []))
    .map(({ regex, value }) => `${regex} ${value === null ? 'gone' : [...value.topics].join(',')}`);
}

describe('topic subscriptions', () => {
  test('assigns added partitions on the next heartbeat', async () => {
    harness.joinConsumerGroup('a');
    harness.topics.put('t', 4);
    harness.groups.onPartitionsAdded('t', { isNewTopic: false });
    await harness.clock.advance(1000);
    expect(harness.heartbeat('a', 2)).toMatchObject({ epoch: 3, has: 't[0,1,2,3]' });
  });

  test('assigns a subscribed topic once it is created', async () => {
    harness.joinConsumerGroup('a', { subscribedTopicNames: ['later'] });
    expect(harness.heartbeat('a', 2)).toMatchObject({ has: null });
    harness.topics.put('later', 1);
    harness.groups.onPartitionsAdded('later', { isNewTopic: true });
    await harness.clock.advance(1000);
    expect(harness.heartbeat('a', 2)).toMatchObject({ epoch: 3, has: 'later[0]' });
  });

  test('revokes the partitions of a deleted topic', async () => {
    harness.joinConsumerGroup('a');
    const { id } = harness.topics.byName('t') ?? { id: '' };
    harness.topics.remove('t');
    harness.groups.onTopicDeleted('t', id);
    await harness.clock.advance(1000);
    expect(harness.heartbeat('a', 2)).toMatchObject({ epoch: 2, has: '' });
    expect(harness.heartbeat('a', 2, { topicPartitions: [] })).toMatchObject({ epoch: 3 });
  });

  test('ignores changes to unsubscribed topics', async () => {
    harness.joinConsumerGroup('a');
    const before = harness.records().length;
    harness.topics.put('u', 1);
    harness.groups.onPartitionsAdded('u', { isNewTopic: true });
    await harness.clock.advance(1000);
    expect(harness.heartbeat('a', 2)).toMatchObject({ epoch: 2, has: null });
    expect(harness.records()).toHaveLength(before);
  });

  test('revokes partitions immediately when a member unsubscribes from their topic', () => {
    harness.topics.put('u', 1);
    harness.joinConsumerGroup('a');
    expect(harness.heartbeat('a', 2, { subscribedTopicNames: ['u'] })).toMatchObject({ epoch: 2, has: '' });
    expect(harness.consumerGroup()).toMatchObject({ groupEpoch: 3 });
  });
});

describe('assignor selection', () => {
  test("uses the members' preferred assignor, or the first configured one by default", async () => {
    harness.joinConsumerGroup('a');
    expect(harness.consumerGroup()?.assignorName).toBe('uniform');
    harness.joinConsumerGroup('b', { serverAssignor: 'range' });
    expect(harness.consumerGroup()?.assignorName).toBe('range');
  });
});

describe('regex subscriptions', () => {
  test('resolves the regex asynchronously and assigns its topics on the next heartbeat', async () => {
    harness.topics.put('t1', 1);
    expect(harness.joinConsumerGroup('a', { subscribedTopicRegex: 't.*' })).toMatchObject({
      epoch: 1,
      has: '',
    });
    await harness.clock.advance(0);
    expect(listRegexRecords()).toEqual(['t.* t,t1']);
    expect(harness.heartbeat('a', 1)).toMatchObject({ epoch: 2, has: 't1[0] t[0,1]' });
  });

  test('matches whole topic names', async () => {
    harness.topics.put('total', 1);
    harness.joinConsumerGroup('a', { subscribedTopicRegex: 't' });
    await harness.clock.advance(0);
    expect(listRegexRecords()).toEqual(['t t']);
  });

  test('picks up a new topic no sooner than 10 s after the last resolution', async () => {
    harness.joinConsumerGroup('a', { subscribedTopicRegex: 't.*' });
    await harness.clock.advance(0);
    harness.heartbeat('a', 1);
    harness.topics.put('t1', 1);
    harness.groups.onPartitionsAdded('t1', { isNewTopic: true });
    await harness.clock.advance(9999);
    harness.heartbeat('a', 2);
    await harness.clock.advance(0);
    expect(listRegexRecords()).toEqual(['t.* t']);
    await harness.clock.advance(2);
    harness.heartbeat('a', 2);
    await harness.clock.advance(0);
    expect(harness.heartbeat('a', 2)).toMatchObject({ epoch: 3, has: 't1[0] t[0,1]' });
  });

  test('resolves a regex shared by two members once', async () => {
    harness.joinConsumerGroup('a', { subscribedTopicRegex: 't.*' });
    await harness.clock.advance(1000);
    harness.heartbeat('a', 1);
    expect(harness.joinConsumerGroup('b', { subscribedTopicRegex: 't.*' })).toMatchObject({ epoch: 2 });
    await harness.clock.advance(1000);
    harness.heartbeat('b', 2);
    expect(harness.consumerGroup()?.assignmentEpoch).toBe(3);
    expect(listRegexRecords()).toEqual(['t.* t']);
  });

  test('deletes a regex that no member uses', async () => {
    harness.joinConsumerGroup('a', { subscribedTopicRegex: 't.*' });
    await harness.clock.advance(0);
    harness.heartbeat('a', 1);
    harness.heartbeat('a', 2, { subscribedTopicRegex: '' });
    expect(listRegexRecords()).toEqual(['t.* t', 't.* gone']);
    harness.joinConsumerGroup('b', { subscribedTopicRegex: 't.*' });
    await harness.clock.advance(0);
    harness.heartbeat('b', -1);
    expect(listRegexRecords().at(-1)).toBe('t.* gone');
  });

  test('rejects an invalid regex', () => {
    expect(harness.joinConsumerGroup('a', { subscribedTopicRegex: '(' })).toMatchObject({
      error: 'INVALID_REGULAR_EXPRESSION',
      message: 'SubscribedTopicRegex `(` is not a valid regular expression: missing closing ).',
    });
  });

  test('restores resolved regexes after a restart', async () => {
    harness.joinConsumerGroup('a', { subscribedTopicRegex: 't.*' });
    await harness.clock.advance(0);
    harness.heartbeat('a', 1);
    await harness.restart();
    expect(harness.heartbeat('a', 2)).toMatchObject({ error: 'NONE', epoch: 2, has: null });
    expect(harness.consumerGroup()?.groupEpoch).toBe(2);
  });
});
