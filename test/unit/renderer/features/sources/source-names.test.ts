import { expect, it } from 'vitest';
import { assignDisplayNames } from '../../../../../renderer/features/sources/source-names.ts';

const archive = (id: string, name: string) => ({ id, name, path: `/tmp/${id}/logs`, isExtracted: true });
const directory = (path: string) => ({ id: path, path, name: path.replace(/.*\//, ''), isExtracted: false });

it('distinguishes directories with the same name by their parent directories', () => {
  const sources = ['/lab/one/data', '/lab/two/data', '/lab/logs'].map(directory);
  expect([...assignDisplayNames(sources).values()]).toEqual(['one/data', 'two/data', 'logs']);
});

it('names snapshots after their files and numbers those with the same name', () => {
  const sources = [archive('o1', 'a.fence'), archive('o2', 'a.fence'), directory('/lab/logs')];
  expect([...assignDisplayNames(sources).values()]).toEqual(['a.fence', 'a.fence (2)', 'logs']);
});
