import { pathToFileURL } from 'node:url';
import path from 'pathe';
import { describe, expect, it } from 'vitest';
import { findTerminalResponse, parseCommandLine } from '../../../electron/command-line.ts';
import { fitWindowBounds } from '../../../electron/window-bounds.ts';
import { toNativePath } from '../../support/system/files.ts';

const resolve = (name: string) => toNativePath(path.resolve(name));

describe('parseCommandLine', () => {
  it.each([
    '--data lab --port 19092 a.fence',
    'a.fence --data=lab --port=19092',
    '--ui-port 80 --port 19092 --data lab --no-open a.fence --no-sandbox',
    '--lang=ko a.fence --no-sandbox --data lab --port 19092',
    '-r preload.cjs app --data lab --port 19092 a.fence',
  ])('separates options from paths in "%s"', (line) => {
    expect(parseCommandLine(line.split(' '), resolve('app'))).toMatchObject({
      options: { data: 'lab', port: 19092 },
      paths: [resolve('a.fence')],
    });
  });

  it('accepts the options of fencepost lab', () => {
    const line = '--profile 2.x --brokers 3 --listeners A://:1 --advertised-listeners A://b:1 -- -a';
    expect(parseCommandLine(line.split(' '), undefined)).toMatchObject({
      options: { profile: '2.x', brokerCount: 3, listeners: 'A://:1', advertisedListeners: 'A://b:1' },
      flags: ['--brokers', '--profile', '--listeners', '--advertised-listeners'],
      paths: [resolve('-a')],
    });
  });

  it('accepts the file URLs that a Linux file manager passes', () => {
    const file = resolve('로그 1.fence');
    expect(parseCommandLine([pathToFileURL(file).href, 'file:///a%2Fb'], undefined).paths).toEqual([
      file,
      resolve('file:///a%2Fb'),
    ]);
  });

  it.each([
    ['--data', 'data'],
    ['--data --port 1', 'data'],
    ['--port', 'port'],
    ['--port 65536', 'port'],
    ['--brokers 2', 'brokers'],
    ['--profile 1.x', 'profile'],
    ['--advertised-listeners A://b:1', 'listeners'],
  ])('rejects "%s"', (line, option) => {
    expect(parseCommandLine(line.split(' '), undefined).usageError).toContain(`--${option}`);
  });
});

describe('findTerminalResponse', () => {
  const respond = (line: string) => findTerminalResponse(line.split(' '), undefined);

  it.each([
    ['verify --input orders:3 -- node billing.js', 2, /"verify" was not run.*npm link/s],
    ['--no-sandbox doctor --data', 2, /"doctor" was not run/],
    ['verify --help', 2, /"verify" was not run/],
    ['verfy --version', 2, /named "verfy".*npm link/s],
    ['typo.fence', 2, /named "typo\.fence"\.$/],
    ['logs/typo', 2, /named "logs\/typo"\.$/],
    ['--help', 0, /^(?!.*--ui-port).*--brokers.*npm link/s],
    ['--version', 0, /^\d+\.\d+\.\d+$/],
  ])('responds to "%s" with status %i', (line, status, text) => {
    expect(respond(line)).toEqual({ status, text: expect.stringMatching(text) });
  });

  it.each(['', '--data lab package.json', '--lang=ko file:///a.fence', '/a.fence'])(
    'leaves "%s" to the window',
    (line) => {
      expect(respond(line)).toBeUndefined();
    },
  );
});

describe('fitWindowBounds', () => {
  const rectangle = (x: number, y: number, width: number, height: number) => ({ x, y, width, height });
  const laptop = rectangle(0, 24, 1366, 744);
  const left = rectangle(-2560, 0, 2560, 1440);

  it.each([
    [
      'keeps a window on another monitor',
      rectangle(-2000, 100, 1600, 1000),
      [laptop, left],
      rectangle(-2000, 100, 1600, 1000),
    ],
    [
      'centres a window whose monitor is gone',
      rectangle(-2000, 100, 1100, 700),
      [laptop],
      rectangle(133, 46, 1100, 700),
    ],
    ['shrinks a window to the remaining monitor', rectangle(-2000, 100, 1600, 1000), [laptop], laptop],
    [
      'moves a partly visible window into view',
      rectangle(1300, -600, 1100, 700),
      [laptop],
      rectangle(266, 24, 1100, 700),
    ],
    [
      'prefers the monitor with the larger share',
      rectangle(-1000, 50, 1100, 700),
      [laptop, left],
      rectangle(-1100, 50, 1100, 700),
    ],
    ['enforces the minimum size', rectangle(10, 30, 1, 1), [laptop], rectangle(10, 30, 640, 640)],
  ])('%s', (_title, saved, workAreas, expected) => {
    expect(fitWindowBounds(saved, laptop, workAreas)).toMatchObject(expected);
  });

  it.each([
    [1920, 1040, { width: 1440, height: 900, minWidth: 640, minHeight: 640 }],
    [1280, 672, { width: 1280, height: 672, minWidth: 640, minHeight: 640 }],
    [910, 480, { width: 910, height: 480, minWidth: 640, minHeight: 480 }],
  ])('fits a work area of %i × %i', (width, height, expected) => {
    expect(fitWindowBounds(undefined, rectangle(0, 0, width, height), [])).toMatchObject(expected);
  });
});
