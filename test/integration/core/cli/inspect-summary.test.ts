import { execFile } from 'node:child_process';
import fs from 'node:fs';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { OffsetSummaryView } from '#core/inspect/views/summary-views.ts';
import { LogHarness } from '../../../support/log-harness.ts';
import { CLI_PATH } from '../../../support/system/cli.ts';

const LOG_DIRS = 'test/fixtures/log-dirs';

async function runSummary(...args: readonly string[]): Promise<string> {
  const program = [CLI_PATH, 'inspect', '--summary', ...args];
  return (await promisify(execFile)(process.execPath, program)).stdout;
}

describe('the offset summary of fencepost inspect', () => {
  test('prints offset counts, gaps with their causes, the transaction holding the LSO and the producers', async () => {
    const [head, counts, lsoLine, ...rest] = (await runSummary(`${LOG_DIRS}/compacted/data/compact-0`)).split(
      '\n',
    );
    expect(head).toBe('compact-0: log start 0, LSO 112, HW 137, LEO 137; 7 segments, 6663 bytes');
    expect(counts).toBe(
      '  39 non-transactional, 3 committed, 1 open, 4 COMMIT markers, 2 ABORT markers, 84 compacted, 4 compacted from aborted transactions',
    );
    expect(lsoLine).toBe('  the LSO is blocked by PID 13, epoch 0, since offset 112');
    expect(rest).toContain('  gap 8–9: aborted record removed by the log cleaner');
    expect(rest).toContain('  gap 10: ABORT marker of PID 1');
    expect(rest).toContain('  PID 13: epoch 0, last sequence 0, batch offsets 112, open since offset 112');
  });

  test('lists application topics first and counts empty partitions, except in JSON', async () => {
    const harness = new LogHarness().copyFixture('log-dirs/txn-basic');
    onTestFinished(() => harness.remove());
    for (const [name, contents] of Object.entries({ 'empty-0': '', 'empty-1': '', 'torn-0': 'x' })) {
      fs.mkdirSync(`${harness.directory}/${name}`);
      fs.copyFileSync(
        `${harness.directory}/out-0/partition.metadata`,
        `${harness.directory}/${name}/partition.metadata`,
      );
      fs.writeFileSync(`${harness.directory}/${name}/00000000000000000000.log`, contents);
    }
    const text = await runSummary(harness.directory);
    expect(text).toMatch(
      /^orders-0: .*\ntorn-0: .*\n__transaction_state.*\n2 empty partitions not listed\n/s,
    );
    const { partitions } = JSON.parse(await runSummary('--json', harness.directory));
    expect(partitions).toHaveLength(16);
    expect(partitions[0].topic).toBe('__consumer_offsets');
  });

  test('prints one JSON document with --json', async () => {
    const summary = JSON.parse(await runSummary('--json', `${LOG_DIRS}/plain/data`)) as OffsetSummaryView;
    expect(summary.partitions.map(({ topic, partition }) => `${topic}-${partition}`)).toEqual([
      'plain-0',
      'plain-1',
      'plain-2',
    ]);
    expect(summary.counts).toMatchObject({ plain: 70, missing: 0, damaged: 0 });
  });

  test('keeps the published JSON names for corruption', async () => {
    const { counts, partitions } = JSON.parse(
      await runSummary('--json', 'test/fixtures/corrupt/bit-in-body-middle/data'),
    );
    expect(counts.damaged).toBeGreaterThan(0);
    expect(partitions).toMatchObject([{ counts: { damaged: counts.damaged }, damagesLeftOut: 0 }]);
    expect(partitions[0].holes).toContainEqual(expect.objectContaining({ cause: 'damaged' }));
    expect(partitions[0].damages[0].says.found.text).toEqual(expect.any(String));
  });
});
