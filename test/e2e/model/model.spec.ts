/**
 * Model-based test of the sandbox. After every action, the page must agree with a ledger and with kafkajs. After a
 * run, rewinding must show the earlier pages again.
 *
 * `MODEL_SEEDS=7` replays one seed, and `MODEL_SEEDS=1-20` runs a range. `MODEL_BROKERS=3` runs the seeds on three brokers.
 * Odd seeds start with transaction.version 1.
 */
import { SeededRandom } from '#core/base/seeded-random.ts';
import { test as labTest } from '../lab-fixture.ts';
import { LabPage } from '../pages/lab-page.ts';
import { chooseAction, listActions, switchProtocol } from './actions.ts';
import { expectAgreement, listUsedTopics } from './compare.ts';
import type { ModelAction, ModelContext } from './context.ts';
import { Ledger } from './ledger.ts';
import { ReferenceClient } from './reference-client.ts';
import { PageHistory } from './rewind.ts';

const INITIAL_TOPIC_COUNT = 12;
const ACTIONS_PER_SEED = 60;
/** Remembering a page costs twice as much as checking it, and only ten are revisited. */
const ACTIONS_PER_REMEMBERED_PAGE = 4;
const [firstSeed = 1, lastSeed = firstSeed] = (process.env['MODEL_SEEDS'] ?? '1-2').split('-').map(Number);

const test = labTest.extend<{ sandbox: Omit<ModelContext, 'random'> }>({
  sandbox: async ({ page, lab, brokerCount }, use) => {
    const ui = new LabPage(page);
    const history = new PageHistory(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const client = new ReferenceClient(await ui.readBootstrap());
    const ledger = new Ledger();
    ledger.brokerCount = brokerCount;
    const topics = Array.from({ length: INITIAL_TOPIC_COUNT }, (_, i) => ({
      topic: `topic${i}`,
      numPartitions: i === 0 ? 2 : 1,
    }));
    await client.createTopics(topics);
    for (const { topic, numPartitions } of topics) ledger.addTopic(topic, numPartitions);
    await use({ ui, lab, client, ledger, history });
    await client.disconnect();
  },
});

// A lane renders only the offsets that fit, so the window must be wide enough for the longest partition.
test.use({
  viewport: { width: 3600, height: 900 },
  deviceScaleFactor: 0.5,
  contextOptions: { reducedMotion: 'reduce' },
});

function perform(
  context: ModelContext,
  action: ModelAction,
  step: number,
  isRemembered = true,
): Promise<void> {
  const name = `${step}. ${action.name}`;
  return test.step(name, async () => {
    await action.run();
    await expectAgreement(context);
    if (isRemembered) await context.history.record(context.ui, name, listUsedTopics(context.ledger));
  });
}

async function finish(context: ModelContext): Promise<void> {
  await context.history.expectSamePages(context.ui, context.random);
  await expectAgreement(context, context.ledger.topics);
}

async function performAll(sandbox: Omit<ModelContext, 'random'>, names: readonly string[]): Promise<void> {
  const context = { ...sandbox, random: new SeededRandom(1) };
  for (const [index, name] of names.entries()) {
    const action = listActions(context).find((candidate) => candidate.name === name);
    if (action === undefined) throw new Error(`"${name}" is not possible at step ${index + 1}`);
    await perform(context, action, index + 1);
  }
  await finish(context);
}

test('shows fencing, a kill and kafkajs transactions correctly among twelve topics', {
  tag: '@long',
}, async ({ sandbox }) => {
  await performAll(sandbox, [
    'add a producer: Transactional',
    'A: Begin',
    'A: Send',
    'A: Pause',
    'A: Second instance',
    'A: Resume',
    'A: Send',
    'B: Send',
    'B: Kill',
    'kafkajs: commit',
    'B: Skip to the timeout',
    'kafkajs: fence',
  ]);
});

test('shows consumers correctly through every fault, a broker crash and rebalances', async ({ sandbox }) => {
  test.slow();
  await performAll(sandbox, [
    ...[
      'add a producer: Transactional',
      'add a consumer: read_committed',
      'add a consumer: read_uncommitted',
    ],
    ...['A: Lose next ACK', 'A: Send', 'B: Pause', 'C: Kill', 'A: Commit, held', 'Deliver'],
    ...['Stop broker', 'B: Resume', 'A: Send', 'C: Restart', 'A: Abort, held', 'Crash broker'],
    ...['add a producer: At least once', 'D: Lose next ACK', 'D: Send'],
    ...['add a producer: At most once', 'E: Lose next request', 'E: Send', 'E: Send'],
    ...['B: Add consumer', 'A: Send', 'B: Kill'],
  ]);
});

test.describe('on three brokers', () => {
  test.use({ brokerCount: 3 });

  test('shows transactions and consumers correctly through failovers', async ({ sandbox }) => {
    test.slow();
    await performAll(sandbox, [
      ...['add a producer: Transactional', 'add a consumer: read_committed', 'A: Send'],
      ...['broker 1: Kill', 'A: Send', 'broker 1: Start', 'broker 2: Kill', 'A: Commit', 'broker 2: Start'],
      ...['broker 1: Pause briefly', 'A: Send', 'broker 3: Kill', 'A: Second instance'],
    ]);
  });
});

test.describe(() => {
  test.use({ brokerCount: Number(process.env['MODEL_BROKERS'] ?? 1) });

  for (let seed = firstSeed; seed <= lastSeed; seed++) {
    test(`matches the broker after random actions, seed ${seed}`, async ({ sandbox }) => {
      test.slow();
      const context = { ...sandbox, random: new SeededRandom(seed) };
      if (seed % 2 === 1) await switchProtocol(context);
      for (let step = 1; step <= ACTIONS_PER_SEED; step++)
        await perform(
          context,
          chooseAction(context),
          step,
          (step + seed) % ACTIONS_PER_REMEMBERED_PAGE === 0,
        );
      await finish(context);
    });
  }
});
