import { spawn } from 'node:child_process';
import { join } from 'pathe';
import { afterAll, describe, expect, it } from 'vitest';
import { CLI_PATH } from '../../../support/system/cli.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

function fencepost(
  ...args: readonly string[]
): Promise<{ readonly status: number | null; readonly out: string }> {
  const child = spawn(process.execPath, [CLI_PATH, ...args]);
  let out = '';
  child.stdout.on('data', (chunk) => {
    out += chunk;
  });
  return new Promise((resolve) => child.once('close', (status) => resolve({ status, out })));
}

describe('the log snapshot of a scenario run', { timeout: 240_000 }, () => {
  const folder = createTestDirectory();
  afterAll(() => removeRecursively(folder));

  it('shows the original results as text and as JSON when opened', async () => {
    const run = await fencepost('scenario', 'run', 'next-sequence-only', '--snapshots', folder);
    expect(run.status).toBe(0);
    expect(run.out).toContain('Response to sequence 3: offset=3');
    expect(run.out).toMatch(/^scenario next-sequence-only: .+\nC21 .+\n +On Kafka 4.3.1 this holds\.\n/);
    const archive = join(folder, 'next-sequence-only-4.x-tv2.fence');
    const opened = await fencepost('open', archive);
    // The claim and the expected and observed values are reproduced verbatim.
    for (const line of run.out.split('\n').slice(0, 4)) expect(opened.out).toContain(line);
    expect(opened.out).toContain('scenario next-sequence-only: ');
    expect(opened.out).not.toContain('{"');
    expect((await fencepost('open', archive, '--language', 'ko')).out).toMatch(
      /C21 .*[가-힣].*\n +Kafka 4.3.1에서는 이 설명이 맞습니다/,
    );
    const { scenario } = JSON.parse((await fencepost('open', archive, '--json')).out);
    expect(scenario.definition).toMatchObject({ profile: '4.x', transactionVersion: 2 });
    expect(scenario.verdicts).toMatchObject([{ claim: 'C21', ok: true, verdict: { kind: 'holds' } }]);
  });
});
