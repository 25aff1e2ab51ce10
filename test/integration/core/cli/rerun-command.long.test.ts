/** The recipes are recorded on simulated time, and `fencepost rerun` answers in its child process. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { join } from 'pathe';
import { describe, expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import type { Outcome } from '#core/lab-api/experiment/experiment.ts';
import { RECIPES, type Recipe } from '../../../../renderer/features/sandbox/recipes/recipes.ts';
import { ReplayLab } from '../../../support/lab/replay-lab.ts';
import { A, startShop } from '../../../support/lab/shop-lab.ts';
import { StepLab } from '../../../support/lab/step-lab.ts';
import { RecipeUser } from '../../../support/recipes/recipe-user.ts';
import { sample } from '../../../support/sample.ts';
import { readEntries } from '../../../support/snapshot/edit-archive.ts';
import { CLI_PATH, runCli } from '../../../support/system/cli.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

interface Report {
  readonly verdict: string;
  readonly conclusion: string;
  readonly firstDifference: number | null;
  readonly steps: readonly { number: number; description: string; original: Outcome; outcome: Outcome }[];
}

/** Follows a recipe to its result, and exports it as its own Export button does. */
async function recordRecipe(id: Recipe['id'], transactionVersion: 1 | 2 = 2) {
  const recipe = requireNonNull(
    RECIPES.find((each) => each.id === id),
    'the recipe',
  );
  const driver = await ReplayLab.start(recipe.tab === 'replicas' ? 3 : 1);
  const lab = new StepLab(driver.sim);
  driver.live = { subject: 'sandbox' };
  await lab.press('lab.setTransactionVersion', { transactionVersion });
  const user = await RecipeUser.start(lab, recipe);
  expect((await user.pressNext()).status).toBe('reached');
  const { recorded } = user.run;
  return { driver, user, file: await driver.export({ run: recorded, topics: recorded.topics }) };
}

/** Expects the runs to differ, and returns the first step at which they do. */
async function findDifference(...args: string[]) {
  const { status, out, err } = await runCli('rerun', ...args, '--json');
  expect([status, err], out).toEqual([1, '']);
  const { steps, firstDifference, conclusion } = JSON.parse(out) as Report;
  return { conclusion, ...steps.find(({ number }) => number === firstDifference) };
}

// The transaction version does not concern the other producers.
const RUNS = RECIPES.flatMap(({ id, isTransactional, hasProcessor }) =>
  (isTransactional || hasProcessor ? ([1, 2] as const) : ([2] as const)).map((version) => ({ id, version })),
);

it.each(sample(RUNS, { long: 1 }))(
  '$id under TV$version has the same outcome, alone and as the whole visit',
  async ({ id, version }) => {
    const { driver, user, file } = await recordRecipe(id, version);
    await user.leave();
    for (const path of [file, await driver.export()]) {
      const { status, out, err } = await runCli('rerun', path);
      expect([status, err], out).toEqual([0, '']);
      expect(out).toMatch(/ 1 {2}Create .*\n.* 2 {2}.*are the same as in the original run/s);
    }
  },
);

describe('the first difference', () => {
  it('of a zombie with another transactional.id is that it is not fenced, and the new run can be run again', async () => {
    const { driver, file } = await recordRecipe('zombie');
    const saved = join(driver.folder, 'unfenced.fence');
    const { status, out } = await runCli('rerun', file, '--set', 'B:transactional.id=other', '--out', saved);
    expect(status, out).toBe(1);
    expect(out).toMatch(/ 4 {2}Start B as a second instance of A\n +\[differs] Originally, A was fenced/);
    expect(out).toMatch(/With transactional.id=other for B, .*A is not fenced.*was shop/s);
    const again = await runCli('rerun', saved);
    expect(again.status, again.out).toBe(0);
    expect(again.out).not.toContain('was fenced');
    expect(again.out).toMatch(/saved from a comparison.*With transactional.id=other for B/s);
    const replaced = await findDifference(saved, '--set', 'B:transactional.id=third');
    expect(replaced.conclusion).toMatch(/Changed: transactional.id=third for B \(was shop[^,]*\)\./);
  });

  it('of auto-sent records belongs to no step', async () => {
    const lab = await startShop({ recordsPerTransaction: 1 });
    await lab.press('producers.startAuto', A);
    await lab.think(2_000);
    await lab.press('producers.stopAuto', A);
    const file = await new ReplayLab(lab.sim).export();
    const { status, out } = await runCli('rerun', file, '--set', 'A:transactional.id=');
    expect(status, out).toBe(1);
    expect(out).toMatch(/With no transactional.id for A, .* not committed/);
  });

  it('of a lost ACK with idempotence is that the record is stored once', async () => {
    const { file } = await recordRecipe('duplicate');
    expect(await findDifference(file, '--set', 'A:enable.idempotence=true')).toMatchObject({
      description: expect.stringMatching(/^A sends/),
      original: { records: [{ status: 'stored', copies: 2, count: 1 }] },
      outcome: { records: [{ status: 'stored', copies: 1, count: 1 }] },
      conclusion: expect.stringMatching(
        /^With enable.idempotence=true for A, .* is not stored twice.*was false/,
      ),
    });
  });

  it.each(
    sample(
      [
        [1, 2],
        [2, 1],
      ] as const,
      { long: 1 },
    ),
  )('of a late EndTxn from TV%i under TV%i is whether it is rejected', async (version, other) => {
    const { file } = await recordRecipe('lateEndTxn', version);
    const { description, original, outcome, conclusion } = await findDifference(
      file,
      '--transaction-version',
      String(other),
    );
    const [tv1, tv2] = version === 1 ? [original, outcome] : [outcome, original];
    expect(description).toBe("Deliver A's EndTxn request");
    expect([tv1?.errors, tv2?.errors]).toEqual([[], [{ process: 'A', name: 'PRODUCER_FENCED' }]]);
    expect(conclusion).toMatch(new RegExp(`^With TV${other}, x-2 is .*committed.*was TV${version}`));
  });
});

