/**
 * Model-based test of the sandbox. After every action, the page must agree with a ledger and with kafkajs.
 *
 * `MODEL_SEEDS=7` replays one seed, and `MODEL_SEEDS=1-20` runs a range.
 */
import { expect } from '@playwright/test';
import { SeededRandom } from '../../support/fakes/seeded-random.ts';
import { test as labTest } from '../lab-fixture.ts';
import { LabPage } from '../pages/lab-page.ts';
import { chooseAction, listActions, type ModelAction, type ModelContext } from './actions.ts';
import { expectAgreement } from './compare.ts';
import { Ledger } from './ledger.ts';
import { ReferenceClient } from './reference-client.ts';

const INITIAL_TOPIC_COUNT = 12;
const ACTIONS_PER_SEED = 60;
const [firstSeed = 1, lastSeed = firstSeed] = (process.env['MODEL_SEEDS'] ?? '1-4').split('-').map(Number);

const test = labTest.extend<{ sandbox: Omit<ModelContext, 'random'> }>({
  sandbox: async ({ page, lab }, use) => {
    const pageErrors: Error[] = [];
    page.on('pageerror', (error) => pageErrors.push(error));
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const address = page.getByRole('banner').getByText(/^127\.0\.0\.1:\d+$/);
    const client = new ReferenceClient((await address.textContent())?.trim() ?? '');
    const ledger = new Ledger();
    for (let i = 0; i < INITIAL_TOPIC_COUNT; i++) {
      const partitionCount = i === 0 ? 2 : 1;
      await client.createTopic(`topic${i}`, partitionCount);
      ledger.addTopic(`topic${i}`, partitionCount);
    }
    await use({ ui, client, ledger });
    await client.close();
    expect(pageErrors).toEqual([]);
  },
});

// A lane renders only the offsets that fit, so the window must be wide enough for the longest partition.
test.use({ viewport: { width: 1920, height: 900 }, contextOptions: { reducedMotion: 'reduce' } });

function perform(context: ModelContext, action: ModelAction, step: number): Promise<void> {
  return test.step(`${step}. ${action.name}`, async () => {
    await action.run();
    await expectAgreement(context);
  });
}

test('shows fencing, a kill and kafkajs transactions correctly among twelve topics', async ({ sandbox }) => {
  const context = { ...sandbox, random: new SeededRandom(1) };
  const names = [
    'add a transactional producer',
    'A: Begin',
    'A: Send',
    'A: Pause',
    'A: Second instance',
    'A: Resume',
    'A: Send',
    'B: Begin',
    'B: Send',
    'B: Kill',
    'kafkajs: commit',
    'B: Skip to the timeout',
    'kafkajs: fence',
  ];
  for (const [index, name] of names.entries()) {
    const action = listActions(context).find((candidate) => candidate.name === name);
    if (action === undefined) throw new Error(`"${name}" is not possible at step ${index + 1}`);
    await perform(context, action, index + 1);
  }
});

for (let seed = firstSeed; seed <= lastSeed; seed++) {
  test(`matches the broker after random actions, seed ${seed}`, { tag: '@long' }, async ({ sandbox }) => {
    test.slow();
    const context = { ...sandbox, random: new SeededRandom(seed) };
    for (let step = 1; step <= ACTIONS_PER_SEED; step++) await perform(context, chooseAction(context), step);
  });
}
