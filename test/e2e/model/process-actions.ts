/** The actions on the card of a producer or consumer. */
import { expect } from '@playwright/test';
import { ProcessCard } from '../pages/lab-page.ts';
import type { ModelAction, ModelContext } from './context.ts';
import type { Ledger, LedgerConsumer, LedgerProducer } from './ledger.ts';

const LIVE_PRODUCERS_MAX = 4;
const CONSUMERS_MAX = 3;

/** Returns whether another producer may be started. It could fence the sender of a held request. */
export function canStartProducer({ producers, held }: Ledger): boolean {
  return held === undefined && producers.filter(({ state }) => state !== 'dead').length < LIVE_PRODUCERS_MAX;
}

/** Returns the actions on one process. */
export function listProcessActions(
  context: ModelContext,
  process: LedgerProducer | LedgerConsumer,
): ModelAction[] {
  const { ui, ledger } = context;
  if (ledger.held?.producer === process) return [];
  const { label, state } = process;
  const card = new ProcessCard(ui.page, label);
  const isProducer = 'guarantee' in process;
  const canRestart = ledger.brokerState === 'running' && (!isProducer || canStartProducer(ledger));
  const killWeight = isProducer && process.transaction === 'written' ? 3 : 1;
  const actions = [
    press(card, 'Pause', state === 'running' && 2, () => (process.state = 'paused')),
    press(card, 'Resume', state === 'paused' && 8, () => (process.state = 'running')),
    press(card, 'Kill', state !== 'dead' && killWeight, () => (process.state = 'dead')),
    press(card, 'Restart', state === 'dead' && canRestart && 5, async () => {
      await card.expectState('running');
      if (isProducer) ledger.startProducer(process);
      else process.state = 'running';
    }),
    ...(isProducer ? listSendActions(context, card, process) : [createJoinAction(context, process)]),
    ...(isProducer ? listTransactionActions(context, card, process) : []),
  ];
  return actions.map(({ name, weight, run }) => ({
    name: `${label}: ${name}`,
    weight,
    run: () => ui.selectClient(label).then(run),
  }));
}

/** Starts the stopped or crashed broker. */
export async function startBroker({ ui, ledger }: ModelContext): Promise<void> {
  await ui.button(ledger.brokerCount === 1 ? 'Start broker' : 'Start all brokers').click();
  await expect(ui.button(ledger.brokerCount === 1 ? 'Stop broker' : 'Stop all brokers')).toBeEnabled();
  if (ledger.brokerCount > 1) await expect(ui.button('3 of 3 brokers running')).toBeVisible();
  ledger.brokerState = 'running';
}

function press(card: ProcessCard, name: string, weight: number | false, update: () => unknown): ModelAction {
  return { name, weight, run: async () => void (await card.press(name).then(update)) };
}

/** Returns the action that adds a consumer with one click, which joins the selected consumer's group. */
function createJoinAction({ ui, ledger }: ModelContext, { group }: LedgerConsumer): ModelAction {
  return {
    name: 'Add consumer',
    weight: ledger.brokerState === 'running' && ledger.consumers.length < CONSUMERS_MAX && 3,
    run: async () => {
      // A new consumer reads the topic that was opened last.
      await ui.page.getByRole('button', { name: new RegExp(`^${group.topic}:`) }).dblclick();
      await ui.button('Add consumer').click();
      ledger.consumers.push({ label: ledger.nextLabel, group, state: 'running' });
    },
  };
}

function listSendActions(context: ModelContext, card: ProcessCard, producer: LedgerProducer): ModelAction[] {
  const { state, guarantee, transaction, isStale, fault } = producer;
  const expectsAcks = guarantee !== 'At most once';
  const canSend =
    state === 'running' &&
    transaction !== 'failed' &&
    // A zombie may be fenced before it sends the request that uses up its fault.
    !(isStale && fault) &&
    // With acks=0, a record is lost or not depending on when the client detects the outage.
    (expectsAcks || context.ledger.brokerState === 'running');
  const faults = ['Lose next request', ...(expectsAcks ? (['Lose next ACK'] as const) : [])] as const;
  return [
    {
      name: 'Send',
      weight: canSend && (guarantee === 'Transactional' || fault ? 14 : 4),
      run: () => send(context, card, producer),
    },
    ...faults.map((name) =>
      fault === name
        ? press(card, name, 1, () => (producer.fault = undefined))
        : press(card, name, canSend && !isStale && !fault && 3, () => (producer.fault = name)),
    ),
  ];
}

