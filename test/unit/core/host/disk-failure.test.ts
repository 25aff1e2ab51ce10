import { describe, expect, test } from 'vitest';
import { formatDiskError } from '#core/host/disk-failure.ts';

function createSystemError(
  code: string,
  more: { readonly path?: string; readonly syscall?: string } = {},
): Error {
  return Object.assign(new Error(`${code}: refused`), { code, ...more });
}

describe('disk error messages', () => {
  test.each([
    ['EROFS', '/data is on a read-only volume; make it writable'],
    ['ENOSPC', 'the volume of /data is full; make room'],
    ['EDQUOT', 'the volume of /data is used up; make room'],
    ['EACCES', 'not allowed to use /data/.lock; change its owner or permissions'],
    ['EMFILE', 'too many files are open'],
    ['EIO', 'the device of /data failed'],
  ])('explains %s, including when it is the cause of another error', (code, expected) => {
    const cause = createSystemError(code, { path: '/data/.lock' });
    expect(formatDiskError(cause, '/data')).toContain(expected);
    expect(formatDiskError(new Error('unreadable', { cause }), '/data')).toContain(expected);
  });

  test('explains ENOENT from mkdir, which Node reports on a read-only volume', () => {
    const error = createSystemError('ENOENT', { path: '/data/new', syscall: 'mkdir' });
    expect(formatDiskError(error, '/data/new')).toContain('/data/new cannot be made');
    expect(formatDiskError(createSystemError('ENOENT', { syscall: 'open' }), '/data')).toBeUndefined();
  });

  test('ignores network errors and errors without a system code', () => {
    expect(formatDiskError(createSystemError('EACCES', { syscall: 'listen' }), '/data')).toBeUndefined();
    expect(formatDiskError(createSystemError('EADDRINUSE'), '/data')).toBeUndefined();
    expect(formatDiskError(new Error('a bug'), '/data')).toBeUndefined();
  });

  test('escapes terminal control characters in file names', () => {
    expect(formatDiskError(createSystemError('EACCES', { path: '/data/\u001b[2J' }), '/data')).toContain(
      '\\x1b[2J',
    );
  });
});
