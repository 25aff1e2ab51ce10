import { renameSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { NodeDisk } from '#core/platform/node/node-disk.ts';

vi.mock('node:fs', async (original) => ({ ...(await original<object>()), renameSync: vi.fn() }));
afterEach(() => vi.resetAllMocks());

const failWith = (code: string) => () => {
  throw Object.assign(new Error(code), { code });
};

test.each(['EPERM', 'EBUSY', 'EACCES'])('retries a rename after %s', (code) => {
  vi.mocked(renameSync).mockImplementationOnce(failWith(code));
  new NodeDisk().rename('a', 'b');
  expect(renameSync).toHaveBeenCalledTimes(2);
});

test('waits only once in a series of failing renames', () => {
  vi.spyOn(performance, 'now').mockReturnValue(0);
  vi.mocked(renameSync).mockImplementation(failWith('EPERM'));
  const disk = new NodeDisk();
  expect(() => disk.rename('a', 'b')).toThrow('EPERM');
  vi.mocked(renameSync).mockClear();
  expect(() => disk.rename('c', 'd')).toThrow('EPERM');
  expect(renameSync).toHaveBeenCalledTimes(1);
});
