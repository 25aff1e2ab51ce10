import { expect, test, vi } from 'vitest';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';

test('has recorded the groups that a live view shows, also during the pause after a slow comparison', async () => {
  const { sim, calls, user } = await ReplayLab.start();
  const { clock, stateReporter } = sim.lab;
  await user.runExternalApp();
  stateReporter.request();
  const nowMs = clock.monotonicMs();
  vi.spyOn(clock, 'monotonicMs').mockReturnValueOnce(nowMs - 60_000);
  stateReporter.flush();
  const input = {
    topic: 'orders',
    groupId: 'billing',
    isolation: 'read_committed',
    commitMode: 'auto',
  } as const;
  await sim.settle(Promise.resolve(calls['consumers.start']({ ...input, output: null })));
  await sim.waitFor(() => expect(sim.lab.cluster.metadata.groups()).toHaveLength(2));
  const { seq: at } = await calls['producers.list']({});
  expect(await calls['groups.list']({ at })).toHaveLength(2);
});
