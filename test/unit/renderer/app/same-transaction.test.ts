import { describe, expect, it } from 'vitest';
import {
  type BatchWithPartition,
  isSameTransaction,
} from '../../../../renderer/app/selection/same-transaction.ts';
import { buildZombieRun, type RunTransactionVersion } from '../../../support/lab/zombie-run.ts';
import { buildLaneViews } from '../../../support/lab/zombie-views.ts';

function listDemoBatches(version: RunTransactionVersion): readonly BatchWithPartition[] {
  return buildLaneViews({ run: buildZombieRun(version), step: 6, startedAtMs: 0 }).flatMap((lane) =>
    lane.batches.map((batch) => ({ topic: lane.topic, partition: lane.partition, batch })),
  );
}

function formatLinkedBatches(
  all: readonly BatchWithPartition[],
  partition: number,
  offset: number,
  isVersion2: boolean,
): string {
  const chosen = all.find(
    (candidate) => candidate.partition === partition && candidate.batch.baseOffset === offset,
  );
  return all
    .filter((candidate) => chosen !== undefined && isSameTransaction(chosen, candidate, isVersion2))
    .map((candidate) => `${candidate.partition}@${candidate.batch.baseOffset}`)
    .join(' ');
}

describe('isSameTransaction', () => {
  it('links batches within a partition up to their marker under TV1', () => {
    expect(formatLinkedBatches(listDemoBatches(1), 0, 5, false)).toBe('0@5 0@7');
  });

  it('links batches across partitions under TV2, where each transaction has its own epoch', () => {
    expect(formatLinkedBatches(listDemoBatches(2), 0, 5, true)).toBe('0@5 0@7 1@3');
  });

  it('never links non-transactional records', () => {
    expect(formatLinkedBatches(listDemoBatches(2), 0, 0, true)).toBe('');
  });
});
