/** No export of a corrected run has anything of an unticked step. `DELETION_SEEDS=1-100` runs more seeds. */
import { join } from 'pathe';
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { readRunText } from '#core/lab/notes/drafts.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { startRerun } from '../../../../support/lab/experiment-user.ts';
import { findMarkers } from '../../../../support/lab/find-markers.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { setList } from '../../../../support/lab/set-list.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { toNativePath } from '../../../../support/system/files.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['DELETION_SEEDS'] ?? '1-4').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
const ROUNDS = 8;

/** Records an experiment in which some steps bring texts of their own. Returns those by step, and a note on each step. */
async function record(driver: ReplayLab, random: SeededRandom) {
  const lab = new StepLab(driver.sim);
  const readSteps = () => driver.sim.lab.recorder.read().steps;
  const owners = new Map<string, number>();
  const mark = (number = readSteps().length + 1) => {
    const marker = `MK${String(owners.size).padStart(4, '0')}`;
    owners.set(marker, number);
    return `${marker}text`;
  };
  const createRecord = () => ({ key: mark(), value: mark(), headers: [{ key: 'trace', value: mark() }] });
  const settings = { ...DEFAULT_SETTINGS, topic: 'orders', transactionalId: 'shop' };
  await lab.press('producers.start', settings);
  const producers = ['A'];
  for (let round = 0; round < ROUNDS; round++) {
    const process = requireNonNull(producers[random.nextInt(producers.length)], 'a producer');
    const kind = random.nextInt(5);
    if (kind === 0) {
      const own = { name: mark(), topic: mark(), transactionalId: mark(), template: createRecord() };
      producers.push((await driver.call('producers.start', { ...settings, ...own })).id);
    } else if (kind === 1) {
      const reader = { topic: 'orders', isolation: 'read_uncommitted', commitMode: 'auto' } as const;
      await lab.press('consumers.start', { ...reader, groupId: mark(), output: null });
    } else if (kind === 2) await setList(driver.call, process, [createRecord()]);
    else await lab.press('producers.setRecords', { process, records: { template: createRecord() } });
    await lab.think(4_000);
    if (driver.sim.lab.processes.get(process).isAtListEnd) continue;
    await lab.press('producers.send', { process });
    await lab.press(random.nextInt(3) === 0 ? 'producers.abort' : 'producers.commit', { process });
  }
  // An edit's step takes no time, so a note at its position is about the send that follows it.
  const notes = readSteps().map(({ seq }, _, steps) => ({
    seq: seq + 1,
    text: mark(steps.findLastIndex((step) => step.seq === seq) + 1),
  }));
  return { owners, notes };
}

test.each(SEEDS)('leaves no trace of the unticked steps of seed %i', async (seed) => {
  const random = new SeededRandom(seed * 7919);
  const original = new ReplayLab(await SimLab.start());
  const { owners, notes } = await record(original, random);
  const unticked = notes.flatMap((_, index) => (index > 0 && random.nextInt(3) === 0 ? index + 1 : []));
  const settings = seed % 2 === 0 ? [{ process: 'A', key: 'transactional.id', value: null }] : [];
  const { sim, play } = await startRerun(original.sim, { unticked, settings, notes });
  expect((await play()).end?.isAsExpected).toBe(true);

  const driver = new ReplayLab(sim);
  const story = { ...readRunText(sim.lab, 'sandbox', sim.lab.demo), subject: 'sandbox' } as const;
  const whole = await driver.export({ story });
  const paths = [
    whole,
    await driver.export({ story, format: 'html' }),
    await driver.export(await driver.open(whole)),
  ];
  for (const { name: topic, partitionCount } of await driver.call('topics.list', {}))
    for (let partition = 0; partition < partitionCount; partition++)
      for (const format of ['zip', 'csv', 'json'] as const) {
        const path = join(driver.folder, `${topic}-${partition}.${format}`);
        const part =
          format === 'zip'
            ? ({ kind: 'partition' } as const)
            : ({ kind: 'records', format, fromOffset: 0, toOffset: null } as const);
        await driver.calls['snapshots.save']({ topic, partition, part, path: toNativePath(path) });
        paths.push(path);
      }
  await driver.relaunch();
  paths.push(
    requireNonNull((await driver.calls['snapshots.listSavedRuns'](null)).runs[0], 'a saved run').path,
  );

  const removed = [...owners].flatMap(([marker, number]) => (unticked.includes(number) ? marker : []));
  expect(removed.length).toBeGreaterThan(0);
  for (const path of paths)
    expect(
      [...(await findMarkers(path))].filter((each) => removed.includes(each)),
      path,
    ).toEqual([]);
  expect(await findMarkers(whole)).toContain(notes[0]?.text.slice(0, 'MK0000'.length));
});
