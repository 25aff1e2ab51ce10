/** Checks Logs, Search and the jump to a time at every position against the broker's own log. `LOG_SEEDS=1-200` runs more seeds. */
import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { validateRecords } from '#core/inspect/read/inspected-batch.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import { buildLogRows, getRowRecord } from '../../renderer/features/logs/paging/log-rows.ts';
import { getPartitionLog } from '../support/lab/embedded-broker.ts';
import { type LogState, LogWorkload, listLogSeeds, ORDERS } from '../support/lab/log-workload.ts';
import { ReplayLab } from '../support/lab/replay-lab.ts';
import { SimLab } from '../support/lab/sim-lab.ts';

async function readLog({ lab }: SimLab): Promise<LogState> {
  await sleep(lab.clock, 600);
  const log = getPartitionLog(lab, ORDERS.topic, ORDERS.partition);
  const { logStartOffset, logEndOffset } = log;
  const { seq } = lab.bus;
  const offsets: number[] = [];
  for (const batch of log.batchesFrom(logStartOffset))
    if (!batch.isControl) for (const { offset } of (await validateRecords(batch))()) offsets.push(offset);
  return { seq, logStartOffset, logEndOffset, offsets: offsets.filter((each) => each >= logStartOffset) };
}

/** Returns the records and batches that the table of Logs has at a position, and the log's range. */
async function readTable({ calls }: ReplayLab, ref: SourceRef, direction: 'up' | 'down') {
  const partition = (await calls['logs.partitions'](ref)).value.find(({ topic }) => topic === ORDERS.topic);
  const { logStartOffset: start = 0, logEndOffset: end = 0 } = partition ?? {};
  const page = { ...ref, ...ORDERS, direction, fromOffset: direction === 'up' ? 0 : end, recordsMax: 2000 };
  const batches: readonly BatchView[] = (await calls['logs.batches'](page)).value;
  const rows = buildLogRows(
    { batches: direction === 'up' ? batches : batches.toReversed(), from: start, to: end - 1 },
    { unit: 'records', range: { start, end }, isNewestFirst: false, lastStableOffset: null },
  );
  const records = rows.flatMap((row) => {
    const record = row.kind === 'record' && getRowRecord(row);
    return record ? { ...record, batch: row.batch } : [];
  });
  return { records, batches, start, end };
}

type Table = Awaited<ReturnType<typeof readTable>>;

async function expectAgreement(driver: ReplayLab, workload: LogWorkload, ref: SourceRef): Promise<void> {
  const label = JSON.stringify(ref);
  const table = await readTable(driver, ref, (ref.at ?? 0) % 2 === 0 ? 'up' : 'down');
  const { records, end } = table;
  const held = workload.held.get(ref.at ?? -1);
  const expected = workload.remaining
    .filter((offset) => offset < end)
    .map((offset) => {
      const ending = workload.endings.get(offset);
      const verdict =
        ending && ending.markerOffset < end ? ending.verdict : expect.stringMatching(/plain|open/);
      const { key, value } = workload.written.get(offset) ?? {};
      return { offset, key, value, verdict };
    });
  for (const timestampMs of held ? workload.pickTimes(held, 3) : []) {
    const jump = await driver.calls['logs.offsetForTime']({ ...ref, ...ORDERS, timestampMs });
    workload.checkJump(held ?? [], timestampMs, { offset: jump.offset, unknownOffset: jump.unknown?.offset });
  }
  const present = records.filter(({ removedBy }) => !removedBy);
  expect(
    present.map(({ offset, key, value, batch: { verdict } }) => ({ offset, key, value, verdict })),
    label,
  ).toEqual(expected);
  for (const { offset, key, value, timestampMs, removedBy } of records) {
    const time = removedBy && timestampMs < 0 ? expect.any(Number) : timestampMs;
    expect(workload.written.get(offset), label).toEqual({ key, value, timestampMs: time });
    expect(held ?? [offset], label).toContain(offset);
  }
  const { matches, failures } = await driver.calls['logs.search']({ ...ref, topic: null, text: 'ORDER-' });
  expect(matches, label).toMatchObject(expected);
  for (const { reason } of failures) expect(JSON.stringify(reason), label).toContain('search.changedLog');
  if (ref.at === undefined) expect(failures).toEqual([]);
  if (held && held.length > matches.length) expect(failures, label).toHaveLength(1);
  if (held) await expectExplained(driver, workload, ref, table, held);
  // The inspector reads the whole record of a row.
  for (const { offset, key, batch } of present.slice(0, 2)) {
    const request = { ...ref, ...ORDERS, segment: batch.segment, position: batch.position, bytesMax: 99 };
    expect((await driver.calls['logs.record']({ ...request, offset })).key?.text, label).toBe(key);
  }
}

