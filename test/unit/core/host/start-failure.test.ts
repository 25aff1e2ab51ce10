import { describe, expect, it } from 'vitest';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { directoryMessage } from '#core/log/directory/directory-messages.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';

const HANGUL = /[가-힣]/;

function createSystemError(code: string, more: object = {}): Error {
  return Object.assign(new Error(`${code}: refused`), { code, path: '/data/.lock', ...more });
}

describe('lab startup error messages', () => {
  it.each<readonly [what: string, error: Error, names: string]>([
    ['the port is taken', createSystemError('EADDRINUSE', { syscall: 'listen' }), '1'],
    ['access to the port is denied', createSystemError('EACCES', { syscall: 'listen' }), '1'],
    [
      'the directory is in use',
      new LogDirectoryError(
        'locked',
        directoryMessage('directory.lockedBy', { directory: '/data', holder: 41 }),
      ),
      '41',
    ],
    [
      'the directory is locked by an unknown process',
      new LogDirectoryError('locked', directoryMessage('directory.locked', { directory: '/data' })),
      '/data',
    ],
    [
      'the path is a file',
      new LogDirectoryError(
        'notALogDirectory',
        directoryMessage('directory.notADirectory', { directory: '/data' }),
      ),
      '/data',
    ],
    [
      'the path is not a log directory',
      new LogDirectoryError(
        'notALogDirectory',
        directoryMessage('directory.notKafka', { directory: '/data' }),
      ),
      '/data',
    ],
    [
      'the directory is corrupt',
      new LogDirectoryError('unreadable', directoryMessage('directory.invalidJson', { path: '/data/x' })),
      '/data/x',
    ],
    ...['EROFS', 'ENOSPC', 'EDQUOT', 'EACCES', 'EMFILE', 'EIO'].map(
      (code) => [`the disk reports ${code}`, createSystemError(code), '/data'] as const,
    ),
    ['a folder cannot be made', createSystemError('ENOENT', { syscall: 'mkdir' }), '/data'],
  ])('formats the error in English and Korean: %s', (_label, error, expectedText) => {
    const korean = formatStartFailure(error, { data: '/data', port: 1, language: 'ko' });
    const english = formatStartFailure(error, { data: '/data', port: 1 });
    expect(korean).toMatch(HANGUL);
    expect(english).not.toMatch(HANGUL);
    expect(korean).toContain(expectedText);
    expect(english).toContain(expectedText);
    expect(korean).not.toMatch(/ is (in use|not a)/);
  });

  it.each([
    ['EROFS', 'open', 'the volume is read-only'],
    ['ENOSPC', 'write', 'the disk is full'],
    ['EDQUOT', 'write', 'the disk quota is exceeded'],
    ['EACCES', 'open', 'permission denied'],
    ['EMFILE', 'open', 'too many open files'],
    ['EIO', 'read', 'the device reported an I/O error'],
    ['ENOENT', 'mkdir', 'the directory cannot be created'],
    ['ENOENT', 'open', 'no such file or directory'],
  ])('explains %s from %s, including as the cause of another error', (code, syscall, reason) => {
    const cause = createSystemError(code, { syscall });
    for (const error of [cause, new Error('unreadable', { cause })])
      expect(formatStartFailure(error, {})).toContain(`Cannot use /data/.lock: ${reason}; `);
  });

  it('distinguishes a denied port from a denied file', () => {
    expect(formatStartFailure(createSystemError('EACCES', { syscall: 'listen' }), {})).toContain(
      'Cannot listen on port 9092',
    );
  });

  it('escapes terminal control characters in file names', () => {
    expect(formatStartFailure(createSystemError('EACCES', { path: '/data/\u001b[2J' }), {})).toContain(
      '\\x1b[2J',
    );
  });
});
