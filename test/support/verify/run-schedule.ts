import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { TestContext } from 'vitest';
import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import { ApplicationHost } from '#core/host/application-host.ts';
import type { Phase, SearchFault } from '#core/lab-api/views/verify-views.ts';
import { type VerifyOptions, verifyApplication } from '#core/verify/verify-application.ts';
import type { Workload } from '#core/verify/workload.ts';

/** The command of the test application, without its mode. */
export const APPLICATION = [process.execPath, path.join(import.meta.dirname, 'application.cjs')];

export const WORKLOAD: Workload = {
  inputs: [{ name: 'orders', partitions: 1 }],
  deadLetters: [],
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

/** Runs the test application without faults and then with one, such as `kill before EndTxn`. */
export async function runSchedule(
  context: TestContext,
  mode: string,
  fault: SearchFault | `${SearchFault} ${Phase} ${string}`,
  {
    commands = {},
    settleMs = 3_000,
    ...workload
  }: Partial<Workload & Pick<VerifyOptions, 'commands' | 'settleMs'>> = {},
) {
  const [kind, phase, api] = fault.split(' ') as [SearchFault, Phase?, string?];
  const outDirectory = createDirectory(context);
  const host = new ApplicationHost([...APPLICATION, mode]);
  const report = await verifyApplication(host, {
    workload: { ...WORKLOAD, ...workload },
    replay: [{ kind, phase, api, step: 2, nth: 1 }],
    commands,
    settleMs,
    allowsRestart: false,
    outDirectory,
    jobs: 2,
    port: 0,
    seed: 1,
    shard: { index: 1, count: 1 },
    keepsTrials: false,
    signal: context.signal,
  }).finally(() => host.close());
  return { ...report, outDirectory };
}
