/** The hooks of every Vitest file. */
import { aroundAll, aroundEach, beforeEach } from 'vitest';
import { messageOptions } from '#core/base/format-message.ts';
import { endLeftovers, hasLeftovers, rejectBuiltinStubs, restoreStubs } from './system/leftovers.ts';

// Makes a message throw if a parameter is missing. A test of untrusted input can switch that off for itself.
beforeEach(() => {
  messageOptions.isStrict = true;
});

aroundEach(async (runTest, { task }) => {
  // Tests that run side by side cannot be told apart, so what they leave lasts until the file ends.
  if (task.concurrent) return runTest();
  // A `beforeAll` hook has started something such as a lab. What the test starts can belong to that, and so lasts until the file ends.
  const isShared = hasLeftovers();
  await runTest();
  restoreStubs();
  if (!isShared) await endLeftovers();
});

aroundAll(async (runFile) => {
  await runFile();
  restoreStubs();
  await endLeftovers();
  rejectBuiltinStubs();
});
