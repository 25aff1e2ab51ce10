import { expect, it } from 'vitest';
import { scopeTimeline } from '../../../../../renderer/features/timeline/timeline-scope.ts';
import { SandboxLab } from '../../../../support/lab/sandbox-lab.ts';

it('omits timeline items of other workspaces and of cleared resources', async () => {
  const sandbox = await SandboxLab.start();
  const { lab, calls } = sandbox;
  const listOwners = async (workspace: 'sandbox' | null): Promise<readonly string[]> => {
    const { value } = await calls['timeline.read']({ sinceSeq: 0 });
    const items = scopeTimeline(
      value,
      { ...lab.workspaces.describe(), processes: lab.processes.all() },
      workspace,
    );
    const owners = items.flatMap((item) => {
      if (item.kind === 'process') return `process ${item.process}`;
      if (item.kind === 'state') return `id ${item.transactionalId}`;
      return item.kind === 'append' && !item.topic.startsWith('__') ? `topic ${item.topic}` : [];
    });
    return [...new Set(owners)];
  };
  await sandbox.openTransaction('sandbox', 'payments', 'mine');
  await sandbox.openTransaction(
    'demo',
    await lab.workspaces.createDemoTopic({ name: 'other', partitions: 1, overrides: {} }),
    'other',
  );
  const sandboxOwners = ['process A', 'id mine', 'topic payments'];

  expect(await listOwners('sandbox')).toEqual(sandboxOwners);
  expect(await listOwners(null)).toHaveLength(6);
  await lab.workspaces.clear('demo');
  expect(await listOwners(null)).toEqual(sandboxOwners);
});
