/** The limits of the process in which a real lab simulates its runs. */
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { TaskCancelledError } from '#core/base/task.ts';
import { simulateInChildProcess } from '#core/host/simulate-in-child-process.ts';
import { startLabWithClient } from '../../../support/lab/running-lab.ts';
import { A, startShop } from '../../../support/lab/shop-lab.ts';
import { stubBuiltin } from '../../../support/system/stub-builtin.ts';

test('ends the running simulations when the lab is reset or stopped, but not the later ones', async () => {
  const { running, client } = await startLabWithClient();
  onTestFinished(() => running.stop());
  const { lab } = running;
  const question = { experiment: lab.recorder.read(), lists: new Map(), changes: undefined, unticked: [] };
  const fork = stubBuiltin(childProcess, 'fork');
  for (const end of [() => client.call('lab.reset', { includeProgress: false }), () => lab.stop()]) {
    const child = Object.assign(new EventEmitter(), { send: vi.fn(), kill: vi.fn() });
    fork.mockReturnValueOnce(child);
    const ended = lab.simulate?.(question).catch((error: unknown) => error);
    await client.call('lab.describe', null);
    expect(child.kill).not.toHaveBeenCalled();
    await end();
    expect(child.kill).toHaveBeenCalledWith('SIGKILL');
    expect(await ended).toBeInstanceOf(TaskCancelledError);
  }
});

test('gives no answer if a run needs more than 1 GiB of memory', async () => {
  const lab = await startShop();
  const template = { key: null, value: '{n}', headers: [] };
  await lab.press('producers.setRecords', { ...A, records: { template } });
  await lab.press('producers.send', A);
  const recorded = JSON.stringify(lab.sim.lab.recorder.read());
  const large = JSON.stringify({ template: { ...template, value: `{n}${'x'.repeat(60_000)}` } });
  const experiment = JSON.parse(recorded.replace(JSON.stringify({ template }), `${large},"count":10000`));
  expect(
    await simulateInChildProcess({ experiment, lists: new Map(), changes: undefined, unticked: [] }),
  ).toEqual({
    failure: expect.objectContaining({ text: 'The simulation needed more than 1 GiB of memory.' }),
  });
});
