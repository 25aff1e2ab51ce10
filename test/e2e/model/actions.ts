/** Lists and chooses the actions of the model-based test. */
import { expect } from '@playwright/test';
import type { SeededRandom } from '#core/base/seeded-random.ts';
import { LessonPage } from '../pages/lesson-page.ts';
import { listBrokerActions } from './broker-actions.ts';
import { expectAgreement } from './compare.ts';
import type { ModelAction, ModelContext } from './context.ts';
import type { LedgerGroup, LedgerProducer } from './ledger.ts';
import { canStartProducer, listProcessActions, startBroker } from './process-actions.ts';

/** Longer than a test, so that no client timeout expires on a slow machine. */
const CLIENT_TIMEOUT_MS = 900_000;
const AREAS = ['Logs', 'Transactions', 'Groups', 'Requests', 'Course', 'Doctor', 'Settings'];
const GUARANTEES = ['Transactional', 'Idempotent', 'At least once', 'At most once'] as const;
const LESSONS = ['keyless-records', 'duplicates', 'transaction-protocol', 'zombie-producer'] as const;

/** Returns the actions that are possible in the ledger's current state. */
export function listActions(context: ModelContext): ModelAction[] {
  const { ui, ledger } = context;
  return [
    { name: 'change the area', weight: 2, run: () => visitArea(context) },
    { name: 'reload', weight: 1, run: async () => void (await ui.page.reload()) },
    ...(ledger.brokerState === 'running'
      ? listOnlineActions(context)
      : [{ name: 'Start broker', weight: 12, run: () => startBroker(context) }]),
    ...ledger.processes.flatMap((process) => listProcessActions(context, process)),
  ].filter(({ weight }) => weight);
}

/** Returns the actions that need a running broker. */
function listOnlineActions(context: ModelContext): ModelAction[] {
  const { ledger } = context;
  const canStart = canStartProducer(ledger);
  const isHeld = ledger.held !== undefined;
  const isHealthy = ledger.killedBroker === undefined;
  // Without idempotence, the result of a write after a failover depends on when the client detects it.
  const guarantees = GUARANTEES.slice(0, ledger.brokerCount === 1 ? undefined : 2);
  const transactional = ledger.producers.filter(
    ({ state, transactionalId }) => state !== 'dead' && transactionalId,
  );
  return [
    { name: 'add a topic', weight: 1, run: () => addTopic(context) },
    ...listBrokerActions(context),
    ...guarantees.map((guarantee) => ({
      name: `add a producer: ${guarantee}`,
      weight: canStart && (guarantee === 'Transactional' ? Math.ceil(12 / 3 ** transactional.length) : 1),
      run: () => addProducer(context, guarantee),
    })),
    ...(['read_committed', 'read_uncommitted'] as const).map((isolation) => ({
      name: `add a consumer: ${isolation}`,
      weight: ledger.groups.every((group) => group.isolation !== isolation) && 3,
      run: () => addConsumer(context, isolation),
    })),
    // The ledger does not model a request that spans a switch.
    { name: 'switch the protocol', weight: !isHeld && 2, run: () => switchProtocol(context) },
    { name: 'run a lesson', weight: !isHeld && 1, run: () => runLesson(context) },
    ...(['commit', 'abort', 'fence'] as const).map((ending) => ({
      name: `kafkajs: ${ending}`,
      weight: 1,
      run: () => runExternalTransaction(context, ending),
    })),
    ...['Stop broker', 'Crash broker'].map((name) => ({
      name,
      weight: isHealthy && 1,
      run: () => stopBroker(context, name),
    })),
    ...['Deliver', 'Lose'].map((name) => ({
      name,
      weight: isHeld && 6,
      run: () =>
        context.ui
          .button(name)
          .click()
          .then(() => completeHeld(context)),
    })),
  ];
}

/** Chooses a possible action at random, in proportion to its weight. */
export function chooseAction(context: ModelContext): ModelAction {
  return pick(
    context.random,
    listActions(context).flatMap((action) => Array<ModelAction>(Number(action.weight)).fill(action)),
  );
}

function pick<T>(random: SeededRandom, items: readonly T[]): T {
  return items[random.nextInt(items.length)] as T;
}

