/** Features of the machine that some tests need, each with a probe and a skip reason. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import { createTestDirectory, ROOT, removeRecursively } from './files.ts';

/** A probe receives an empty directory. If the feature is missing, it returns false or throws. */
const FEATURES = {
  bash: { needs: '/bin/bash', probe: () => readOutput('/bin/bash', '-c', 'echo $((1 + 1))') === '2' },
  caseSensitiveDisk: {
    needs: 'a disk that distinguishes upper and lower case',
    probe(directory) {
      fs.mkdirSync(`${directory}/a`);
      return !fs.existsSync(`${directory}/A`);
    },
  },
  directoryLinks: {
    needs: 'junctions or symbolic links',
    probe: (directory) => canLink(directory, 'junction'),
  },
  fullDevice: {
    needs: '/dev/full',
    probe: (): boolean => hasFeature('specialFiles') && fs.existsSync('/dev/full'),
  },
  git: {
    needs: 'Git and a clone of the repository',
    probe: () => readOutput('git', '-C', ROOT, 'ls-files', '--full-name', 'package.json') === 'package.json',
  },
  permissions: {
    needs: 'POSIX file permissions',
    probe: (directory) => (fs.statSync(directory).mode & 0o777) === 0o700,
  },
  procfs: { needs: "Linux's /proc", probe: () => fs.readlinkSync('/proc/self') === String(process.pid) },
  ps: {
    needs: '/bin/ps',
    probe: () => Number(readOutput('/bin/ps', '-o', 'pid=', '-p', String(process.pid))) === process.pid,
  },
  shell: { needs: 'a POSIX shell', probe: () => readOutput('/bin/sh', '-c', 'echo $((1 + 1))') === '2' },
  signals: { needs: 'POSIX signals', probe: () => 'SIGSTOP' in os.constants.signals },
  specialFiles: {
    needs: 'POSIX links, named pipes or device files',
    probe(directory) {
      spawnSync('mkfifo', [`${directory}/pipe`]);
      return fs.statSync(`${directory}/pipe`).isFIFO();
    },
  },
  symlinks: {
    needs: 'symbolic links (on Windows, Developer Mode)',
    probe: (directory) => canLink(directory, 'dir'),
  },
} satisfies Record<string, { readonly needs: string; probe(directory: string): boolean }>;

type Feature = keyof typeof FEATURES;

/** Returns whether this machine has the feature. */
export function hasFeature(feature: Feature): boolean {
  const directory = createTestDirectory();
  try {
    return FEATURES[feature].probe(directory);
  } catch {
    return false;
  } finally {
    removeRecursively(directory);
  }
}

/**
 * Skips the rest of the test, with a reason, if this machine lacks the feature.
 * @param test Vitest's test context, or Playwright's `test`.
 */
export function requireFeature(
  test: { skip(condition: boolean, reason: string): void },
  feature: Feature,
): void {
  test.skip(!hasFeature(feature), `needs ${FEATURES[feature].needs}`);
}

function canLink(directory: string, type: 'dir' | 'junction'): boolean {
  fs.mkdirSync(`${directory}/target`);
  fs.symlinkSync(`${directory}/target`, `${directory}/link`, type);
  return fs.lstatSync(`${directory}/link`).isSymbolicLink();
}

function readOutput(program: string, ...args: readonly string[]): string {
  return spawnSync(program, args, { encoding: 'utf8' }).stdout.trim();
}
