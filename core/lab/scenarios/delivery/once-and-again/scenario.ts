import type { LabProcess } from '../../../producers/lab-process.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { catchFailure } from '../catch-failure.ts';
import { loseNextAck } from '../faults.ts';
import { listBatchRefs } from '../log-contents.ts';
import { text } from './text.ts';

const POLL_MS = 200;

/**
 * Claim C29: an application crashes before it receives an ACK and resends the record after restarting. Idempotence
 * misses the duplicate, because the new producer has a new ID. With transactions, the first copy is aborted.
 */
export const onceAndAgain: Scenario = {
  id: 'once-and-again',
  chapter: 'delivery',
  claims: ['C29'],
  variants: [KAFKA_4_TV2],
  steps: ['idempotent', 'restart', 'transaction', 'restartInTransaction'],
  question: ['one', 'two', 'refused'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topics = {
    idempotent: context.createTopic('idempotent'),
    transaction: context.createTopic('transaction'),
  };
  const idempotent = { name: 'idempotent', topic: topics.idempotent, transactionalId: null };
  const transactional = {
    name: 'transactional',
    topic: topics.transaction,
    transactionalId: context.reserveTransactionalId('once-and-again'),
  };
  await context.step('idempotent', async () => {
    await crashBeforeAck(context, await context.startReadyProducer(idempotent));
    context.check({
      claim: 'C29',
      id: 'stored',
      expected: 'order-1',
      observed: await readAll(context, topics.idempotent, 'read_uncommitted'),
      refs: listBatchRefs(context, topics.idempotent),
    });
  });
  await context.askQuestion();
  await context.step('restart', async () => {
    await sendOrder(await context.startReadyProducer(idempotent));
    context.setCorrectAnswer('two');
    const ids = context.batches(topics.idempotent, 0).map(({ producerId }) => producerId);
    context.textParams['firstId'] = ids[0] ?? -1;
    context.textParams['secondId'] = ids[1] ?? -1;
    context.check({
      claim: 'C29',
      id: 'twoIds',
      expected: '2',
      observed: String(new Set(ids).size),
      refs: listBatchRefs(context, topics.idempotent),
    });
    context.check({
      claim: 'C29',
      id: 'duplicate',
      expected: 'order-1 order-1',
      observed: await readAll(context, topics.idempotent, 'read_committed'),
    });
  });
  await context.step('transaction', async () => {
    const process = await context.startReadyProducer(transactional);
    await process.command({ kind: 'begin' });
    await crashBeforeAck(context, process);
  });
  await context.step('restartInTransaction', async () => {
    const process = await context.startReadyProducer(transactional);
    await process.command({ kind: 'begin' });
    await sendOrder(process);
    await process.command({ kind: 'commit' });
    await context.eventually(
      () => context.batches(topics.transaction, 0).filter(({ isControl }) => isControl).length === 2,
      'The markers of the two transactions were not written.',
    );
    context.check({
      claim: 'C29',
      id: 'bothOnDisk',
      expected: 'order-1 order-1',
      observed: await readAll(context, topics.transaction, 'read_uncommitted'),
      refs: listBatchRefs(context, topics.transaction),
    });
    context.check({
      claim: 'C29',
      id: 'once',
      expected: 'order-1',
      observed: await readAll(context, topics.transaction, 'read_committed'),
      refs: [{ kind: 'transaction', transactionalId: transactional.transactionalId }],
    });
  });
}

/** Sends a record and kills the process after the append, before the response reaches it. */
async function crashBeforeAck(context: ScenarioContext, process: LabProcess): Promise<void> {
  loseNextAck(context, process.clientId, () => process.kill());
  await catchFailure(sendOrder(process));
}

function sendOrder(process: LabProcess): Promise<unknown> {
  const record = { partition: 0, key: 'order-1', value: '{"eur":40}' };
  return process.command({ kind: 'send', count: 1, records: [record] });
}

/** Consumes partition 0 at an isolation level and returns the space-separated keys. */
async function readAll(
  context: ScenarioContext,
  topic: string,
  isolation: 'read_committed' | 'read_uncommitted',
): Promise<string> {
  const partition = { topic, partition: 0 };
  const consumer = context.createConsumer({ 'isolation.level': isolation, 'auto.offset.reset': 'earliest' });
  consumer.assign([partition]);
  const keys: string[] = [];
  while ((await consumer.position(partition)) < context.log(topic, 0).logEndOffset) {
    for (const { key } of await consumer.poll(POLL_MS)) keys.push(String(key));
  }
  await consumer.close(0);
  return keys.join(' ');
}
