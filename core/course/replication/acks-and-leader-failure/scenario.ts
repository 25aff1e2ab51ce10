import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import { formatValue, type ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';
import { consumeKeys, formatStoredKeys, getConsumerClientId } from '../../log-contents.ts';
import { listTopicEvents } from '../../producer-helpers.ts';
import {
  createReplicatedTopic,
  getPartition,
  killBroker,
  sendKey,
  startBroker,
  waitForReplication,
} from '../replication-helpers.ts';
import { text } from './text.ts';

const LEADER = 1;
const REPLICATED_KEYS = ['A', 'B', 'C'];

/**
 * Claim C44: the leader is killed while it has the only copy of a record, first with acks=1 and then with
 * acks=all.
 */
export const acksAndLeaderFailure: Scenario = {
  id: 'acks-and-leader-failure',
  chapter: 'replication',
  claims: ['C44'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  brokerCount: 3,
  steps: ['replicate', 'hold', 'kill', 'restart', 'holdAll', 'killAll'],
  lesson: { diagram: 'replicas', settings: { acks: '1', retries: '2147483647' } },
  question: ['kept', 'resent', 'lost'],
  text,
  run,
};

/** Record D while only the leader has it. */
interface UnreplicatedRecord {
  /** The ID of the fault that holds replication. */
  readonly fault: number;
  /** The result of send(). */
  readonly outcome: Promise<string>;
}

async function run(context: ScenarioContext): Promise<void> {
  await loseRecord(context);
  context.endIfEdited();
  await keepRecord(context);
  context.setResultStep('restart');
}

async function loseRecord(context: ScenarioContext): Promise<void> {
  const process = await context.step('replicate', () =>
    writeReplicatedRecords(context, 'leader', ['replicate', 'hold', 'kill', 'restart']),
  );
  const { topic } = process.settings;
  const record = await context.step('hold', async () => {
    const unreplicated = await writeToLeaderOnly(context, process);
    if (['0', '1'].includes(context.settings['acks'] ?? ''))
      context.check('acknowledged', { expected: 'NONE', observed: await unreplicated.outcome });
    return unreplicated;
  });
  context.askQuestion();
  await context.step('kill', async () => {
    await failOver(context, process, record);
    context.check('leader', { expected: 2, observed: getPartition(context, topic).leader });
    context.check('reused', { expected: 'A B C E', observed: formatStoredKeys(context, topic) });
  });
  await context.step('restart', async () => {
    const mark = context.mark();
    await startBroker(context, LEADER, topic);
    const [truncation] = listTopicEvents(context, mark, 'log.truncated', topic);
    context.check('truncated', { expected: REPLICATED_KEYS.length, observed: truncation?.logEndOffset });
    const consumed = await consumeKeys(context, topic, 'read_uncommitted');
    context.check('lost', { expected: 'A B C E', observed: consumed });
    Object.assign(context.textParams, { outcome: await record.outcome, consumed: formatValue(consumed) });
    context.setCorrectAnswer('lost');
  });
}

async function keepRecord(context: ScenarioContext): Promise<void> {
  const { process, record } = await context.step('holdAll', async () => {
    const process = await writeReplicatedRecords(context, 'all', ['holdAll', 'killAll'], { acks: 'all' });
    const mark = context.mark();
    const record = await writeToLeaderOnly(context, process);
    const responses = context.frames(mark, { clientId: process.clientId, api: 'Produce' });
    context.check('unacknowledged', { expected: 0, observed: responses.length });
    return { process, record };
  });
  await context.step('killAll', async () => {
    await failOver(context, process, record);
    context.check('retried', { expected: 'NONE', observed: await record.outcome });
    const consumed = await consumeKeys(context, process.settings.topic, 'read_uncommitted');
    context.check('kept', { expected: 'A B C D E', observed: consumed });
  });
}

/** Starts a producer with its own topic and panel, and writes A, B and C to every replica. */
async function writeReplicatedRecords(
  context: ScenarioContext,
  panel: string,
  steps: readonly string[],
  settings: LessonSettings = {},
): Promise<LabProcess> {
  const topic = await createReplicatedTopic(context, panel);
  const config = { 'enable.idempotence': 'false', ...context.settings, ...settings };
  const process = await context.startReadyProducer({ name: 'producer', topic, config });
  const clients = [process, getConsumerClientId('read_uncommitted')];
  context.addPanel(panel, { clients, topics: [topic], settings, steps });
  for (const key of REPLICATED_KEYS) await sendKey(process, key);
  await waitForReplication(context, topic, REPLICATED_KEYS.length);
  return process;
}

/** Holds replication, sends D and waits until the leader has appended it. */
async function writeToLeaderOnly(context: ScenarioContext, process: LabProcess): Promise<UnreplicatedRecord> {
  const fault = context.addFault(HOLD_REPLICATION);
  const outcome = sendKey(process, 'D');
  await context.eventually(
    () => context.endOffset(process.settings.topic) > REPLICATED_KEYS.length,
    'The leader did not append D.',
  );
  return { fault, outcome };
}

/** Kills the leader, waits until the producer has finished with D, and writes E to the new leader. */
async function failOver(
  context: ScenarioContext,
  process: LabProcess,
  { fault, outcome }: UnreplicatedRecord,
): Promise<void> {
  const { topic } = process.settings;
  await killBroker(context, LEADER, topic);
  context.faults.remove(fault);
  await outcome;
  await sendKey(process, 'E');
  await waitForReplication(context, topic, REPLICATED_KEYS.length + 1);
}
