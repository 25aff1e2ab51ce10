import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import { consumeKeys, formatStoredKeys } from '../../../steps/log-contents.ts';
import { listTopicEvents } from '../../../steps/producer-helpers.ts';
import {
  createReplicatedTopic,
  getPartition,
  killBroker,
  sendKey,
  startBroker,
  waitForReplication,
} from '../../../steps/replication-helpers.ts';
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
  variants: [KAFKA_4_TV2],
  brokerCount: 3,
  steps: ['replicate', 'hold', 'kill', 'restart', 'holdAll', 'killAll'],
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
  await keepRecord(context);
}

async function loseRecord(context: ScenarioContext): Promise<void> {
  const process = await context.step('replicate', () => writeReplicatedRecords(context, 'leader', '1'));
  const { topic } = process.settings;
  const record = await context.step('hold', async () => {
    const unreplicated = await writeToLeaderOnly(context, process);
    context.check('acknowledged', { expected: 'NONE', observed: await unreplicated.outcome });
    return unreplicated;
  });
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
    context.check('lost', {
      expected: 'A B C E',
      observed: consumed,
      supportsMisconception: consumed.includes('D'),
    });
  });
}

async function keepRecord(context: ScenarioContext): Promise<void> {
  const { process, record } = await context.step('holdAll', async () => {
    const process = await writeReplicatedRecords(context, 'all', 'all');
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

/** Starts a producer with its own topic, and writes A, B and C to every replica. */
async function writeReplicatedRecords(
  context: ScenarioContext,
  name: string,
  acks: string,
): Promise<LabProcess> {
  const topic = await createReplicatedTopic(context, name);
  const config = { 'enable.idempotence': 'false', acks };
  const process = await context.startReadyProducer({ name: 'producer', topic, config });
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
