import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { makeDirectory } from '#core/platform/node/make-directory.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

let directory: string;
beforeEach(() => {
  directory = createTestDirectory();
});
afterEach(() => removeRecursively(directory));

describe('makeDirectory', () => {
  test('creates parent directories and leaves an existing directory unchanged', () => {
    const deep = path.join(directory, 'a/b/c');
    makeDirectory(deep);
    fs.writeFileSync(path.join(deep, 'kept'), '');
    makeDirectory(deep);
    expect(fs.readdirSync(deep)).toEqual(['kept']);
  });

  test('follows a symlink to a directory', (context) => {
    requireFeature(context, 'symlinks');
    fs.mkdirSync(path.join(directory, 'real'));
    fs.symlinkSync(path.join(directory, 'real'), path.join(directory, 'link'));
    makeDirectory(path.join(directory, 'link/deep/er'));
    expect(fs.existsSync(path.join(directory, 'real/deep/er'))).toBe(true);
  });

  test.each([
    ['file', 'EEXIST'],
    ['file/under', process.platform === 'win32' ? 'EEXIST' : 'ENOTDIR'],
  ])('fails for %s with %s', (name, code) => {
    fs.writeFileSync(path.join(directory, 'file'), '');
    expect(() => makeDirectory(path.join(directory, name))).toThrow(expect.objectContaining({ code }));
  });

  test.for(['dangling', 'dangling/under'])('fails for the link %s with EEXIST', (name, context) => {
    requireFeature(context, 'symlinks');
    fs.symlinkSync(path.join(directory, 'nowhere'), path.join(directory, 'dangling'));
    expect(() => makeDirectory(path.join(directory, name))).toThrow(
      expect.objectContaining({ code: 'EEXIST' }),
    );
  });

  // Node's recursive mkdir hangs on these paths.
  test('fails with ENOENT under /proc instead of hanging', (context) => {
    requireFeature(context, 'procfs');
    for (const target of ['/proc/x', '/proc/x/y/z']) {
      expect(() => makeDirectory(target)).toThrow(
        expect.objectContaining({ code: 'ENOENT', syscall: 'mkdir' }),
      );
    }
  });
});
