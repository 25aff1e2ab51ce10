import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { beforeEach, expect, test, vi } from 'vitest';
import { NodeDisk } from '#core/platform/node/node-disk.ts';

beforeEach(() => {
  vi.spyOn(fs, 'renameSync').mockReturnValue();
  syncBuiltinESMExports();
});

const failWith = (code: string) => () => {
  throw Object.assign(new Error(code), { code });
};

test.each(['EPERM', 'EBUSY', 'EACCES'])('retries a rename after %s', (code) => {
  vi.mocked(fs.renameSync).mockImplementationOnce(failWith(code));
  new NodeDisk().rename('a', 'b');
  expect(fs.renameSync).toHaveBeenCalledTimes(2);
});

test('waits only once in a series of failing renames', () => {
  vi.spyOn(performance, 'now').mockReturnValue(0);
  vi.mocked(fs.renameSync).mockImplementation(failWith('EPERM'));
  const disk = new NodeDisk();
  expect(() => disk.rename('a', 'b')).toThrow('EPERM');
  vi.mocked(fs.renameSync).mockClear();
  expect(() => disk.rename('c', 'd')).toThrow('EPERM');
  expect(fs.renameSync).toHaveBeenCalledTimes(1);
});
