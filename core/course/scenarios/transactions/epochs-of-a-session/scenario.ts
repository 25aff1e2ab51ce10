import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import {
  KAFKA_3_CLIENT,
  KAFKA_4_TV1,
  KAFKA_4_TV2,
  type Scenario,
  usesKip890,
} from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { listDataBatches, toBatchRefs } from '../../../steps/log-contents.ts';
import {
  formatProducer,
  getTransactionalId,
  listStateRecords,
  writeOrdersInTransaction,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/**
 * Claim C40: how the producer ID and epoch change within and across sessions. With KIP-890, each transaction has its
 * own epoch.
 */
export const epochsOfASession: Scenario = {
  id: 'epochs-of-a-session',
  chapter: 'transactions',
  claims: ['C40'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1, KAFKA_3_CLIENT],
  steps: ['init', 'first', 'session', 'again'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const keys = Array.from({ length: 3 }, (_, i) => `o-${i + 1}`);
  const topic = await context.createTopic('orders');
  const transactionalId = context.addPrefix('shop');
  const process = await context.step('init', () =>
    context.startReadyProducer({ name: 'producer', topic, transactionalId }),
  );
  const initialState = process.reportedState;
  await context.step('first', () => writeOrdersInTransaction(context, process, keys.slice(0, 1)));
  await context.step('session', async () => {
    for (const key of keys.slice(1)) await writeOrdersInTransaction(context, process, [key]);
    checkSession(context, topic, keys, initialState);
  });
  await context.step('again', () => reinitialize(context, process, initialState?.producerId));
}

function checkSession(
  context: ScenarioContext,
  topic: string,
  keys: readonly string[],
  initialState: LabProcess['reportedState'],
): void {
  const { producerId = -1, producerEpoch = -1 } = initialState ?? {};
  const batches = listDataBatches(context, topic, 0);
  const refs = toBatchRefs(topic, batches);
  const bumpsEpoch = usesKip890(context.variant);
  context.check('producerIds', {
    expected: keys.map(() => producerId),
    observed: batches.map((batch) => batch.producerId),
    refs,
  });
  const epochs = batches.map((batch) => batch.producerEpoch);
  context.check('epochs', {
    expected: keys.map((_, n) => producerEpoch + (bumpsEpoch ? n : 0)),
    observed: epochs,
    supportsClaim: new Set(epochs).size === 1,
    refs,
  });
  // Sequence numbers restart at 0 with each epoch.
  context.check('sequences', {
    expected: keys.map((_, n) => (bumpsEpoch ? 0 : n)),
    observed: batches.map((batch) => batch.baseSequence),
    refs,
  });
}

/**
 * Initialises the same transactional ID again, and checks that the producer ID is kept and the epoch increases by one.
 */
async function reinitialize(
  context: ScenarioContext,
  process: LabProcess,
  producerId: number | undefined,
): Promise<void> {
  await process.command({ kind: 'close' });
  const storedState = listStateRecords(context, getTransactionalId(process)).at(-1)?.value;
  await context.restartProducer(process);
  context.check('afterRestart', {
    expected: `PID=${producerId}, epoch=${(storedState?.producerEpoch ?? -2) + 1}`,
    observed: formatProducer(process.reportedState),
    process,
  });
}
