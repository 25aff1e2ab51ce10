import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import {
  consumeKeys,
  formatMarkers,
  listDataBatches,
  listMarkers,
  toBatchRefs,
} from '../../../steps/log-contents.ts';
import {
  catchException,
  createOrders,
  formatStates,
  listStateRecords,
  waitForCompletion,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

const TIMEOUT_MS = 2_000;
const FENCED = 'ProducerFencedException';

/** The calls that an application can make first after the timeout. */
const NEXT_CALLS = {
  abort: (producer) => producer.abortTransaction(),
  send: (producer, topic) => producer.send({ topic, value: 'late' }),
  commit: (producer) => producer.commitTransaction(),
  offsets: (producer, topic) =>
    producer.sendOffsetsToTransaction([{ topic, partition: 0, offset: 1 }], {
      groupId: topic,
      generationId: -1,
      memberId: '',
      groupInstanceId: null,
    }),
} satisfies Record<string, (producer: KafkaProducer, topic: string) => Promise<unknown>>;
type NextCall = keyof typeof NEXT_CALLS;

/** The result of each call and of the attempt to continue, by transaction version, on Apache Kafka 4.3.1 with its Java client. */
const RESULTS: Record<1 | 2, Record<NextCall, readonly [call: string, recovery: string]>> = {
  1: {
    abort: [FENCED, FENCED],
    send: ['InvalidProducerEpochException', FENCED],
    commit: [FENCED, FENCED],
    offsets: [FENCED, FENCED],
  },
  2: {
    abort: ['NONE', 'NONE'],
    send: ['InvalidProducerEpochException', 'NONE'],
    commit: ['InvalidTxnStateException', 'InvalidTxnStateException'],
    offsets: [FENCED, FENCED],
  },
};

/** Claim C34: the coordinator aborts a transaction that exceeds its timeout. Whether the producer survives depends on its next call. */
export const transactionTimesOut: Scenario = {
  id: 'transaction-times-out',
  chapter: 'transactions',
  claims: ['C34'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['open', 'wait', 'afterwards'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const transactionalId = context.addPrefix('times-out');
  const process = await context.step('open', async () => {
    const started = await context.startReadyProducer({
      name: 'producer',
      topic,
      transactionalId,
      transactionTimeoutMs: TIMEOUT_MS,
    });
    await runTransaction(started, createOrders(0, 'o-1', 'o-2'), 'open');
    return started;
  });
  await context.step('wait', () => waitForTimeout(context, process, transactionalId));
  await context.step('afterwards', async () => {
    const retries = await context.createTopic('retries');
    const calls = Object.keys(NEXT_CALLS) as NextCall[];
    const producers = await Promise.all(calls.map((call) => timeOut(context, call, retries)));
    for (const { call, producer } of producers) await checkNextCall(context, producer, call, retries);
  });
}

/** Waits for the coordinator's periodic timeout check, because forcing the abort would prove nothing. */
async function waitForTimeout(
  context: ScenarioContext,
  process: LabProcess,
  transactionalId: string,
): Promise<void> {
  const { topic } = process.settings;
  const data = listDataBatches(context, topic, 0).at(-1);
  const marker = await context.eventually(
    () => listMarkers(context, topic, 0)[0],
    'The coordinator did not end the transaction.',
  );
  const last = data?.lastOffset ?? -1;
  context.check('marker', {
    expected: `ABORT@${last + 1}`,
    observed: formatMarkers(listMarkers(context, topic, 0)),
    refs: toBatchRefs(topic, [marker.batch]),
  });
  context.check('epoch', {
    expected: (data?.producerEpoch ?? -2) + 1,
    observed: marker.batch.producerEpoch,
    refs: toBatchRefs(topic, [marker.batch]),
  });
  await waitForCompletion(context, process, 'CompleteAbort');
  context.check('states', {
    expected: 'Empty Ongoing PrepareAbort CompleteAbort',
    observed: formatStates(listStateRecords(context, transactionalId)),
    transactionalId,
  });
  const keys = await consumeKeys(context, topic, 'read_committed');
  context.check('delivered', { expected: '[]', observed: keys });
}

/** Starts a producer for one of the next calls, and lets its transaction time out. */
async function timeOut(context: ScenarioContext, call: NextCall, topic: string) {
  const transactionalId = context.addPrefix(call);
  const producer = context.createProducer({
    'transactional.id': transactionalId,
    'transaction.timeout.ms': String(TIMEOUT_MS),
  });
  await producer.initTransactions();
  producer.beginTransaction();
  await producer.send({ topic, value: 'early' });
  await context.eventually(
    () => formatStates(listStateRecords(context, transactionalId)).endsWith('CompleteAbort'),
    'The coordinator did not end the transaction.',
  );
  return { call, producer };
}

/** Makes the call, aborts if it failed, and then tries to commit a new transaction. */
async function checkNextCall(
  context: ScenarioContext,
  producer: KafkaProducer,
  call: NextCall,
  topic: string,
): Promise<void> {
  const result = await catchException(() => NEXT_CALLS[call](producer, topic));
  const recovery = await catchException(async () => {
    if (result !== 'NONE') await producer.abortTransaction();
    producer.beginTransaction();
    await producer.send({ topic, value: 'next' });
    await producer.commitTransaction();
  });
  const expected = RESULTS[context.variant.transactionVersion === 2 ? 2 : 1][call];
  context.check(call, {
    expected: expected.join(' → '),
    observed: `${result} → ${recovery}`,
    ...(call === 'offsets' && { supportsMisconception: result !== FENCED }),
  });
}
