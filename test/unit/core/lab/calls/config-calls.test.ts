import { expect, test } from 'vitest';
import { createConfigCalls } from '#core/lab/calls/config-calls.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { PartitionKeysInput } from '#core/lab-api/views/config-views.ts';

const assignPartitions = async (input: PartitionKeysInput) => createConfigCalls([])['keys.partition'](input);

test('keys.place accepts text, hex and null keys', async () => {
  const view = await assignPartitions({
    keys: [
      { kind: 'text', value: 'user-42' },
      { kind: 'hex', value: '75 73 65 72 2d 34 32' },
      { kind: 'null' },
    ],
    partitions: 12,
    partitionsAfter: null,
  });
  expect(view.keys.map(({ hex }) => hex)).toEqual(['757365722d3432', '757365722d3432', null]);
  expect(view.keys[0]?.partitionChoices[0]).toEqual({
    hash: 'java',
    value: 1459644460,
    partition: 4,
    partitionAfter: null,
  });
  expect(view.keys[1]?.partitionChoices).toEqual(view.keys[0]?.partitionChoices);
  expect(view.movedShare).toBeNull();
});

test('keys.place encodes an unpaired surrogate as StringSerializer does', async () => {
  const keys = [
    { kind: 'text', value: 'a\ud800b' },
    { kind: 'hex', value: '61 3f 62' },
  ] as const;
  const [text, hex] = (await assignPartitions({ keys, partitions: 12, partitionsAfter: null })).keys;
  expect(text?.hex).toBe('613f62');
  expect(text?.partitionChoices).toEqual(hex?.partitionChoices);
});

test('keys.place reports which keys move when partitions are added', async () => {
  const view = await assignPartitions({
    keys: [{ kind: 'text', value: 'user-42' }],
    partitions: 3,
    partitionsAfter: 5,
  });
  expect(view.keys[0]?.partitionChoices[0]).toMatchObject({ partition: 1, partitionAfter: 0 });
  expect(view.hashes[0]).toEqual({ hash: 'java', fixedPartitionCount: 1, moved: 1, sameAsJavaCount: 1 });
  expect(view.movedShare).toBeCloseTo(0.8, 10);
});

test('keys.place rejects an invalid hex key', async () => {
  const input = { keys: [{ kind: 'hex', value: 'xyz' }], partitions: 3, partitionsAfter: null } as const;
  await expect(assignPartitions(input)).rejects.toThrow(LabError);
  await expect(assignPartitions(input)).rejects.toThrow('The key "xyz" is not valid hexadecimal.');
});

test('config.examine returns the exception message of the selected Kafka version', async () => {
  const text =
    'bootstrap.servers=localhost:9092\nenable.idempotence=true\nmax.in.flight.requests.per.connection=6';
  const messages = await Promise.all(
    (['2.x', '3.x', '4.x'] as const).map(async (profile) => {
      const { startupError: rejection } = await createConfigCalls([])['config.examine']({ text, profile });
      return (rejection?.cause ?? rejection)?.sentence;
    }),
  );
  expect(messages).toEqual([
    'Must set max.in.flight.requests.per.connection to at most 5 to use the idempotent producer.',
    'Must set max.in.flight.requests.per.connection to at most 5 to use the idempotent producer.',
    'To use the idempotent producer, max.in.flight.requests.per.connection must be set to at most 5. Current value is 6.',
  ]);
});
