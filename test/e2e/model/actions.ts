/** The actions of the model-based test. Each one operates the page or an external client and updates the ledger. */
import { expect } from '@playwright/test';
import type { SeededRandom } from '../../support/fakes/seeded-random.ts';
import { type LabPage, ProcessCard } from '../pages/lab-page.ts';
import { LessonPage } from '../pages/lesson-page.ts';
import type { Ledger, LedgerProducer } from './ledger.ts';
import type { ReferenceClient } from './reference-client.ts';

export interface ModelContext {
  readonly ui: LabPage;
  readonly client: ReferenceClient;
  readonly ledger: Ledger;
  readonly random: SeededRandom;
}

export interface ModelAction {
  readonly name: string;
  /** Relative probability; 0 if the action is not possible in the current state. */
  readonly weight: number;
  readonly run: () => Promise<void>;
}

const LIVE_PRODUCERS_MAX = 5;
const AREAS = [
  'Logs',
  'Transactions',
  'Groups',
  'Requests',
  'Scenarios',
  'Experiments',
  'Doctor',
  'Settings',
];
const CLAIMS = ['C04', 'C17', 'C20', 'C32', 'C35', 'C39'];

/** Returns the actions that are possible in the ledger's current state. */
export function listActions(context: ModelContext): ModelAction[] {
  const { ui, ledger, random } = context;
  const liveCount = ledger.producers.filter(({ state }) => state !== 'dead').length;
  const canStart = liveCount < LIVE_PRODUCERS_MAX;
  const actions: ModelAction[] = [
    { name: 'add a topic', weight: 2, run: () => addTopic(context) },
    {
      name: 'add a transactional producer',
      weight: canStart ? Math.ceil(8 / (liveCount + 1)) : 0,
      run: () => addProducer(context, `payments-${random.nextInt(3)}`),
    },
    { name: 'add a plain producer', weight: canStart ? 1 : 0, run: () => addProducer(context, null) },
    { name: 'switch the protocol', weight: 2, run: () => switchProtocol(context) },
    { name: 'run a scenario', weight: 1, run: () => runScenario(context) },
    { name: 'change the area', weight: 2, run: () => visitArea(context) },
    { name: 'reload', weight: 2, run: async () => void (await ui.page.reload()) },
    ...(['commit', 'abort', 'fence'] as const).map((ending) => ({
      name: `kafkajs: ${ending}`,
      weight: 1,
      run: () => runExternalTransaction(context, ending),
    })),
    ...ledger.producers.flatMap((producer) => listProducerActions(context, producer, canStart)),
  ];
  return actions.filter(({ weight }) => weight > 0);
}

/** Chooses a possible action at random, in proportion to its weight. */
export function chooseAction(context: ModelContext): ModelAction {
  return pick(
    context.random,
    listActions(context).flatMap((action) => Array<ModelAction>(action.weight).fill(action)),
  );
}

function pick<T>(random: SeededRandom, items: readonly T[]): T {
  return items[random.nextInt(items.length)] as T;
}

/** Chooses among a few topics, so that transactions interleave in the same partitions. */
function pickTopic({ ledger: { topics }, random }: ModelContext): string {
  return pick(random, [...topics.slice(0, 2), ...topics.slice(-1)]);
}

function listProducerActions(
  { ui, ledger }: ModelContext,
  producer: LedgerProducer,
  canStart: boolean,
): ModelAction[] {
  const { label, state, transaction, transactionalId, isStale } = producer;
  const card = new ProcessCard(ui.page, label);
  const onPanel = (name: string, weight: number | false, run: () => Promise<void>): ModelAction => ({
    name: `${label}: ${name}`,
    weight: weight || 0,
    run: async () => {
      await ui.selectClient(label);
      await run();
    },
  });
  const press = (button: string, weight: number | false, update: () => unknown): ModelAction =>
    onPanel(button, weight, async () => {
      await card.press(button);
      await update();
    });
  const end = (result: 'commit' | 'abort') => (): void => {
    if (isStale) producer.state = 'fenced';
    else ledger.endTransaction(transactionalId, result);
    producer.transaction = 'none';
  };
  const isRunning = state === 'running';
  const isTransactional = transactionalId !== null;
  const isOpen = transaction === 'empty' || transaction === 'written';
  const expiresFirst = !isStale && [...ledger.openIds][0] === transactionalId;
  // Two outcomes of a zombie's EndTxn depend on its own protocol version, which the ledger does not track: an empty
  // transaction may end without a request, and under TV2 a request with the previous epoch can count as a retry (KIP-890).
  const endWeight = transaction === 'empty' ? !isStale && 1 : producer.epochLag !== 1 && 4;
  return [
    press(
      'Begin',
      isRunning && isTransactional && transaction === 'none' && 16,
      () => (producer.transaction = 'empty'),
    ),
    onPanel('Send', isRunning && (isTransactional ? isOpen && 14 : 4), () => send(ui, ledger, producer)),
    press('Commit', isRunning && isOpen && endWeight, end('commit')),
    press('Abort', isRunning && transaction !== 'none' && endWeight, end('abort')),
    press('Pause', isRunning && 2, () => (producer.state = 'paused')),
    press('Resume', state === 'paused' && 8, () => (producer.state = 'running')),
    press('Kill', state !== 'dead' && (transaction === 'written' ? 3 : 1), () => (producer.state = 'dead')),
    press('Restart', state === 'dead' && canStart && 4, async () => {
      await card.expectState('running');
      ledger.startProducer(producer);
    }),
    onPanel('Skip to the timeout', state === 'dead' && expiresFirst && 4, async () => {
      await ui.button('Skip to the timeout').click();
      ledger.fence(transactionalId);
    }),
    onPanel('Second instance', canStart && transaction === 'written' && 3, async () =>
      ledger.startProducer({ ...producer, label: (await ui.startSecondInstance(card)).id }),
    ),
  ];
}

