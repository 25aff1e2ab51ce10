import { sleep } from '#core/base/clock.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario, usesKip890 } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import {
  createOrders,
  formatStates,
  getTransactionalId,
  listStateRecords,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

const REQUEST_ARRIVAL_WAIT_MS = 50;

/** Claim C32: beginTransaction() is local to the producer. The coordinator is not involved until the first record. */
export const beginIsLocal: Scenario = {
  id: 'begin-is-local',
  chapter: 'transactions',
  claims: ['C32'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['init', 'begin', 'send'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const process = await context.step('init', () =>
    context.startReadyProducer({
      name: 'producer',
      topic,
      transactionalId: context.addPrefix('begin'),
    }),
  );
  await context.step('begin', () => begin(context, process));
  await context.step('send', () => sendFirst(context, process));
  await process.command({ kind: 'commit' });
}

async function begin(context: ScenarioContext, process: LabProcess): Promise<void> {
  const mark = context.mark();
  await process.command({ kind: 'begin' });
  // Allow time for any request to arrive.
  await sleep(context.lab.clock, REQUEST_ARRIVAL_WAIT_MS);
  // The client connects and refreshes metadata in the background, whether or not a transaction begins.
  const frames = context
    .frames(mark, { clientId: process.clientId })
    .filter(({ api }) => api !== 'Metadata' && api !== 'ApiVersions');
  context.check('frames', { expected: 0, observed: frames.length, process });
  context.check('coordinator', { expected: 'Empty', observed: formatCoordinatorStates(context, process) });
}

/** Checks that the first record, in contrast, moves the coordinator's state to Ongoing. */
async function sendFirst(context: ScenarioContext, process: LabProcess): Promise<void> {
  const mark = context.mark();

  await send(process, createOrders(0, 'o-1'));
  const frames = context
    .frames(mark, { clientId: process.clientId })
    .filter(({ api }) => api === 'AddPartitionsToTxn' || api === 'Produce');
  const requests = frames.slice(0, 1);
  context.check('first', {
    expected: usesKip890(context.variant) ? 'Produce' : 'AddPartitionsToTxn Produce',
    observed: frames.map(({ api }) => api),
    requests,
  });
  context.check('ongoing', {
    expected: 'Empty Ongoing',
    observed: formatCoordinatorStates(context, process),
    requests,
  });
}

/** Formats the states stored in __transaction_state for the process's transactional ID. */
function formatCoordinatorStates(context: ScenarioContext, process: LabProcess): string {
  return formatStates(listStateRecords(context, getTransactionalId(process)));
}
