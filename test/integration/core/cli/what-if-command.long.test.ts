/** The experiments are recorded on simulated time, and `fencepost what-if` answers in its child processes. */
import { expect, it } from 'vitest';
import { ReplayLab } from '../../../support/lab/replay-lab.ts';
import { A, startShop } from '../../../support/lab/shop-lab.ts';
import { readEntries, writeEntries } from '../../../support/snapshot/edit-archive.ts';
import { runCli } from '../../../support/system/cli.ts';
import { fixturePath } from '../../../support/system/files.ts';

async function exportSend(): Promise<string> {
  const lab = await startShop({ transactionalId: null });
  await lab.press('faults.add', { match: { api: 'Produce' }, action: { kind: 'loseResponse' } });
  await lab.press('producers.send', A);
  await lab.think(10_000);
  return new ReplayLab(lab.sim).export();
}

it('prints each offered question with its verdict and its answer', async () => {
  const { status, out, err } = await runCli('what-if', await exportSend(), '--json');
  expect([status, err], out).toEqual([0, '']);
  expect(JSON.parse(out).questions.slice(0, 2)).toMatchObject([
    { change: 'As you ran it', verdict: 'same' },
    {
      change: 'What if A has no idempotence?',
      verdict: 'differs',
      answer: expect.stringContaining('ORD-1001 is stored twice'),
    },
  ]);
});

it('prints the kill table, and rejects a letter that is not a producer’s', async () => {
  const file = await exportSend();
  expect((await runCli('what-if', file, '--kill', 'A')).out).toMatch(
    /Before a record is stored .*\n +goes on: Missing\n +sends again .*: Once/,
  );
  expect(JSON.parse((await runCli('what-if', file, '--kill', 'A', '--json')).out).moments.at(-1)).toEqual({
    ...{ killed: 'Produce response delivered', transaction: 'none' },
    ...{ duplicatesIfChecked: 0, missingIfChecked: 0, duplicatesIfResent: 1, missingIfResent: 0 },
  });
  const { status, err } = await runCli('what-if', file, '--kill', 'B');
  expect([status, err]).toEqual([2, expect.stringContaining('The experiment has: A')]);
});

it('reports a kept question that does not apply, and exits with 3', async () => {
  const file = await exportSend();
  const entries = await readEntries(file);
  const questions = [{ topic: 'shop.orders', settings: [{ process: 'Z', key: 'acks', value: '1' }] }];
  const story = { ...JSON.parse(String(entries.get('story.json'))), questions };
  writeEntries(file, entries.set('story.json', Buffer.from(JSON.stringify(story))));
  const { status, out } = await runCli('what-if', file, '--json');
  expect([status, JSON.parse(out).questions.at(-1)]).toEqual([
    3,
    {
      change: 'Kept question 1',
      topic: 'shop.orders',
      verdict: 'incomplete',
      answer: expect.stringContaining('The experiment lacks a client'),
    },
  ]);
});

it('exits with 3 for a file without an experiment', async () => {
  const { status, err } = await runCli('what-if', fixturePath('releases/0.9.0/snapshot.fence'));
  expect([status, err]).toEqual([3, expect.stringMatching(/^what-if: /)]);
});
