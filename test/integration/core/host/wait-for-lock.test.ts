import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { waitForLock } from '#core/host/wait-for-lock.ts';
import { findLockHolder } from '#core/platform/node/lock-file.ts';
import { createTestDirectory } from '../../../support/system/files.ts';

let directory: string;
beforeEach(() => {
  directory = createTestDirectory();
});
afterEach(() => fs.promises.rm(directory, { recursive: true }));

test('takes a held lock once it is released', async () => {
  const file = path.join(directory, 'lock');
  const first = await waitForLock(file);
  const waiting = waitForLock(file);
  first?.release();
  const second = await waiting;
  expect(findLockHolder(file)).toBe(process.pid);
  second?.release();
  expect(findLockHolder(file)).toBeUndefined();
});

test('does not wait for a lock that cannot be written', async () => {
  expect(await waitForLock(path.join(directory, 'missing', 'lock'))).toBeUndefined();
});
