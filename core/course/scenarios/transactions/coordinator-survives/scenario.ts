import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { type BrokerControl, requireCapability } from '#core/lab/cluster/cluster.ts';
import { awaitOutcome, runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { IncrementalAlterConfigs } from '#core/protocol/messages/44-incremental-alter-configs.ts';
import { TOPIC_RESOURCE_TYPE } from '#core/protocol/request-resources.ts';
import { consumeKeys } from '../../../steps/log-contents.ts';
import { createOrders } from '../../../steps/transaction-helpers.ts';
import { DataDirectoryReader } from '../data-directory-reader.ts';
import { text } from './text.ts';

/** The transactional IDs that are in PrepareCommit and Ongoing when the broker is killed. */
const PREPARED_ID = 'shop-a';
const OPEN_ID = 'shop-b';
const COMMIT_STATES = 'Empty Ongoing PrepareCommit CompleteCommit';
/** A max.message.bytes value smaller than any batch, so that the partition rejects markers. */
const TOO_SMALL_FOR_MARKERS = '1';
const OPERATIONS = { set: 0, delete: 1 } as const;

/** Claim C43: a coordinator that is killed mid-transaction recovers its state from __transaction_state. */
export const coordinatorSurvives: Scenario = {
  id: 'coordinator-survives',
  chapter: 'transactions',
  claims: ['C43'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['life', 'open', 'halfWay', 'kill', 'restart', 'resume', 'read'],
  text,
  run,
};

/** The scenario's broker, its topic and its two producers. */
interface Setup {
  readonly disk: DataDirectoryReader;
  readonly broker: BrokerControl;
  readonly topic: string;
  readonly prepared: LabProcess;
  readonly open: LabProcess;
}

async function run(context: ScenarioContext): Promise<void> {
  const setup = await context.step('life', () => commitNormally(context));
  await context.step('open', () => runTransaction(setup.open, createOrders(0, 'o-2'), 'open'));
  await context.step('halfWay', () => blockMarker(context, setup));
  await context.step('kill', () => kill(context, setup));
  await context.step('restart', () => restart(context, setup));
  await context.step('resume', () => commitOpenTransaction(context, setup));
  await context.step('read', () => commitNextAndConsume(context, setup));
}

/** Starts the producers and commits one transaction without faults. */
async function commitNormally(context: ScenarioContext): Promise<Setup> {
  const { platform, cluster } = context.lab;
  const disk = new DataDirectoryReader(platform.disk, cluster.logs.path);
  const topic = await context.createTopic('orders');
  const [prepared, open] = await Promise.all([
    context.startReadyProducer({ name: 'producer', topic, transactionalId: PREPARED_ID }),
    context.startReadyProducer({ name: 'producer', topic, transactionalId: OPEN_ID }),
  ]);
  await runTransaction(prepared, createOrders(0, 'o-1'), 'commit');
  await waitForStates(context, disk, PREPARED_ID, COMMIT_STATES);
  context.check('life', {
    expected: COMMIT_STATES,
    observed: await disk.readStates(PREPARED_ID),
    process: prepared,
  });
  return { disk, broker: requireCapability(cluster, 'control'), topic, prepared, open };
}

/**
 * Leaves a transaction in PrepareCommit without its marker. As in Kafka, a marker that is
 * rejected as too large is not retried until the coordinator restarts.
 */
async function blockMarker(context: ScenarioContext, { disk, topic, prepared }: Setup): Promise<void> {
  await runTransaction(prepared, createOrders(0, 'o-3'), 'open');
  await setMaxMessageBytes(context, topic, 'set');
  const endResult = await awaitOutcome(prepared.command({ kind: 'commit' }));
  await setMaxMessageBytes(context, topic, 'delete');
  context.check('answered', { expected: 'NONE', observed: endResult, process: prepared });
  context.check('noMarker', { expected: 'o-1 COMMIT o-2 o-3', observed: await disk.readContents(topic) });
}

async function kill(context: ScenarioContext, { disk, broker }: Setup): Promise<void> {
  await broker.stop('crash');
  context.check('decidedOnDisk', {
    expected: `${COMMIT_STATES} Ongoing PrepareCommit`,
    observed: await disk.readStates(PREPARED_ID),
  });
  context.check('openOnDisk', { expected: 'Empty Ongoing', observed: await disk.readStates(OPEN_ID) });
}

/** Restarts the broker, whose coordinator completes the prepared commit on its own. */
async function restart(context: ScenarioContext, { broker, disk, topic }: Setup): Promise<void> {
  await broker.start();
  const expectedStates = `${COMMIT_STATES} Ongoing PrepareCommit CompleteCommit`;
  await waitForStates(context, disk, PREPARED_ID, expectedStates);
  context.check('decidedAfter', { expected: expectedStates, observed: await disk.readStates(PREPARED_ID) });
  context.check('markerAfter', {
    expected: 'o-1 COMMIT o-2 o-3 COMMIT',
    observed: await disk.readContents(topic),
  });
}

async function commitOpenTransaction(context: ScenarioContext, { disk, open }: Setup): Promise<void> {
  const commitResult = await awaitOutcome(open.command({ kind: 'commit' }));
  await waitForStates(context, disk, OPEN_ID, COMMIT_STATES);
  context.check('openAnswered', { expected: 'NONE', observed: commitResult, process: open });
  context.check('openAfter', { expected: COMMIT_STATES, observed: await disk.readStates(OPEN_ID) });
}

async function commitNextAndConsume(
  context: ScenarioContext,
  { topic, prepared, disk }: Setup,
): Promise<void> {
  const next = await awaitOutcome(runTransaction(prepared, createOrders(0, 'o-4'), 'commit'));
  context.check('next', { expected: 'NONE', observed: next, process: prepared });
  // commitTransaction returns before the marker is written.
  await context.eventually(
    async () => (await disk.readStates(PREPARED_ID)).endsWith('CompleteCommit'),
    'The last commit did not complete.',
  );
  const keys = await consumeKeys(context, topic, 'read_committed');
  context.check('committed', { expected: 'o-1 o-2 o-3 o-4', observed: keys });
}

/** Waits until the state log on disk contains exactly this sequence of states for an ID. */
async function waitForStates(
  context: ScenarioContext,
  disk: DataDirectoryReader,
  transactionalId: string,
  states: string,
): Promise<void> {
  await context.eventually(
    async () => (await disk.readStates(transactionalId)) === states,
    `${transactionalId} did not reach the states ${states}.`,
  );
}

async function setMaxMessageBytes(
  context: ScenarioContext,
  topic: string,
  operation: keyof typeof OPERATIONS,
): Promise<void> {
  const value = operation === 'set' ? TOO_SMALL_FOR_MARKERS : null;
  const configs = [{ name: 'max.message.bytes', configOperation: OPERATIONS[operation], value }];
  const resources = [{ resourceType: TOPIC_RESOURCE_TYPE, resourceName: topic, configs }];
  await context.sendRequest(IncrementalAlterConfigs, 1, { resources, validateOnly: false });
}
