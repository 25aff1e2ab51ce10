import { describe, expect, it } from 'vitest';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';

const HANGUL = /[가-힣]/;

function createSystemError(code: string, more: object = {}): Error {
  return Object.assign(new Error(`${code}: refused`), { code, path: '/data/.lock', ...more });
}

describe('lab startup error messages', () => {
  it.each<readonly [what: string, error: Error, names: string]>([
    ['the port is taken', createSystemError('EADDRINUSE', { syscall: 'listen' }), '1'],
    ['access to the port is denied', createSystemError('EACCES', { syscall: 'listen' }), '1'],
    ['the directory is in use', new LogDirectoryError('locked', '/data is in use by process 41'), '41'],
    [
      'the directory is locked by an unknown process',
      new LogDirectoryError('locked', '/data is in use'),
      '/data',
    ],
    ['the path is a file', new LogDirectoryError('notALogDirectory', '/data is not a directory'), '/data'],
    [
      'the path is not a log directory',
      new LogDirectoryError(
        'notALogDirectory',
        '/data is not a Kafka log directory: it has no meta.properties and is not empty',
      ),
      '/data',
    ],
    [
      'the directory is corrupt',
      new LogDirectoryError('unreadable', '/data/x is corrupt: it is not JSON'),
      '/data/x',
    ],
    ...['EROFS', 'ENOSPC', 'EDQUOT', 'EACCES', 'EMFILE', 'EIO'].map(
      (code) => [`the disk says ${code}`, createSystemError(code), '/data'] as const,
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
});
