import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { promisify } from 'node:util';
import path from 'pathe';
import { expect, onTestFinished, test } from 'vitest';
import { Partition } from '#core/broker/replica/partition.ts';
import { MarkerWriter } from '#core/broker/transactions/marker-writer.ts';
import { OffsetStore } from '#core/coordinator/group/offsets/offset-store.ts';
import { Replica } from '#core/history/partition.ts';
import { PartitionLog } from '#core/log/partition-log.ts';
import { ProducerStateEntry } from '#core/log/producer-state/producer-state-entry.ts';
import { sample } from '../support/sample.ts';
import { createTestDirectory, removeRecursively, repositoryPath } from '../support/system/files.ts';
import { formatFailure, simulate } from './simulation.ts';
import { digestTrace } from './trace-digest.ts';
import type { CheckerName } from './violation.ts';

/** Any change to the engine changes what a seed does, so each bug may take this many seeds to appear. */
const SEEDS_PER_BUG = 60;

/** Replaces a method until the end of the test. The replacement receives the original, bound to the instance. */
function patch<T extends { [name in K]: (...args: never[]) => unknown }, K extends keyof T>(
  prototype: T,
  name: K,
  createReplacement: (original: T[K], instance: T) => T[K],
): void {
  const original = prototype[name];
  prototype[name] = function (this: T, ...args: never[]) {
    return createReplacement(original.bind(this) as T[K], this)(...args);
  } as T[K];
  onTestFinished(() => {
    prototype[name] = original;
  });
}

const PLANTED_BUGS: readonly [checker: CheckerName, bug: string, plant: () => void][] = [
  [
    'durability',
    'a leader that acknowledges before replication',
    () =>
      patch(Partition.prototype, 'awaitReplication', (original, { topicPartition }) =>
        topicPartition.topic === 'events' ? () => 'NONE' : original,
      ),
  ],
  [
    'idempotence',
    'a leader that does not recognise a retry',
    () => patch(ProducerStateEntry.prototype, 'findDuplicate', () => () => undefined),
  ],
  [
    'atomicity',
    'a broker that writes COMMIT for an aborted transaction',
    () =>
      patch(
        MarkerWriter.prototype,
        'write',
        (original) => (markers) => original({ ...markers, commit: true }),
      ),
  ],
  [
    'isolation',
    'a Fetch response without its aborted transactions',
    () =>
      patch(PartitionLog.prototype, 'read', (original) => (options) => ({
        ...original(options),
        abortedTransactions: [],
      })),
  ],
  [
    'offsets',
    'a coordinator that keeps the offsets of an aborted transaction',
    () =>
      patch(
        OffsetStore.prototype,
        'endTransaction',
        (original) => (producerId) => original(producerId, true),
      ),
  ],
  [
    'replicas',
    'a leader that does not detect a divergent follower',
    () =>
      patch(PartitionLog.prototype, 'endOffsetForEpoch', (_, log) => (leaderEpoch) => ({
        leaderEpoch,
        endOffset: log.logEndOffset,
      })),
  ],
  [
    'history',
    'a history that overlooks truncation',
    () => patch(Replica.prototype, 'truncate', () => () => undefined),
  ],
  [
    'progress',
    'a broker that rejects ABORT markers',
    () =>
      patch(
        MarkerWriter.prototype,
        'write',
        (original) => (markers) =>
          markers.commit ? original(markers) : markers.partitions.map(() => 'UNKNOWN_SERVER_ERROR'),
      ),
  ],
  [
    'errors',
    'an exception in a request handler',
    () =>
      patch(PartitionLog.prototype, 'read', () => () => {
        throw new TypeError('planted');
      }),
  ],
  [
    'errors',
    'an unhandled rejection',
    () =>
      patch(OffsetStore.prototype, 'endTransaction', (original) => (producerId, isCommit) => {
        original(producerId, isCommit);
        void Promise.reject(new TypeError('planted'));
      }),
  ],
];

test.each(sample([9, 10, 11, 12, 13, 14, 15, 16], { long: 2 }))(
  'seed %i keeps every guarantee',
  async (seed) => {
    const { violations } = await simulate(seed);
    expect(violations, formatFailure(seed, violations)).toEqual([]);
  },
);

test.each(sample(PLANTED_BUGS, { long: 1 }))('the %s checker catches %s', async (checker, _, plant) => {
  plant();
  for (let seed = 1; seed <= SEEDS_PER_BUG; seed++) {
    const { violations } = await simulate(seed);
    if (violations.some((violation) => violation.checker === checker)) return;
  }
  expect.fail(`None of ${SEEDS_PER_BUG} seeds caught the bug.`);
});

test('a seed has the same trace in a new OS process, and another seed does not', async () => {
  const directory = createTestDirectory();
  onTestFinished(() => removeRecursively(directory));
  const file = path.join(directory, 'trace.log');
  const script = repositoryPath('test/simulation/simulate.ts');
  await promisify(execFile)(process.execPath, [script, '--seeds', '5', '--trace', file]);
  const digest = createHash('sha256').update(fs.readFileSync(file)).digest('hex');
  expect(await digestTrace(5)).toBe(digest);
  expect(await digestTrace(13)).not.toBe(digest);
});
