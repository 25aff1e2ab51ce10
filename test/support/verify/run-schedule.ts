import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { TestContext } from 'vitest';
import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import { ApplicationHost } from '#core/host/application-host.ts';
import type { FaultKind } from '#core/lab-api/views/verify-views.ts';
import { verifyApplication } from '#core/verify/verify-application.ts';
import type { Workload } from '#core/verify/workload.ts';

/** The command of the test application, without its mode. */
export const APPLICATION = [process.execPath, path.join(import.meta.dirname, 'application.cjs')];

export const WORKLOAD: Workload = {
  input: { name: 'orders', partitions: 1 },
  outputs: [{ name: 'invoices', partitions: 1 }],
  guarantee: 'exactly-once',
  templates: [{ key: '{id}', value: '{n}', headers: {} }],
  count: 4,
  brokerCount: 1,
  transactionVersion: 2,
};

/** Creates a directory that is removed after the test. */
export function createDirectory({ onTestFinished }: TestContext): string {
  const directory = normalizeSeparators(fs.mkdtempSync(path.join(os.tmpdir(), 'verify-test-')));
  onTestFinished(() => fs.rmSync(directory, { recursive: true }));
  return directory;
}

/** Runs the test application without faults and then with one, such as `kill-before EndTxn`. */
export async function runSchedule(
  context: TestContext,
  mode: string,
  fault: FaultKind | `${FaultKind} ${string}`,
  { checkCommand, ...workload }: Partial<Workload> & { readonly checkCommand?: string } = {},
) {
  const [kind, api] = fault.split(' ') as [FaultKind, string?];
  const outDirectory = createDirectory(context);
  const host = new ApplicationHost([...APPLICATION, mode], context.signal);
  const report = await verifyApplication(host, {
    workload: { ...WORKLOAD, ...workload },
    replay: [{ kind, api, step: 2, nth: 1 }],
    checkCommand,
    outDirectory,
    budgetMs: 1,
    jobs: 2,
    port: 0,
    seed: 1,
    shard: { index: 1, count: 1 },
    keepsTrials: false,
    signal: context.signal,
  }).finally(() => host.close());
  return { ...report, outDirectory };
}
