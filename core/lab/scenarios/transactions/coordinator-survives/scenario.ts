import { IncrementalAlterConfigs } from '#core/protocol/messages/44-incremental-alter-configs.ts';
import { TOPIC_RESOURCE_TYPE } from '#core/protocol/request-resources.ts';
import type { LaunchedBroker } from '../../../brokers/broker-launcher.ts';
import type { LabProcess } from '../../../producers/lab-process.ts';
import { awaitOutcome, runTransaction } from '../../../runs/producer-actions.ts';
import { consumeKeys } from '../../log-contents.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { DataDirectoryReader } from '../data-directory-reader.ts';
import { RecordedBroker } from '../recorded-broker.ts';
import { createOrders } from '../transaction-helpers.ts';
import { text } from './text.ts';

const TOPIC = 'c43-orders';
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
  lesson: {
    diagram: 'sequence',
    settings: {},
    parameters: { marker: { value: 'COMMIT', options: ['COMMIT', 'ABORT'] } },
  },
  question: ['committed', 'aborted', 'lost'],
  text,
  run,
};

/** The scenario's dedicated broker and its two producers. */
interface Setup {
  readonly disk: DataDirectoryReader;
  readonly broker: RecordedBroker;
  readonly prepared: LabProcess;
  readonly open: LabProcess;
}

async function run(context: ScenarioContext): Promise<void> {
  const broker = new RecordedBroker(context);
  const step = <T>(id: string, action: () => Promise<T>): Promise<T> =>
    context.step(id, async () => {
      const value = await action();
      await broker.flushEvents();
      return value;
    });
  const setup = await step('life', () => commitNormally(context, broker));
  await step('open', () => runTransaction(setup.open, createOrders(0, 'o-2'), 'open'));
  await step('halfWay', () => blockMarker(context, setup));
  await context.step('kill', () => kill(context, setup));
  context.askQuestion();
  await step('restart', () => restart(context, setup));
  context.endIfEdited();
  await step('resume', () => commitOpenTransaction(context, setup));
  await step('read', () => commitNextAndConsume(context, setup));
  context.setResultStep('restart');
}

/** Starts the broker and producers and commits one transaction without faults. */
async function commitNormally(context: ScenarioContext, broker: RecordedBroker): Promise<Setup> {
  const disk = new DataDirectoryReader(context.lab.platform.disk, broker.directory);
  await broker.start();
  const { bootstrap } = broker;
  await context.createAdmin(bootstrap).createTopics([{ name: TOPIC, partitions: 1, replicationFactor: 1 }]);
  const [prepared, open] = await Promise.all([
    context.startReadyProducer({ name: 'producer', topic: TOPIC, transactionalId: PREPARED_ID }, bootstrap),
    context.startReadyProducer({ name: 'producer', topic: TOPIC, transactionalId: OPEN_ID }, bootstrap),
  ]);
  context.addPanel('broker', { clients: [prepared, open], topics: [TOPIC] });
  await runTransaction(prepared, createOrders(0, 'o-1'), 'commit');
  await waitForStates(context, disk, PREPARED_ID, COMMIT_STATES);
  context.textParams['osPid'] = broker.process.osPid;
  context.check('life', {
    expected: COMMIT_STATES,
    observed: await disk.readStates(PREPARED_ID),
    process: prepared,
  });
  return { disk, broker, prepared, open };
}

/**
 * Leaves a transaction in PrepareCommit without its marker. As in Kafka, a marker that is
 * rejected as too large is not retried until the coordinator restarts.
 */
async function blockMarker(context: ScenarioContext, { disk, broker, prepared }: Setup): Promise<void> {
  await runTransaction(prepared, createOrders(0, 'o-3'), 'open');
  await setMaxMessageBytes(context, broker.process, 'set');
  const kind = context.getParameter('marker') === 'COMMIT' ? 'commit' : 'abort';
  const endResult = await awaitOutcome(prepared.command({ kind }));
  await setMaxMessageBytes(context, broker.process, 'delete');
  context.check('answered', { expected: 'NONE', observed: endResult, process: prepared });
  context.check('noMarker', { expected: 'o-1 COMMIT o-2 o-3', observed: await disk.readContents(TOPIC) });
}

async function kill(context: ScenarioContext, { disk, broker }: Setup): Promise<void> {
  await broker.kill();
  context.check('decidedOnDisk', {
    expected: `${COMMIT_STATES} Ongoing PrepareCommit`,
    observed: await disk.readStates(PREPARED_ID),
  });
  context.check('openOnDisk', { expected: 'Empty Ongoing', observed: await disk.readStates(OPEN_ID) });
}

/** Restarts the broker, whose coordinator completes the prepared commit on its own. */
async function restart(context: ScenarioContext, { broker, disk }: Setup): Promise<void> {
  await broker.start();
  const end = context.getParameter('marker') === 'COMMIT' ? 'Commit' : 'Abort';
  const expectedStates = `${COMMIT_STATES} Ongoing Prepare${end} Complete${end}`;
  await waitForStates(context, disk, PREPARED_ID, expectedStates);
  context.setCorrectAnswer('committed');
  context.textParams['log'] = await disk.readContents(TOPIC);
  context.check('decidedAfter', { expected: expectedStates, observed: await disk.readStates(PREPARED_ID) });
  context.check('markerAfter', {
    expected: 'o-1 COMMIT o-2 o-3 COMMIT',
    observed: await disk.readContents(TOPIC),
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
  { broker, prepared, disk }: Setup,
): Promise<void> {
  const next = await awaitOutcome(runTransaction(prepared, createOrders(0, 'o-4'), 'commit'));
  context.check('next', { expected: 'NONE', observed: next, process: prepared });
  // commitTransaction returns before the marker is written.
  await context.eventually(
    async () => (await disk.readStates(PREPARED_ID)).endsWith('CompleteCommit'),
    'The last commit did not complete.',
  );
  const keys = await consumeKeys(context, TOPIC, 'read_committed', broker.bootstrap);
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
  { port }: LaunchedBroker,
  operation: keyof typeof OPERATIONS,
): Promise<void> {
  const value = operation === 'set' ? TOO_SMALL_FOR_MARKERS : null;
  const configs = [{ name: 'max.message.bytes', configOperation: OPERATIONS[operation], value }];
  const resources = [{ resourceType: TOPIC_RESOURCE_TYPE, resourceName: TOPIC, configs }];
  await context.sendRequest(IncrementalAlterConfigs, 1, { resources, validateOnly: false }, { port });
}
