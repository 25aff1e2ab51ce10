import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { encodeTransactionRecord } from '#core/coordinator/transaction/transaction-record.ts';
import { createLiveReader } from '#core/lab/backends/embedded/live-partition-reader.ts';
import type { StateLogAccess } from '#core/lab/views/transaction-records.ts';
import { readTransactionRecords } from '#core/lab/views/transaction-records.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import type { LogFetcher } from '#core/snapshot/fetch/log-fetcher.ts';
import { append, LogHarness, START_MS, topicConfig } from '../../../../support/log-harness.ts';

let harness: LogHarness;
let manager: LogManager;

beforeEach(async () => {
  harness = new LogHarness();
  manager = await harness.open();
});

afterEach(async () => {
  await manager.close();
  harness.remove();
});

/** Creates a `__transaction_state` log with one tombstone batch per entry of `ids`. */
function createStateLog(ids: readonly string[], segmentBytes = 1_000_000): PartitionLog {
  const config = topicConfig({ 'segment.bytes': String(segmentBytes) });
  const log = manager.create(
    { topic: '__transaction_state', partition: 0 },
    { topicId: 'k5T05MNcR3q2hykuMyem9A', config },
  );
  log.becomeLeader(0);
  for (const transactionalId of ids) {
    const { key, value } = encodeTransactionRecord({ transactionalId, metadata: null, version: 1 });
    const records = [{ timestamp: START_MS, key, value, headers: [] }];
    append(log, buildBatch({ records }), { origin: 'coordinator' });
  }
  return log;
}

/** A fake time slice that expires after a fixed number of batches and counts the yields. */
class FakeTask {
  readonly #batches: number;
  readonly #onYield: () => void;
  #left: number;
  yieldCount = 0;

  constructor(batches: number, onYield: () => void = () => undefined) {
    this.#batches = batches;
    this.#left = batches;
    this.#onYield = onYield;
  }

  yieldIfDue(): Promise<void> | undefined {
    return --this.#left <= 0 ? this.#yield() : undefined;
  }

  async #yield(): Promise<void> {
    this.yieldCount++;
    this.#left = this.#batches;
    this.#onYield();
  }
}

function toCluster(log: PartitionLog): StateLogAccess {
  return {
    logs: { openPartition: async () => createLiveReader(() => log) },
    metadata: {
      coordinatorPartition: () => 0,
      partition: () => Object.assign(log, { leader: 1, replicas: [1], isr: [1] }),
    },
  };
}

const twoIds = Array.from({ length: 100 }, (_, i) => (i % 2 === 0 ? 'a' : 'b'));

describe('reading the state records of a transactional ID', () => {
  it('yields whenever the time slice expires', async () => {
    const task = new FakeTask(10);
    const views = await readTransactionRecords(toCluster(createStateLog(twoIds)), 'a', task);
    expect(task.yieldCount).toBe(9);
    expect(views.map(({ offset }) => offset)).toEqual(Array.from({ length: 50 }, (_, i) => 2 * i));
  });

  it('continues when segments are deleted during a yield', async () => {
    const log = createStateLog(twoIds, 500);
    const task = new FakeTask(10, () => {
      log.deleteRecordsBefore(60);
      log.applyRetention();
    });
    const views = await readTransactionRecords(toCluster(log), 'a', task);
    expect(log.segments()[0]?.baseOffset).toBeGreaterThan(20);
    expect(views.map(({ offset }) => offset)).toEqual(
      expect.arrayContaining(Array.from({ length: 20 }, (_, i) => 60 + 2 * i)),
    );
  });

  it('returns at most the latest 1,000 records', async () => {
    const log = createStateLog(Array.from({ length: 2_600 }, () => 'a'));
    const views = await readTransactionRecords(toCluster(log), 'a', new FakeTask(100));
    expect(views.map(({ offset }) => offset)).toEqual(Array.from({ length: 1_000 }, (_, i) => 1_600 + i));
  });

  it('reads only as far back as necessary', async () => {
    const cluster = toCluster(
      createStateLog(['old', ...Array.from({ length: 4_000 }, (_, i) => twoIds[i % 2] ?? '')]),
    );
    const task = new FakeTask(1);
    const views = await readTransactionRecords(cluster, 'a', task);
    expect(views.map(({ offset }) => offset)).toEqual(Array.from({ length: 1_000 }, (_, i) => 2_001 + 2 * i));
    expect(task.yieldCount).toBeLessThan(3_000);
    expect(await readTransactionRecords(cluster, 'old', task)).toMatchObject([{ offset: 0 }]);
  });

  it('returns only the latest records, without a gap, when a remote log exceeds the download limit', async () => {
    const log = createStateLog(Array.from({ length: 3_000 }, (_, i) => (i % 500 === 0 ? 'a' : 'b')));
    const remote = { ...toCluster(log), fetcher: {} as LogFetcher };
    const task = new FakeTask(1);
    const views = await readTransactionRecords(remote, 'a', task, log.sizeBytes / 2);
    expect(views.map(({ offset }) => offset)).toEqual([2_000, 2_500]);
    expect(task.yieldCount).toBeLessThanOrEqual(1_500);
  });

  it('excludes records appended after the read started', async () => {
    const log = createStateLog(twoIds);
    const { key, value } = encodeTransactionRecord({ transactionalId: 'a', metadata: null, version: 1 });
    const task = new FakeTask(1, () => {
      const records = [{ timestamp: START_MS, key, value, headers: [] }];
      append(log, buildBatch({ records }), { origin: 'coordinator' });
    });
    expect(await readTransactionRecords(toCluster(log), 'a', task)).toHaveLength(50);
  });
});
