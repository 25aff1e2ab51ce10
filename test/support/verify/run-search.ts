import type { TestContext } from 'vitest';
import { ApplicationHost } from '#core/host/application-host.ts';
import { type VerifyOptions, verifyApplication } from '#core/verify/verify-application.ts';
import { createTestDirectory, removeRecursively } from '../system/files.ts';
import { WORKLOAD } from './workload.ts';

/** A search starts the application several times and can wait for a minute, so it needs more than the default on a busy machine. */
export const SEARCH_TIMEOUT = { timeout: 360_000 };

/** Creates a directory that is removed after the test. */
export function createDirectory({ onTestFinished }: TestContext): string {
  const directory = createTestDirectory();
  onTestFinished(() => removeRecursively(directory));
  return directory;
}

/** Runs a search in this process, with its clean runs, its report and its files. */
export async function runSearch(
  context: TestContext,
  command: readonly string[],
  options: Partial<VerifyOptions> = {},
) {
  const outDirectory = createDirectory(context);
  const host = new ApplicationHost(command);
  const report = await verifyApplication(host, {
    workload: WORKLOAD,
    commands: {},
    settleMs: 60_000,
    allowsRestart: false,
    outDirectory,
    jobs: 2,
    port: 0,
    seed: 1,
    skipped: [],
    shard: { index: 1, count: 1 },
    keepsTrials: false,
    signal: context.signal,
    ...options,
  }).finally(() => host.close());
  return { ...report, outDirectory };
}
