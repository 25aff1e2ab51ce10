import { expect, it } from 'vitest';
import { scopeTimeline } from '../../../../../renderer/features/timeline/timeline-filter.ts';
import { buildTimelineRows } from '../../../../../renderer/features/timeline/timeline-rows.ts';
import { SandboxLab } from '../../../../support/lab/sandbox-lab.ts';

it('omits timeline rows of other workspaces and of cleared resources', async () => {
  const sandbox = await SandboxLab.start();
  const { lab, calls } = sandbox;
  const listRows = async (workspace: 'sandbox' | null): Promise<readonly string[]> => {
    const { value } = await calls['timeline.read']({ sinceSeq: 0 });
    const items = scopeTimeline(
      value,
      { ...lab.workspaces.describe(), processes: lab.processes.all() },
      workspace,
    );
    return buildTimelineRows(items, [])
      .map(({ key }) => key)
      .filter((key) => !key.includes('__'));
  };
  await sandbox.openTransaction('sandbox', 'payments', 'mine');
  await sandbox.openTransaction(
    'demo',
    await lab.workspaces.createDemoTopic({ name: 'other', partitions: 1, overrides: {} }),
    'other',
  );
  const sandboxRows = ['process A', 'frames', 'id mine', 'partition payments-0'];

  expect(await listRows('sandbox')).toEqual(sandboxRows);
  expect(await listRows(null)).toHaveLength(7);
  await lab.workspaces.clear('demo');
  expect(await listRows(null)).toEqual(sandboxRows);
});
