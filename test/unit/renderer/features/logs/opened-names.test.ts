import { expect, it } from 'vitest';
import { assignDisplayNames } from '../../../../../renderer/features/logs/opened/opened-names.ts';

const createArchive = (id: string, name: string) => ({
  archiveId: id,
  name,
  directory: `/tmp/fencepost-pack-${id}/logs`,
});
const createGroup = (id: string, path: string) => ({
  view: { id, path, name: path.slice(path.lastIndexOf('/') + 1) },
});

it('distinguishes directories with the same name by their parent directories', () => {
  const groups = [
    createGroup('o1', '/lab/one/data'),
    createGroup('o2', '/lab/two/data'),
    createGroup('o3', '/lab/logs'),
  ];
  expect([...assignDisplayNames({ archives: [], groups }).groups.values()]).toEqual([
    'one/data',
    'two/data',
    'logs',
  ]);
});

it("names an archive's logs after the archive and numbers archives with the same name", () => {
  const archives = [createArchive('p1', 'snapshot.fence'), createArchive('p2', 'snapshot.fence')];
  const groups = [createGroup('o1', '/tmp/fencepost-pack-p2/logs'), createGroup('o2', '/lab/logs')];
  const names = assignDisplayNames({ archives, groups });
  expect([...names.archives.values()]).toEqual(['snapshot.fence', 'snapshot.fence (2)']);
  expect([...names.groups.values()]).toEqual(['snapshot.fence (2)', 'logs']);
});
