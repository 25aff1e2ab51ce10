import { sleep } from '#core/base/clock.ts';
import type { LabProcess } from '../../../producers/lab-process.ts';
import {
  KAFKA_3_CLIENT,
  KAFKA_4_TV1,
  KAFKA_4_TV2,
  type Scenario,
  usesKip890,
} from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { createOrders, formatStates, listStateRecords, send, toFrameRefs } from '../transaction-helpers.ts';
import { text } from './text.ts';

/** Long enough to distinguish the time of beginTransaction() from that of the first record. */
const DELAY_MS = 50;
/** The first version of Produce that adds its partitions to the transaction (KIP-890). */
const IMPLICIT_SINCE = 12;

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
  const topic = context.createTopic('orders', { partitions: 2 });
  const transactionalId = context.reserveTransactionalId('adds-partition');
  const session = await context.step('begin', () => begin(context, topic, transactionalId));
  await context.step('firstRecord', () => sendFirstRecord(context, session));
  await context.step('secondPartition', () => addSecondPartition(context, session));
  await context.step('minute', () => checkDefaultTimeout(context));
}

async function begin(context: ScenarioContext, topic: string, transactionalId: string): Promise<Session> {
  const process = await context.startReadyProducer({ name: 'orders', topic, transactionalId });
  await process.command({ kind: 'begin' });
  const value = listStateRecords(context, transactionalId).at(-1)?.value;
  context.check({
    claim: 'C33',
    id: 'noTimer',
    expected: 'Empty, −1',
    observed: `${value?.state}, ${String(value?.startedAtMs).replace('-', '−')}`,
    refs: [{ kind: 'transaction', transactionalId }],
  });
  await sleep(context.lab.platform.clock, DELAY_MS);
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
  context.check({
    claim: 'C33',
    id: 'requests',
    expected: isImplicit ? 'Produce' : 'AddPartitionsToTxn Produce',
    observed: frames.map(({ api }) => api).join(' '),
    refs: toFrameRefs(frames[0]),
  });
  const version = frames.at(-1)?.version ?? 0;
  context.check({
    claim: 'C33',
    id: 'produceVersion',
    expected: isImplicit ? `≥ ${IMPLICIT_SINCE}` : `< ${IMPLICIT_SINCE}`,
    observed: String(version),
    ok: version >= IMPLICIT_SINCE === isImplicit,
    refs: toFrameRefs(frames.at(-1)),
  });
  const value = listStateRecords(context, transactionalId).at(-1)?.value;
  const startedAtMs = value?.startedAtMs ?? -1;
  Object.assign(context.textParams, { id: transactionalId, startedAtMs, version });
  const refs = [{ kind: 'transaction', transactionalId }] as const;
  context.check({
    claim: 'C33',
    id: 'ongoing',
    expected: `Ongoing ${topic}-0`,
    observed: `${value?.state} ${value?.partitions.join(' ')}`,
    refs,
  });
  context.check({
    claim: 'C33',
    id: 'timer',
    expected: `≥ ${sentAtMs}`,
    observed: String(startedAtMs),
    ok: startedAtMs >= sentAtMs,
    refs,
  });
}

/** Checks that adding a second partition writes another state record but does not reset the start time. */
async function addSecondPartition(
  context: ScenarioContext,
  { process, transactionalId }: Session,
): Promise<void> {
  const { topic } = process.settings;
  await sleep(context.lab.platform.clock, DELAY_MS);
  await send(process, createOrders(1, 'o-2'));
  const records = listStateRecords(context, transactionalId);
  const value = records.at(-1)?.value;
  const refs = [{ kind: 'transaction', transactionalId }] as const;
  context.check({
    claim: 'C33',
    id: 'union',
    expected: `Ongoing ${topic}-0 ${topic}-1`,
    observed: `${value?.state} ${value?.partitions.join(' ')}`,
    refs,
  });
  context.check({
    claim: 'C33',
    id: 'records',
    expected: 'Empty Ongoing Ongoing',
    observed: formatStates(records),
    refs,
  });
  context.check({
    claim: 'C33',
    id: 'notRefreshed',
    expected: String(context.textParams['startedAtMs']),
    observed: String(value?.startedAtMs),
    refs,
  });
  await process.command({ kind: 'commit' });
}

/** Checks that transaction.timeout.ms defaults to one minute. */
async function checkDefaultTimeout(context: ScenarioContext): Promise<void> {
  const transactionalId = context.reserveTransactionalId('one-minute');
  const producer = context.createProducer({ 'transactional.id': transactionalId });
  await producer.initTransactions();
  await producer.close();
  context.check({
    claim: 'C33',
    id: 'timeout',
    expected: '60000',
    observed: String(listStateRecords(context, transactionalId).at(-1)?.value?.timeoutMs),
    refs: [{ kind: 'transaction', transactionalId }],
  });
}
