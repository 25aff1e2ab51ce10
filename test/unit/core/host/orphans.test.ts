import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { beforeEach, describe, expect, it } from 'vitest';
import { isProcessAlive } from '#core/platform/node/process-info.ts';
import { requireFeature } from '../../../support/system-features.ts';

const lab = fileURLToPath(new URL('../../../support/orphan-lab.ts', import.meta.url));

interface Family {
  readonly running: number;
  readonly frozen: number;
  readonly watchdog: number;
  readonly state: string | null;
  /** All children of the lab, the watchdog among them. */
  readonly children: readonly number[];
}

async function startLab(ending: string): Promise<{ readonly parent: ChildProcess; readonly family: Family }> {
  const parent = spawn(process.execPath, ['--import', 'tsx', lab, ending], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [line] = (await once(parent.stdout ?? parent, 'data')) as [Buffer];
  return { parent, family: JSON.parse(line.toString()) as Family };
}

async function expectAllGone(family: Family): Promise<void> {
  await expect.poll(() => family.children.filter(isProcessAlive)).toEqual([]);
}

describe('no producer outlives its lab', () => {
  beforeEach((context) => requireFeature(context, 'linux'));

  it.each(['SIGKILL', 'SIGTERM', 'SIGINT'] as const)('ended by %s, with a frozen child', async (signal) => {
    const { parent, family } = await startLab('stay');
    expect(family.state).toBe('T');
    expect(family.children).toEqual(expect.arrayContaining([family.running, family.frozen]));
    expect(family.children.filter(isProcessAlive).length).toBeGreaterThanOrEqual(3);
    parent.kill(signal);
    await once(parent, 'exit');
    await expectAllGone(family);
  });

  it.each(['throw', 'exit'])('ended by %s', async (ending) => {
    const { family } = await startLab(ending);
    await expectAllGone(family);
  });

  it('not even when the watchdog was killed first: a new one takes its place', async () => {
    const { parent, family } = await startLab('stay');
    process.kill(family.watchdog, 'SIGKILL');
    expect(String(await once(parent.stdout ?? parent, 'data'))).toBe('watchdog restarted\n');
    parent.kill('SIGKILL');
    await once(parent, 'exit');
    await expectAllGone(family);
  });
});
