import { awaitOutcome, runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import {
  consumeKeys,
  formatMarkers,
  listBatchRefs,
  listDataBatches,
  listMarkers,
} from '../../../steps/log-contents.ts';
import {
  checkResponse,
  createOrders,
  waitForCompletion,
  writeOrdersInTransaction,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/** The two transaction protocols to compare. A 3.x client always uses transaction version 1, so one broker can serve both. */
const PROTOCOLS = [
  {
    id: 'Tv1',
    profile: '3.x',
    expected: {
      epochs: '0 0',
      late: 'NONE',
      abort: 'INVALID_TXN_STATE',
      markers: 'COMMIT@1 COMMIT@3',
      consumed: 'o-1 o-2',
    },
  },
  {
    id: 'Tv2',
    profile: '4.x',
    expected: {
      epochs: '0 1',
      late: 'PRODUCER_FENCED',
      abort: 'NONE',
      markers: 'COMMIT@1 ABORT@3',
      consumed: 'o-1',
    },
  },
] as const;

/**
 * Claim C40: if consecutive transactions share an epoch, a delayed EndTxn of the first ends the second. KIP-890 gives each transaction
 * its own epoch.
 * @see KAFKA-17754
 */
export const delayedEndTxn: Scenario = {
  id: 'delayed-end-txn',
  chapter: 'transactions',
  claims: ['C40'],
  variants: [KAFKA_4_TV2],
  resultSources: ['measured', 'emulated-client'],
  steps: ['first', 'second', 'arrive', 'abort'],
  text,
  run,
};

type ProtocolCase = Awaited<ReturnType<typeof delayFirstEndTxn>>;

async function run(context: ScenarioContext): Promise<void> {
  const protocolCases = await context.step('first', () =>
    Promise.all(PROTOCOLS.map((protocol) => delayFirstEndTxn(context, protocol))),
  );
  const step = (
    id: string,
    action: (context: ScenarioContext, protocolCase: ProtocolCase) => Promise<void>,
  ) =>
    context.step(id, async () => {
      for (const protocolCase of protocolCases) await action(context, protocolCase);
    });
  await step('second', openSecondTransaction);
  await step('arrive', releaseDelayedEndTxn);
  await step('abort', endSecondTransaction);
}

/** Starts a producer and holds its first EndTxn, so that a retry ends the transaction. */
async function delayFirstEndTxn(context: ScenarioContext, protocol: (typeof PROTOCOLS)[number]) {
  const name = protocol.id.toLowerCase();
  const topic = await context.createTopic(name);
  const process = await context.startReadyProducer({
    name: 'producer',
    topic,
    profile: protocol.profile,
    transactionalId: context.addPrefix(name),
    config: { 'request.timeout.ms': '2000' },
  });
  const fault = context.addFault({
    match: { api: 'EndTxn', clientId: process.clientId },
    action: { kind: 'hold' },
  });
  await writeOrdersInTransaction(context, process, ['o-1'], 'commit');
  const { exchange } = await context.waitForHeld(fault);
  return { ...protocol, topic, process, heldFrame: exchange.frame };
}

async function openSecondTransaction(
  context: ScenarioContext,
  { id, process, topic, expected }: ProtocolCase,
): Promise<void> {
  await runTransaction(process, createOrders(0, 'o-2'), 'open');
  const epochs = listDataBatches(context, topic, 0).map((batch) => batch.producerEpoch);
  context.check(`epochs${id}`, {
    expected: expected.epochs,
    observed: epochs,
    ...(id === 'Tv2' && { supportsClaim: new Set(epochs).size === 1 }),
    process,
  });
}

async function releaseDelayedEndTxn(
  context: ScenarioContext,
  { id, process, heldFrame, expected }: ProtocolCase,
): Promise<void> {
  const mark = context.mark();
  context.faults.release(heldFrame, 'released');
  const late = await context.eventually(
    () => context.frames(mark).find(({ frame }) => frame === heldFrame),
    'The broker did not handle the delayed EndTxn request.',
  );
  checkResponse(context, `late${id}`, late, expected.late);
  if (late.errorCode === 0) await waitForCompletion(context, process, 'CompleteCommit');
}

/** Ends the second transaction in the opposite way to the first. */
async function endSecondTransaction(
  context: ScenarioContext,
  { id, process, topic, expected }: ProtocolCase,
): Promise<void> {
  const error = await awaitOutcome(process.command({ kind: 'abort' }));
  context.check(`abort${id}`, { expected: expected.abort, observed: error, process });
  if (error === 'NONE') await waitForCompletion(context, process, 'CompleteAbort');
  context.check(`markers${id}`, {
    expected: expected.markers,
    observed: formatMarkers(listMarkers(context, topic, 0)),
    refs: listBatchRefs(context, topic),
  });
  context.check(`consumed${id}`, {
    expected: expected.consumed,
    observed: await consumeKeys(context, topic, 'read_committed'),
  });
}