it('ends with one line and never with a verdict if it cannot run', async () => {
  const { driver, file } = await recordRecipe('zombie');
  for (const [args, status, text] of [
    [[file, '--set', 'Q:acks=1'], 2, 'A, B'],
    [[file, '--set', 'A:acks=1'], 2, 'acks'],
    [[file, '--out', file], 3, '--force'],
    [[join(driver.folder, 'absent.fence')], 3, 'absent.fence'],
    [[await driver.export({ redact: true })], 3, 'redacted'],
  ] as const)
    expect(await runCli('rerun', ...args)).toEqual({
      status,
      out: '',
      err: expect.stringMatching(new RegExp(`^rerun: .*${text}.*\n$`)),
    });
});

it('keeps the unsent records of an exercise on request', async () => {
  const lab = await startShop();
  await lab.press('producers.send', A);
  const driver = new ReplayLab(lab.sim);
  const [file, saved] = [await driver.export({ unsentRecords: 'final' }), join(driver.folder, 'again.fence')];
  const { status, err } = await runCli('rerun', file, '--out', saved, '--include-unsent-records');
  expect([status, err]).toEqual([0, '']);
  expect([...(await readEntries(saved)).values()].join()).toContain('ORD-1020');
});

it.each(['html', 'fence'])(
  'saves a changed run that sends an unsent record as %s only on request',
  async (format) => {
    const lab = await startShop();
    for (const name of ['send', 'kill', 'restart', 'send', 'commit'] as const) {
      await lab.press(`producers.${name}`, A);
      await lab.think(1000);
    }
    const driver = new ReplayLab(lab.sim);
    const saved = join(driver.folder, `changed.${format}`);
    const file = await driver.export({ unsentRecords: 'all' });
    const args = ['rerun', file, '--set', 'A:transactional.id=', '--out', saved];
    const { status, err } = await runCli(...args);
    expect([status, err, fs.existsSync(saved)]).toEqual([
      3,
      expect.stringContaining('--include-unsent-records'),
      false,
    ]);
    expect(await runCli(...args, '--include-unsent-records')).toMatchObject({ status: 1, err: '' });
    expect(fs.existsSync(saved)).toBe(true);
  },
);

it("prints the file's text without escapes, and leaves no files after Ctrl+C", async (context) => {
  requireFeature(context, 'signals');
  const { driver } = await recordRecipe('duplicate');
  const file = await driver.export({ story: { title: 'Talk\x1b[2J\nforged', description: '', notes: [] } });
  const temporary = join(driver.folder, 'tmp');
  fs.mkdirSync(temporary);
  const child = spawn(process.execPath, [CLI_PATH, 'rerun', file], {
    env: { ...process.env, TMPDIR: temporary },
  });
  const closed = once(child, 'close');
  expect(String(await once(child.stdout, 'data'))).toContain('Talk\\x1b[2J\\x0aforged\n');
  child.kill('SIGINT');
  expect(await closed).toEqual([130, null]);
  expect(fs.readdirSync(temporary).filter((name) => name.startsWith('fencepost-'))).toEqual([]);
});
