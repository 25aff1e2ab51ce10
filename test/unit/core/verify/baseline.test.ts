import { expect, test } from 'vitest';
import { MessageError, verbatim } from '#core/base/message.ts';
import { learnBaseline } from '#core/verify/baseline.ts';
import type { CleanRun, CleanRunOptions } from '#core/verify/trial/clean-run.ts';
import { createInput } from '#core/verify/workload.ts';
import { WORKLOAD } from '../../../support/verify/workload.ts';

/** Learns from an application that copies the inputs whose `{n}` it keeps. */
function learn(keeps: (n: number, options: CleanRunOptions) => boolean, recordMs = 10) {
  const run = async (_: unknown, options: CleanRunOptions): Promise<CleanRun> => {
    const records = createInput(WORKLOAD).filter(
      ({ isAborted, backlogNumber }) => !isAborted && backlogNumber <= (options.backlog?.count ?? 0),
    );
    return {
      inputs: records.map((record, offset) => ({
        ...record,
        outcome: 'accepted',
        record: { ...record, offset },
      })),
      output: records
        .filter(({ value }) => keeps(Number(value), options))
        .map(({ id }, offset) => ({ topic: 'invoices', partition: 0, offset, key: id, value: '' })),
      ...{
        deadLetters: [],
        records: [],
        points: [],
        partitions: ['orders-0'],
        outputCounts: [],
        roundTrips: [],
        weakAckTopics: [],
      },
      ...{ recordMs, patienceMs: 0, confirmsInput: true, hasGroup: true, hasCrashed: false },
    };
  };
  return learnBaseline(run, { commands: {}, workload: WORKLOAD }, true);
}

test.each([
  [10, 120],
  [500, 30],
  [5_000, 12],
])('gives an application that takes %i ms per record a backlog of %i', async (recordMs, count) => {
  expect((await learn(() => true, recordMs)).backlog.count).toBe(count);
});

test('learns a filter that only the backlog shows', async () => {
  const baseline = await learn((n) => n <= 100);
  expect(baseline.backlog.count).toBe(120);
  expect(baseline.expectation?.check(baseline, 'exactly-once')).toEqual([]);
});

test('does not take a loss under load for a filter', async () => {
  await expect(learn((n, { isBatched }) => n <= 100 || !isBatched)).rejects.toThrow('rec101x');
});

test('does without a backlog whose records the application cannot process', async () => {
  const { backlog, expectation } = await learn((n) => {
    if (n > 9) throw new MessageError(verbatim('The application keeps exiting.'));
    return true;
  });
  expect([backlog.count, expectation?.matching]).toEqual([0, 'id']);
});
