import { spawn } from 'node:child_process';
import { join } from 'pathe';
import { describe, expect, it, onTestFinished } from 'vitest';
import { CLI_PATH, runCli } from '../../../support/system/cli.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

async function runDemo(
  ...args: readonly string[]
): Promise<{ readonly status: number | null; readonly out: string }> {
  const child = spawn(process.execPath, [CLI_PATH, 'demo', ...args]);
  let out = '';
  child.stdout.on('data', (chunk) => {
    out += chunk;
  });
  return new Promise((resolve) => child.once('close', (status) => resolve({ status, out })));
}

describe('fencepost demo', () => {
  it('pauses A and reports the rejected write', async () => {
    const { status, out } = await runDemo('--transaction-version', '1');
    expect(status).toBe(0);
    expect(out).toContain('A is paused. Its transaction stays open.');
    expect(out).toMatch(
      /share one ID.*every write carries.*looks dead.*one owner.*older epoch.*does not notify A.*from its log/s,
    );
    expect(out).toContain('(EndTxn, version 4) left the epoch at 2.');
    expect(out).toContain('Produce: 47 INVALID_PRODUCER_EPOCH');
    expect(out).toContain('EndTxn: 90 PRODUCER_FENCED');
    expect(out).toContain('received by read_committed: 0 1 6 7 8.');
    // Outside this question, these characters mark a value that is unknown or still pending.
    expect(out.replace('What if it stops now?', '')).not.toMatch(/[?…]/);
  });

  it('adds the second run with --without-fencing, which a killed producer cannot have', async () => {
    const { status, out } = await runDemo('--without-fencing');
    expect(status).toBe(0);
    expect(out).toContain('read_committed received: o-1 o-2 o-3 o-4 o-5.');
    expect(out).toContain('With different transactional.ids: o-1 o-2 o-3 o-4 o-3 o-4 o-5 o-5.');
    expect(await runCli('demo', '--kill', '--without-fencing')).toMatchObject({ status: 2, out: '' });
  });

  it('kills and restarts A with --kill, and saves the run with --out', async () => {
    const folder = createTestDirectory();
    onTestFinished(() => removeRecursively(folder));
    const file = join(folder, 'run.fence');
    const { status, out } = await runDemo('--kill', '--out', file);
    expect((await runCli('open', file)).out).toContain('demo-orders-0: log start 0, LSO 10');
    const again = await runCli('demo', '--out', file);
    expect(again).toMatchObject({ status: 1, out: '', err: expect.stringContaining('--force') });
    expect(await runCli('demo', '--out', 'run.txt')).toMatchObject({ status: 2, out: '' });
    expect(status).toBe(0);
    expect(out).toContain('it waits at offset 3');
    expect(out).toContain('ABORT marker at offset 5 with epoch 2.');
    expect(out).toContain('Orders received by read_committed: o-1 o-2 o-3 o-4 o-5.');
    expect(out).toContain('A holds PID 0, epoch 3.');
    expect(out).toContain('received by read_committed: 0 1 6 7 8.');
  });
});

it('demo --json prints one object per step', async () => {
  const { status, out } = await runDemo('--json');
  const steps = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(status).toBe(0);
  expect(steps.map(({ step, ok }) => [step, ok])).toEqual([1, 2, 3, 4, 5, 6, 7].map((step) => [step, true]));
  expect(steps[6].facts).toMatchObject({
    commitOffset: 2,
    openFirst: 3,
    openLast: 4,
    lso: 3,
    partition: 'demo-orders-0',
    openEpoch: 1,
    processState: process.platform === 'linux' ? 'T' : '?',
    fenceEpoch: 2,
    abortOffset: 5,
    twinEpoch: 3,
    twinFirst: 6,
    twinLast: 8,
    twinCommitOffset: 9,
    finalEpoch: 4,
    frozenMs: expect.any(Number),
    produceCode: 47,
    refusedRecords: 1,
    endTxnCode: 90,
    delivered: '0 1 6 7 8',
  });
});