async function send(ui: LabPage, ledger: Ledger, producer: LedgerProducer): Promise<void> {
  const card = new ProcessCard(ui.page, producer.label);
  const key = `o-${++producer.sentCount}`;
  await card.region.getByLabel('Key', { exact: true }).fill(key);
  await card.press('Send');
  if (!producer.isStale) {
    // Send returns before the ACK arrives.
    await card.press('Flush');
    ledger.append(producer.topic, key, producer.transactionalId);
    if (producer.transactionalId !== null) producer.transaction = 'written';
    return;
  }
  // A TV1 zombie can be fenced at AddPartitionsToTxn, before it sends the batch. The client's own state shows which happened.
  await ui.button('Output and details').click();
  await expect(ui.inspector).toContainText(/ABORTABLE_ERROR|FATAL_ERROR/);
  producer.transaction = 'failed';
  if ((await ui.inspector.textContent())?.includes('FATAL_ERROR')) producer.state = 'fenced';
  else ledger.reject(producer.topic, key);
}

async function addTopic({ ui, ledger, random }: ModelContext): Promise<void> {
  const topic = `added${ledger.topics.length}`;
  const partitionCount = 1 + random.nextInt(3);
  await ui.button('Add topic').click();
  const form = ui.page.getByRole('dialog');
  await form.getByLabel('name').fill(topic);
  await form.getByLabel('partitions').fill(String(partitionCount));
  await form.getByRole('button', { name: /topic$/ }).click();
  await expect(form).toBeHidden();
  await expect(ui.lane(`${topic}-0`)).toBeAttached();
  ledger.addTopic(topic, partitionCount);
}

async function addProducer(context: ModelContext, transactionalId: string | null): Promise<void> {
  const topic = pickTopic(context);
  // One record per send and long timeouts keep the outcome independent of batching and of the machine's speed.
  const card = await context.ui.addProducer({
    topic,
    ...(transactionalId === null ? { guarantee: 'Idempotent' } : { transactionalId, timeoutMs: 900_000 }),
    recordCount: 1,
    requestTimeoutMs: 30_000,
  });
  context.ledger.startProducer({ label: card.id, topic, transactionalId });
}

async function switchProtocol({ ui, ledger }: ModelContext): Promise<void> {
  ledger.transactionVersion = ledger.transactionVersion === 1 ? 2 : 1;
  await ui.chooseTransactionVersion(ledger.transactionVersion);
}

async function visitArea({ ui, random }: ModelContext): Promise<void> {
  await ui.area(pick(random, AREAS)).click();
  await expect(ui.page.getByRole('heading', { level: 1 })).not.toHaveText('Sandbox');
  await ui.area('Lab').click();
}

async function runScenario({ ui, random }: ModelContext): Promise<void> {
  await ui.area('Scenarios').click();
  await ui.page.getByRole('option', { name: pick(random, CLAIMS) }).dblclick();
  await new LessonPage(ui.page).skipToResult();
  await ui.button('Details').click();
  const result = ui.page.getByRole('list', { name: 'Result' });
  await expect(result).toBeVisible();
  await expect(result).not.toContainText(/failed|inconclusive/);
  await ui.button('Back to all scenarios').click();
  await ui.area('Lab').click();
}

async function runExternalTransaction(
  context: ModelContext,
  ending: 'commit' | 'abort' | 'fence',
): Promise<void> {
  const { client, ledger, random } = context;
  const transactionalId = 'external';
  const topic = pickTopic(context);
  const key = `k-${random.nextInt(100)}`;
  const request = { topic, messages: [{ key, value: 'from kafkajs' }] };
  const transaction = await client.beginTransaction(transactionalId);
  await transaction.send(request);
  ledger.append(topic, key, transactionalId);
  ledger.endTransaction(transactionalId, ending === 'commit' ? 'commit' : 'abort');
  if (ending !== 'fence') return transaction[ending]();
  await client.beginTransaction(transactionalId);
  await expect(transaction.send(request)).rejects.toThrow(/old epoch/);
  ledger.reject(topic, key);
}