/** Chooses among a few topics, so that transactions interleave in the same partitions. */
function pickTopic({ ledger: { topics }, random }: ModelContext): string {
  return pick(
    random,
    [0, 0, 1, -1].flatMap((index) => topics.at(index) ?? []),
  );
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

async function addProducer(context: ModelContext, guarantee: LedgerProducer['guarantee']): Promise<void> {
  const topic = pickTopic(context);
  const transactionalId = guarantee === 'Transactional' ? `payments-${context.random.nextInt(3)}` : null;
  const card = await context.ui.addProducer({
    topic,
    guarantee,
    ...(transactionalId !== null && { transactionalId, timeoutMs: CLIENT_TIMEOUT_MS }),
    // A lost message is still retried, because the broker closes its connection.
    requestTimeoutMs: CLIENT_TIMEOUT_MS,
    properties: `max.block.ms=${CLIENT_TIMEOUT_MS}`,
  });
  context.ledger.startProducer({ label: card.id, topic, transactionalId, guarantee });
}

async function addConsumer(context: ModelContext, isolation: LedgerGroup['isolation']): Promise<void> {
  const { ui, ledger, random } = context;
  const topic = ledger.producers.length > 0 ? pick(random, ledger.producers).topic : pickTopic(context);
  const label = ledger.nextLabel;
  const form = await ui.openClientDialog('consumer');
  await form.getByLabel('Input topic').fill(topic);
  await form.getByLabel('group.id').fill(`group-${label}`);
  await form.getByLabel('isolation.level').click();
  await ui.page.getByRole('option', { name: isolation }).click();
  await ui.button('Start').click();
  await expect(form).toBeHidden();
  ledger.consumers.push({
    label,
    state: 'running',
    group: { id: `group-${label}`, topic, isolation, offsets: [] },
  });
}

async function stopBroker(context: ModelContext, button: string): Promise<void> {
  const { ui, client, ledger } = context;
  await client.disconnect();
  await ui.button(ledger.brokerCount === 1 ? button : button.replace('broker', 'all brokers')).click();
  ledger.brokerState = button === 'Stop broker' ? 'stopped' : 'crashed';
  // A session may have expired just before the outage.
  for (const { state, group } of ledger.consumers) if (state !== 'running') group.description = undefined;
  if (ledger.held === undefined) return;
  // The outage drops the held request.
  await startBroker(context);
  await completeHeld(context);
}

/** Waits for the end of a transaction whose EndTxn was released, or was dropped and is retried. */
async function completeHeld({ ui, ledger }: ModelContext): Promise<void> {
  if (ledger.held === undefined) return;
  const { producer, result } = ledger.held;
  await ui.selectClient(producer.label);
  await expect(ui.button('Begin')).toBeEnabled();
  ledger.complete(producer, result);
  ledger.held = undefined;
}

/** Selects the other transaction version. */
export async function switchProtocol({ ui, ledger }: ModelContext): Promise<void> {
  ledger.transactionVersion = ledger.transactionVersion === 1 ? 2 : 1;
  await ui.chooseTransactionVersion(ledger.transactionVersion);
}

async function visitArea({ ui, random }: ModelContext): Promise<void> {
  await ui.goTo(pick(random, AREAS));
  await expect(ui.page.getByRole('heading', { level: 1 })).not.toHaveText('Sandbox');
  await ui.goTo('Sandbox');
}

async function runLesson({ ui, random }: ModelContext): Promise<void> {
  const lesson = new LessonPage(ui.page);
  await lesson.start(pick(random, LESSONS));
  await lesson.skipToExperiment();
  await ui.goTo('Sandbox');
}

async function runExternalTransaction(
  context: ModelContext,
  ending: 'commit' | 'abort' | 'fence',
): Promise<void> {
  const { client, ledger } = context;
  const transactionalId = 'external';
  const topic = pickTopic(context);
  const key = ledger.nextKey();
  const request = { topic, messages: [{ key, value: 'from kafkajs' }] };
  const transaction = await client.beginTransaction(transactionalId);
  ledger.externalCount++;
  await transaction.send(request);
  ledger.append(topic, key, transactionalId);
  ledger.endTransaction(transactionalId, ending === 'commit' ? 'commit' : 'abort');
  if (ending !== 'fence') return transaction[ending]();
  await client.beginTransaction(transactionalId);
  ledger.externalCount++;
  // The page settles first, so that only the rejection itself can cause the next update.
  await expectAgreement(context);
  await expect(transaction.send(request)).rejects.toThrow(/old epoch/);
  ledger.reject(topic, key);
}