/** Sends one record, which begins a transaction if necessary. If the broker is down, the record waits in the buffer and the broker is then started. */
async function send(context: ModelContext, card: ProcessCard, producer: LedgerProducer): Promise<void> {
  const { ui, ledger } = context;
  const key = ledger.nextKey();
  await card.editRecord('Key', key);
  await card.press('Send');
  if (ledger.brokerState !== 'running') await startBroker(context);
  if (!producer.isStale) {
    // Send returns before the ACK arrives.
    await card.press('Flush');
    ledger.send(producer, key);
    ledger.sentKey = key;
    return;
  }
  // A TV1 zombie can be fenced at AddPartitionsToTxn, before it sends the batch. The client's own state shows which happened.
  await ui.button('Output and details').click();
  await expect(ui.inspector).toContainText(/ABORTABLE_ERROR|FATAL_ERROR/);
  producer.transaction = 'failed';
  if ((await ui.inspector.textContent())?.includes('FATAL_ERROR')) ledger.failFatally(producer);
  else ledger.reject(producer.topic, key, producer);
}

function listTransactionActions(
  { ui, lab, ledger }: ModelContext,
  card: ProcessCard,
  producer: LedgerProducer,
): ModelAction[] {
  const { state, transaction, transactionalId, isStale } = producer;
  if (transactionalId === null || ledger.brokerState !== 'running') return [];
  const isRunning = state === 'running';
  const isWritten = transaction === 'written';
  const epochLag = (ledger.coordinators.get(transactionalId)?.epoch ?? 0) - (producer.identity?.epoch ?? 0);
  // Two outcomes of a zombie's EndTxn depend on its own protocol version, which the ledger does not track: an empty
  // transaction may end without a request, and under TV2 a request with the previous epoch can count as a retry (KIP-890).
  const endWeight = transaction === 'empty' ? !isStale && 1 : epochLag !== 1 && 4;
  const listEndings = (button: string, result: 'commit' | 'abort', canEnd: boolean): ModelAction[] => [
    press(card, button, isRunning && canEnd && endWeight, () => ledger.complete(producer, result)),
    {
      name: `${button}, held`,
      weight: isRunning && isWritten && !isStale && !ledger.held && 3,
      run: async () => {
        await lab.call('faults.add', { match: { api: 'EndTxn', transactionalId }, action: { kind: 'hold' } });
        await card.button(button).click();
        ledger.held = { producer, result };
        producer.request = new RegExp(`^\\(EndTxn, e${producer.identity?.epoch}: held\\)$`);
      },
    },
  ];
  return [
    press(card, 'Begin', isRunning && transaction === 'none' && 3, () => (producer.transaction = 'empty')),
    ...listEndings('Commit', 'commit', isWritten || transaction === 'empty'),
    ...listEndings('Abort', 'abort', transaction !== 'none'),
    {
      name: 'Skip to the timeout',
      weight: state === 'dead' && !isStale && ledger.openIds.has(transactionalId) && 4,
      run: async () => {
        await ui.page
          .getByRole('region', { name: `Transaction coordinator, ${transactionalId}` })
          .getByRole('button', { name: 'Skip to the timeout' })
          .click();
        ledger.fence(transactionalId);
      },
    },
    {
      name: 'Second instance',
      weight:
        canStartProducer(ledger) &&
        isWritten &&
        (state !== 'dead' ||
          ledger.producers.findLast((each) => each.transactionalId === transactionalId) === producer) &&
        3,
      run: async () => ledger.startProducer({ ...producer, label: (await ui.startSecondInstance(card)).id }),
    },
  ];
}
