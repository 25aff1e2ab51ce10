import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseCommandLine } from '../../../electron/command-line.ts';
import { fitWindowSize } from '../../../electron/window-size.ts';

describe('parseCommandLine', () => {
  it.each([
    '--data lab --port 19092 a.fence',
    'a.fence --data=lab --port=19092',
    '--ui-port 80 --port 19092 --data lab --no-open a.fence --no-sandbox',
    '-r preload.cjs app --data lab --port 19092 a.fence',
  ])('separates options from paths in "%s"', (line) => {
    expect(parseCommandLine(line.split(' '), path.resolve('app'))).toEqual({
      data: 'lab',
      port: 19092,
      paths: [path.resolve('a.fence')],
    });
  });

  it.each([
    ['--data', 'data'],
    ['--data --port 1', 'data'],
    ['--port', 'port'],
    ['--port 65536', 'port'],
  ])('rejects "%s"', (line, option) => {
    expect(parseCommandLine(line.split(' '), undefined).invalidOption).toBe(option);
  });
});

describe('fitWindowSize', () => {
  it.each([
    [1920, 1040, { width: 1440, height: 900, minWidth: 1024, minHeight: 640 }],
    [1280, 672, { width: 1280, height: 672, minWidth: 1024, minHeight: 640 }],
    [910, 480, { width: 910, height: 480, minWidth: 910, minHeight: 480 }],
  ])('fits a work area of %i × %i', (width, height, expected) => {
    expect(fitWindowSize({ width, height })).toEqual(expected);
  });
});
