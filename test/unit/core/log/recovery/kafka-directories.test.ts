import { readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { LogManager } from '#core/log/log-manager.ts';
import { LogHarness, topicConfig } from '../../../../support/log-harness.ts';
import { fixturePath, removeRecursively } from '../../../../support/system/files.ts';

/** Minutes after the fixtures were written, so that no producer id has expired. */
const NOW_MS = 1_796_050_000_000;

interface FixtureExpectations {
  readonly partitions: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly logStartOffset: number;
    readonly lastStableOffset: number;
    readonly logEndOffset: number;
    readonly segments: readonly number[];
    readonly transactions: readonly {
      readonly producerId: number;
      readonly epoch: number;
      readonly firstOffset: number;
      readonly outcome: string;
    }[];
  }[];
}

/** Non-default index.interval.bytes of fixture topics. */
const INDEX_INTERVALS: { readonly [topic: string]: string } = { rolled: '200', trimmed: '200', crash: '300' };

let harness: LogHarness;

beforeEach(() => {
  harness = new LogHarness(NOW_MS);
  harness.topicConfig = (topic) =>
    topicConfig({
      'index.interval.bytes': INDEX_INTERVALS[topic] ?? '4096',
      ...(topic.startsWith('compact') ? { 'cleanup.policy': 'compact' } : {}),
    });
});
afterEach(() => harness.remove());

function readExpectations(set: string): FixtureExpectations {
  return JSON.parse(readFileSync(join(fixturePath(set), 'verdicts.json'), 'utf8'));
}

function getActualState(manager: LogManager, expectations: FixtureExpectations) {
  return expectations.partitions.map(({ topic, partition }) => {
    const log = manager.get({ topic, partition });
    if (log === undefined) throw new Error(`${topic}-${partition} is missing`);
    log.becomeLeader(log.leaderEpoch);
    return {
      topic,
      partition,
      logStartOffset: log.logStartOffset,
      lastStableOffset: log.lastStableOffset,
      logEndOffset: log.logEndOffset,
      segments: log.segments().map((segment) => segment.baseOffset),
      open: log
        .activeProducers()
        .filter((producer) => producer.currentTxnStartOffset >= 0)
        .map(({ producerId, producerEpoch, currentTxnStartOffset }) => ({
          producerId,
          epoch: producerEpoch,
          firstOffset: currentTxnStartOffset,
        })),
    };
  });
}

function getExpectedState(expectations: FixtureExpectations) {
  return expectations.partitions.map((partition) => ({
    topic: partition.topic,
    partition: partition.partition,
    logStartOffset: partition.logStartOffset,
    lastStableOffset: partition.lastStableOffset,
    logEndOffset: partition.logEndOffset,
    segments: partition.segments,
    open: partition.transactions
      .filter((transaction) => transaction.outcome === 'open')
      .map(({ producerId, epoch, firstOffset }) => ({ producerId, epoch, firstOffset })),
  }));
}

/** Simulates an unclean shutdown by removing the clean shutdown file and the recovery points. */
function simulateCrash(directory: string): void {
  removeRecursively(join(directory, '.kafka_cleanshutdown'));
  removeRecursively(join(directory, 'recovery-point-offset-checkpoint'));
}

/** Reads all partition files, keyed by `partition/file`. */
function readPartitionFiles(directory: string): Map<string, Buffer> {
  const files = new Map<string, Buffer>();
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    if (!entry.isDirectory()) continue;
    for (const name of readdirSync(join(directory, entry.name))) {
      files.set(`${entry.name}/${name}`, readFileSync(join(directory, entry.name, name)));
    }
  }
  return files;
}

/** Returns the names of files that changed or disappeared, ignoring `.deleted` files. */
function listChangedFiles(before: Map<string, Buffer>, after: Map<string, Buffer>): string[] {
  return [...before]
    .filter(([name, bytes]) => !(after.get(name)?.equals(bytes) ?? false))
    .map(([name]) => name)
    .filter((name) => !name.endsWith('.deleted'));
}

const SETS = [
  'plain',
  'txn-basic',
  'txn-tv1',
  'rolled',
  'compacted',
  'idempotent',
  'logappendtime',
  'delete-records',
  'old-formats',
];

describe.each(SETS)('the Kafka log directory %s', (set) => {
  test('loads with the offsets, segments and open transactions that Kafka reported', async () => {
    harness.copyFixture(`log-dirs/${set}`);
    const expectations = readExpectations(`log-dirs/${set}`);
    const manager = await harness.open();
    expect(manager.wasCleanlyShutDown).toBe(true);
    expect(getActualState(manager, expectations)).toEqual(getExpectedState(expectations));
    await manager.close();
    expect(harness.listEvents('log.recovered')).toEqual([]);
  });

  test('loads with the same state after an unclean shutdown', async () => {
    harness.copyFixture(`log-dirs/${set}`);
    simulateCrash(harness.directory);
    const expectations = readExpectations(`log-dirs/${set}`);
    const manager = await harness.open();
    expect(getActualState(manager, expectations)).toEqual(getExpectedState(expectations));
    await manager.close();
    for (const event of harness.listEvents('log.recovered')) expect(event.truncatedBytes).toBe(0);
  });
});

// Excludes `compacted`, whose producer snapshots predate compaction, and `delete-records`, where a transaction begins
// below the log start offset.
describe.each(['plain', 'txn-basic', 'txn-tv1', 'rolled', 'idempotent', 'logappendtime'])(
  'recovery of %s',
  (set) => {
    test("rebuilds Kafka's indexes and producer snapshots byte for byte", async () => {
      harness.copyFixture(`log-dirs/${set}`);
      const kafkaFiles = readPartitionFiles(harness.directory);
      simulateCrash(harness.directory);
      for (const name of kafkaFiles.keys()) {
        if (/\.(index|timeindex|txnindex|snapshot)$/.test(name))
          removeRecursively(join(harness.directory, name));
      }
      const manager = await harness.open();
      await manager.close();
      const ours = readPartitionFiles(harness.directory);
      expect(listChangedFiles(kafkaFiles, ours)).toEqual([]);
      expect([...ours.keys()].filter((name) => !kafkaFiles.has(name))).toEqual([]);
    });
  },
);

describe('a broker killed with open transactions', () => {
  test('recovers to the same bytes as Kafka', async () => {
    harness.copyFixture('log-recovery/crashed');
    const kafkaFiles = readPartitionFiles(harness.directory);
    simulateCrash(harness.directory);
    for (const name of kafkaFiles.keys()) {
      const path = join(harness.directory, name);
      if (name.endsWith('.snapshot')) removeRecursively(path);
      // A killed broker leaves its index files at their preallocated size.
      if (name.endsWith('.index')) truncateSync(path, 10485760);
      if (name.endsWith('.timeindex')) truncateSync(path, 10485756);
      if (name.endsWith('leader-epoch-checkpoint')) writeFileSync(path, '0\n1\n0 0\n');
    }
    const expectations = readExpectations('log-recovery/crashed');
    const manager = await harness.open();
    expect(getActualState(manager, expectations)).toEqual(getExpectedState(expectations));
    // Kafka raised the leader epoch to 2 when it restarted.
    for (const log of manager.partitions()) log.becomeLeader(2);
    await manager.close();
    expect(listChangedFiles(kafkaFiles, readPartitionFiles(harness.directory))).toEqual([]);
  });
});
