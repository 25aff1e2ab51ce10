import { expect, it } from 'vitest';
import { timelineRows } from '../../../../renderer/drawings/timeline/timeline-rows.ts';
import { scopeTimeline } from '../../../../renderer/views/frame/timeline-scope.ts';
import { SandboxLab } from '../../../support/sandbox-lab.ts';

it('has no rows for other workspaces or for cleared resources', async () => {
  const sandbox = await SandboxLab.start();
  const { lab, calls } = sandbox;
  const listRows = async (workspace: 'sandbox' | null): Promise<readonly string[]> => {
    const { value } = await calls['timeline.read']({ sinceSeq: 0 });
    const items = scopeTimeline(
      value,
      { ...lab.workspaces.describe(), processes: lab.stage.all() },
      workspace,
    );
    return timelineRows(items, [])
      .map(({ key }) => key)
      .filter((key) => !key.includes('__'));
  };
  await sandbox.openTransaction('sandbox', 'payments', 'mine');
  await sandbox.openTransaction(
    'scenario',
    lab.workspaces.createTopic('scenario', { name: 'other', partitions: 1, overrides: {} }),
    'other',
  );
  const sandboxRows = ['process A', 'frames', 'id mine', 'partition payments-0'];

  expect(await listRows('sandbox')).toEqual(sandboxRows);
  expect(await listRows(null)).toHaveLength(7);
  await lab.workspaces.clear('scenario');
  expect(await listRows(null)).toEqual(sandboxRows);
});