/** Checks that a record which has left the log names the cause, and that an offset without a record has a cause or a notice. */
async function expectExplained(
  { calls }: ReplayLab,
  workload: LogWorkload,
  ref: SourceRef,
  { records, batches, start, end }: Table,
  held: readonly number[],
): Promise<void> {
  const { gaps } = await calls['logs.gaps']({ ...ref, ...ORDERS });
  for (const offset of workload.written.keys().filter((each) => each >= start && each < end)) {
    const label = `offset ${offset} of ${JSON.stringify(ref)}`;
    const gap = gaps.find(({ fromOffset, toOffset }) => fromOffset <= offset && offset <= toOffset);
    const { removedBy } =
      records.find((record) => record.offset === offset) ??
      batches.find(({ baseOffset, lastOffset }) => baseOffset <= offset && offset <= lastOffset) ??
      {};
    if (held.includes(offset)) {
      expect(gap, label).toBeUndefined();
      const causes = workload.removals.get(offset);
      if (causes)
        expect(
          causes.filter((cause) => removedBy?.some((each) => each === cause)),
          label,
        ).not.toEqual([]);
      expect(removedBy ?? [], label).not.toContain('unrecorded');
    } else if (gap) {
      const isAborted = workload.endings.get(offset)?.verdict === 'aborted';
      expect(gap.cause, label).toBe(isAborted ? 'compacted-aborted' : 'compacted');
    } else expect(removedBy, label).toBeDefined();
  }
}

test.each(listLogSeeds('1-4'))(
  'shows and finds the records at every position of random run %i',
  async (seed) => {
    const driver = new ReplayLab(await SimLab.start());
    const { sim, calls } = driver;
    const { platform, cluster, bus } = sim.lab;
    const changes: number[] = [];
    bus.subscribe(({ seq, type, data }) => {
      if (type.startsWith('log.') && 'topic' in data && data.topic === ORDERS.topic) changes.push(seq);
    });
    const workload = new LogWorkload(
      {
        platform,
        bootstrap: cluster.bootstrap,
        call: (name, input) => calls[name](input as never),
        readLog: () => readLog(sim),
      },
      seed,
    );
    await sim.settle(
      workload.run({ steps: 24, keyCount: seed % 3 === 0 ? 6 : 40, hasLargeBatch: seed % 4 === 0 }),
    );
    const positions = [...changes, ...workload.held.keys()];
    const expectAllAgree = async (source: SourceRef, all: readonly (number | undefined)[]) => {
      for (const at of all) await expectAgreement(driver, workload, { ...source, at });
    };
    for (const source of [{}, await driver.open(await driver.export())])
      await expectAllAgree(source, [...positions, undefined]);
    if (seed % 2 === 0) {
      await sim.settle(workload.deleteTopic());
      return expectAllAgree({}, [...workload.held.keys()]);
    }
    await driver.relaunch();
    const [saved] = (await driver.call('snapshots.listSavedRuns', null)).runs;
    await expectAllAgree(await driver.open(saved?.path ?? ''), [...workload.held.keys()]);
  },
);
