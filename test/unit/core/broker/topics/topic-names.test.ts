import { describe, expect, test } from 'vitest';
import { namesCollide, validateTopicName } from '#core/broker/topics/topic-names.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';

describe('topic names', () => {
  test.each(['orders', 'a', 'A.b_c-9', '__consumer_offsets', '...', 'x'.repeat(249)])(
    'accepts %s',
    (name) => {
      expect(validateTopicName(name)).toBeUndefined();
    },
  );

  test.each([
    ['', 'the empty string is not allowed'],
    ['.', "'.' is not allowed"],
    ['..', "'..' is not allowed"],
    ['x'.repeat(250), `the length of '${'x'.repeat(250)}' is longer than the max allowed length 249`],
    ['a b', "'a b' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'"],
    ['ä', "'ä' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'"],
  ])("rejects %j with Kafka's message", (name, why) => {
    expect(validateTopicName(name)).toBe(`Topic name is invalid: ${why}`);
  });

  test('treats names that differ only in dots and underscores as colliding', () => {
    expect(namesCollide('a.b_c', 'a_b.c')).toBe(true);
    expect(namesCollide('a.b', 'a-b')).toBe(false);
  });

  test('treats only the two coordinator topics as internal', () => {
    expect(['__consumer_offsets', '__transaction_state', '__mine'].map(isInternalTopic)).toEqual([
      true,
      true,
      false,
    ]);
  });
});
