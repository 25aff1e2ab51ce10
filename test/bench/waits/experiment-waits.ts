/** The features that run producers on a temporary cluster: lessons, `compare`, `rerun` and `what-if`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { LIST_RECORDS_MAX } from '#core/lab-api/records/record-list.ts';
import { DEFAULT_SETTINGS } from '../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { getLines, readEntries, setLines, writeEntries } from '../../support/snapshot/edit-archive.ts';
import type { Bench, Server } from './bench.ts';
import { call, exportLab } from './lab-calls.ts';
import { writeOrderFile } from './orders.ts';

/** The numbers of records that Compare gets. They are not scaled, because a list has a limit. */
export const COMPARED_RECORDS = { small: 500, large: LIST_RECORDS_MAX };
const HOUR_MS = 3_600_000;
const POLL_MS = 20;
const POLLS_MAX = 1500;

/** Times the first run of each lesson, which the learner waits for before its first page. */
export function timeLessons(bench: Bench): Promise<void> {
  return bench.repeat(() =>
    bench.withServer('lab', async (lab) => {
      for (const { id, control } of await call(lab, 'lessons.list', null))
        await bench.time(id, () => call(lab, 'lessons.run', { lesson: id, choice: control.initial }));
    }),
  );
}

export async function timeExperiments(bench: Bench): Promise<void> {
  for (const size of Object.values(COMPARED_RECORDS)) await timeCompare(bench, size);
  await timeRerun(bench, bench.scale(1));
  await timeRerun(bench, bench.scale(20), HOUR_MS);
}

async function timeCompare(bench: Bench, recordCount: number): Promise<void> {
  const name = `${recordCount} records: compare five codecs`;
  if (!bench.has('compare')) return bench.skip(name);
  const file = writeOrderFile(bench, recordCount);
  const codecs = 'compression.type=none,gzip,snappy,lz4,zstd';
  await bench.repeat(() => bench.timeCommand(name, 'compare', '--records', file, '--vary', codecs));
}

async function timeRerun(bench: Bench, transactionCount: number, durationMs?: number): Promise<void> {
  const name = `${1 + 2 * transactionCount} steps${durationMs ? ` in ${durationMs / 60_000} minutes` : ''}`;
  if (!bench.has('rerun')) return bench.skip(name);
  const snapshot = await bench.withServer('lab', async (lab) => {
    const { id } = await call(lab, 'producers.start', { ...DEFAULT_SETTINGS, transactionalId: 'shop' });
    for (let index = 0; index < transactionCount; index++)
      for (const command of ['send', 'commit'] as const) {
        await waitUntilAvailable(lab, command);
        await call(lab, `producers.${command}`, { process: id });
      }
    await waitUntilAvailable(lab, 'send');
    return exportLab(bench, lab);
  });
  if (durationMs) await spreadSteps(snapshot, durationMs);
  await bench.repeat(() => bench.timeCommand(`${name}: rerun`, 'rerun', snapshot));
  if (!bench.has('what-if')) return bench.skip(`${name}: what-if`);
  await bench.repeat(async () => {
    await bench.timeCommand(`${name}: what-if, every question`, 'what-if', snapshot);
    await bench.timeCommand(`${name}: what-if, the kill table`, 'what-if', snapshot, '--kill', 'A');
  });
}

/** Gives the steps of a log snapshot equal pauses, so that the benchmark need not wait for them. */
async function spreadSteps(snapshot: string, durationMs: number): Promise<void> {
  const entries = await readEntries(snapshot);
  const experiment = JSON.parse(getLines(entries, 'experiment.json').join('\n'));
  const steps: { atMs: number }[] = experiment.steps;
  for (const [index, step] of steps.entries()) step.atMs += Math.round((index * durationMs) / steps.length);
  setLines(entries, 'experiment.json', [JSON.stringify(experiment)]);
  writeEntries(snapshot, entries);
}

/** Waits until the lab's only producer accepts a command. The first pause lets the previous command have its outcome. */
async function waitUntilAvailable(lab: Server, command: 'send' | 'commit'): Promise<void> {
  await sleep(10 * POLL_MS);
  for (let polls = 0; polls < POLLS_MAX; polls++) {
    const { value } = await call(lab, 'producers.list', {});
    if (value[0]?.availableCommands.includes(command)) return;
    await sleep(POLL_MS);
  }
  throw new Error(`The producer does not accept ${command}.`);
}
