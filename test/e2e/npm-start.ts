/** Runs the real `npm start` in a process group of its own, as a terminal does, and ends it in each ordinary way. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { isProcessAlive } from '#core/platform/node/process-info.ts';
import { ROOT } from '../support/system/files.ts';
import { requireFeature } from '../support/system/system-features.ts';
import { LabPage } from './pages/lab-page.ts';

/** The IDs of the OS processes that a user might signal. */
type OsPids = Readonly<Record<'npm' | 'launcher' | 'application', number>>;

/** Each way, with the tier that tests it. */
export const ENDINGS: readonly { title: string; tag: string | []; end(osPids: OsPids): unknown }[] = [
  { title: 'Ctrl-C', tag: '@long', end: ({ npm }) => process.kill(-npm, 'SIGINT') },
  { title: 'the terminal closes', tag: [], end: ({ npm }) => process.kill(-npm, 'SIGHUP') },
  { title: 'npm is killed', tag: [], end: ({ npm }) => process.kill(npm, 'SIGKILL') },
  { title: 'the launcher is killed', tag: '@long', end: ({ launcher }) => process.kill(launcher, 'SIGKILL') },
  {
    title: 'repeated signals to the application',
    tag: [],
    end: ({ application }) =>
      expect(() => expect(() => process.kill(application, 'SIGTERM')).toThrow()).toPass({ intervals: [10] }),
  },
];

/** Checks that `end` saves a run that has a paused producer, shuts the broker down cleanly and leaves no process. */
export async function expectCleanEnding(
  end: (osPids: OsPids) => unknown,
  start: { args: readonly string[]; env?: NodeJS.ProcessEnv; openPage(npm: ChildProcess): Promise<Page> },
): Promise<void> {
  requireFeature(test, 'ps');
  const data = test.info().outputPath('data');
  const args = ['start', '--', '--port=0', `--data=${data}`, ...start.args];
  const child = spawn('npm', args, { cwd: ROOT, env: start.env, detached: true });
  const npm = Number(child.pid);
  let processes: ReturnType<typeof listDescendants> | undefined;
  try {
    const ui = new LabPage(await start.openPage(child));
    await ui.passStartScreen();
    await ui.openSandbox();
    const card = await ui.addProducer();
    await card.press('Send');
    await card.press('Pause');
    await card.expectState('paused');
    processes = listDescendants(npm);
    const index = processes.findLastIndex(({ command }) => command.includes('start.mjs'));
    await end({
      npm,
      launcher: Number(processes[index]?.osPid),
      application: Number(processes[index + 1]?.osPid),
    });
    await expect.poll(() => processes?.filter(({ osPid }) => isProcessAlive(osPid))).toEqual([]);
    expectSavedRun(data);
  } finally {
    for (const { osPid } of processes ?? listDescendants(npm))
      if (isProcessAlive(osPid)) process.kill(osPid, 'SIGKILL');
  }
}

/** Checks that a data directory has its first run, and was shut down cleanly. */
export function expectSavedRun(data: string): void {
  const files = fs.readdirSync(data).filter((name) => /^fencepost-run\b|cleanshutdown/.test(name));
  expect(files.sort()).toEqual(['.kafka_cleanshutdown', 'fencepost-run-1.fence']);
}

/** Returns each process before its own descendants. */
function listDescendants(
  parent: number,
  table = execFileSync('/bin/ps', ['-Aww', '-o', 'pid,ppid,command'], { encoding: 'utf8' }),
): { osPid: number; command: string }[] {
  return [...table.matchAll(new RegExp(`^ *(\\d+) +${parent} (.*)`, 'gm'))].flatMap(
    ([, osPid, command = '']) => [
      { osPid: Number(osPid), command },
      ...listDescendants(Number(osPid), table),
    ],
  );
}
