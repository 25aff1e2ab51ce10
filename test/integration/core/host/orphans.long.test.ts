import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { beforeEach, describe, expect, it } from 'vitest';
import { isProcessAlive } from '#core/platform/node/process-info.ts';
import { repositoryPath } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const lab = repositoryPath('test/support/orphan-lab.ts');

interface LabProcesses {
  readonly running: number;
  readonly paused: number;
  readonly watchdog: number;
  readonly state: string | null;
  /** OS process IDs of all children of the lab, including the watchdog. */
  readonly children: readonly number[];
}

async function startLab(
  ending: string,
): Promise<{ readonly parent: ChildProcess; readonly family: LabProcesses }> {
  const parent = spawn(process.execPath, [lab, ending], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [line] = (await once(parent.stdout ?? parent, 'data')) as [Buffer];
  return { parent, family: JSON.parse(line.toString()) as LabProcesses };
}

async function expectAllExited(processes: LabProcesses): Promise<void> {
  await expect.poll(() => processes.children.filter(isProcessAlive)).toEqual([]);
}

describe('orphaned process cleanup (INV-14)', () => {
  beforeEach((context) => requireFeature(context, 'procfs'));

  it.each(['SIGKILL', 'SIGTERM', 'SIGINT'] as const)(
    'terminates running and paused children when the lab receives %s',
    async (signal) => {
      const { parent, family: processes } = await startLab('stay');
      expect(processes.state).toBe('T');
      expect(processes.children).toEqual(expect.arrayContaining([processes.running, processes.paused]));
      expect(processes.children.filter(isProcessAlive).length).toBeGreaterThanOrEqual(3);
      parent.kill(signal);
      await once(parent, 'exit');
      await expectAllExited(processes);
    },
  );

  it.each(['throw', 'exit'])('terminates all children when the lab ends with %s', async (ending) => {
    const { family: processes } = await startLab(ending);
    await expectAllExited(processes);
  });

  it('restarts a killed watchdog and still terminates all children', async () => {
    const { parent, family: processes } = await startLab('stay');
    process.kill(processes.watchdog, 'SIGKILL');
    expect(String(await once(parent.stdout ?? parent, 'data'))).toBe('watchdog restarted\n');
    parent.kill('SIGKILL');
    await once(parent, 'exit');
    await expectAllExited(processes);
  });
});
