import { sleep } from '#core/base/clock.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import {
  KAFKA_3_CLIENT,
  KAFKA_4_TV1,
  KAFKA_4_TV2,
  type Scenario,
  usesKip890,
} from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { createOrders, formatStates, listStateRecords } from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/** Long enough to distinguish the time of beginTransaction() from that of the first record. */
const DELAY_MS = 50;
/** The first version of Produce that adds its partitions to the transaction (KIP-890). */
const IMPLICIT_ADD_PRODUCE_VERSION = 12;

/**
 * Claim C33: the first record adds its partition to the transaction, which moves it to Ongoing and starts the timeout.
 */
export const firstRecordAddsPartition: Scenario = {
  id: 'first-record-adds-partition',
  chapter: 'transactions',
  claims: ['C33'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1, KAFKA_3_CLIENT],
  steps: ['begin', 'firstRecord', 'secondPartition', 'minute'],
  text,
  run,
};

interface Session {
  readonly process: LabProcess;
  readonly transactionalId: string;
}

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders', { partitions: 2 });
  const transactionalId = context.addPrefix('shop');
  const session = await context.step('begin', () => begin(context, topic, transactionalId));
  await context.step('firstRecord', () => sendFirstRecord(context, session));
  await context.step('secondPartition', () => addSecondPartition(context, session));
  await context.step('minute', () => checkDefaultTimeout(context));
  await session.process.command({ kind: 'commit' });
}

async function begin(context: ScenarioContext, topic: string, transactionalId: string): Promise<Session> {
  const process = await context.startReadyProducer({ name: 'producer', topic, transactionalId });
  await process.command({ kind: 'begin' });
  const value = listStateRecords(context, transactionalId).at(-1)?.value;
  context.check('noTimer', {
    expected: 'Empty, −1',
    observed: `${value?.state}, ${String(value?.startedAtMs).replace('-', '−')}`,
    transactionalId,
  });
  await sleep(context.lab.clock, DELAY_MS);
  return { process, transactionalId };
}

async function sendFirstRecord(
  context: ScenarioContext,
  { process, transactionalId }: Session,
): Promise<void> {
  const { topic } = process.settings;
  const mark = context.mark();
  const sentAtMs = context.lab.clock.nowMs();
  await send(process, createOrders(0, 'o-1'));
  const frames = context
    .frames(mark, { clientId: process.clientId })
    .filter(({ api }) => api === 'AddPartitionsToTxn' || api === 'Produce');
  const isImplicit = usesKip890(context.variant);
  context.check('requests', {
    expected: isImplicit ? 'Produce' : 'AddPartitionsToTxn Produce',
    observed: frames.map(({ api }) => api),
    requests: [frames[0]],
  });
  const version = frames.at(-1)?.version ?? 0;
  context.check('produceVersion', {
    expected: isImplicit ? `≥ ${IMPLICIT_ADD_PRODUCE_VERSION}` : `< ${IMPLICIT_ADD_PRODUCE_VERSION}`,
    observed: version,
    ok: version >= IMPLICIT_ADD_PRODUCE_VERSION === isImplicit,
    requests: [frames.at(-1)],
  });
  const value = listStateRecords(context, transactionalId).at(-1)?.value;
  const startedAtMs = value?.startedAtMs ?? -1;
  context.check('ongoing', {
    expected: `Ongoing ${topic}-0`,
    observed: `${value?.state} ${value?.partitions.join(' ')}`,
    transactionalId,
  });
  context.check('started', {
    expected: '≥ 0',
    observed: startedAtMs - sentAtMs,
    ok: startedAtMs >= sentAtMs,
    transactionalId,
  });
}

/** Checks that adding a second partition writes another state record but does not reset the start time. */
async function addSecondPartition(
  context: ScenarioContext,
  { process, transactionalId }: Session,
): Promise<void> {
  const { topic } = process.settings;
  const startedAtMs = listStateRecords(context, transactionalId).at(-1)?.value?.startedAtMs ?? -1;
  await sleep(context.lab.clock, DELAY_MS);
  await send(process, createOrders(1, 'o-2'));
  const records = listStateRecords(context, transactionalId);
  const value = records.at(-1)?.value;
  context.check('union', {
    expected: `Ongoing ${topic}-0 ${topic}-1`,
    observed: `${value?.state} ${value?.partitions.join(' ')}`,
    transactionalId,
  });
  context.check('records', {
    expected: 'Empty Ongoing Ongoing',
    observed: formatStates(records),
    transactionalId,
  });
  context.check('moved', {
    expected: 0,
    observed: (value?.startedAtMs ?? Number.NaN) - startedAtMs,
    transactionalId,
  });
}

/** Checks that transaction.timeout.ms defaults to one minute. */
async function checkDefaultTimeout(context: ScenarioContext): Promise<void> {
  const transactionalId = context.addPrefix('one-minute');
  const producer = context.createProducer({ 'transactional.id': transactionalId });
  await producer.initTransactions();
  await producer.close();
  context.check('timeout', {
    expected: 60000,
    observed: listStateRecords(context, transactionalId).at(-1)?.value?.timeoutMs,
    transactionalId,
  });
}
