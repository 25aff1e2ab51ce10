/** Operating system features that some tests need, with one skip reason for each. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { TestContext } from 'vitest';
import { removeRecursively } from '#core/platform/node/remove.ts';

const isPosix = (): boolean => process.platform !== 'win32';

const FEATURES = {
  linux: { isAvailable: () => process.platform === 'linux', reason: "needs Linux's /proc or /dev/full" },
  signals: { isAvailable: isPosix, reason: 'needs POSIX signals' },
  specialFiles: { isAvailable: isPosix, reason: 'needs POSIX links, named pipes or device files' },
  symlinks: { isAvailable: canCreateSymlinks, reason: 'needs symbolic links (on Windows, Developer Mode)' },
};

/** Skips the rest of the test, with a reason, if this system lacks the feature. */
export function requireFeature(context: TestContext, feature: keyof typeof FEATURES): void {
  context.skip(!FEATURES[feature].isAvailable(), FEATURES[feature].reason);
}

function canCreateSymlinks(): boolean {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-test-'));
  const link = path.join(directory, 'link');
  try {
    fs.symlinkSync('target', link);
    return fs.lstatSync(link).isSymbolicLink();
  } catch {
    return false;
  } finally {
    removeRecursively(directory);
  }
}
