import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { createPaddedValue } from '#core/lab/clients/producers/load-values.ts';
import { catchFailure, send } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { text } from './text.ts';

/** The default max.request.size, 1 MiB. A record's size includes its batch header. */
const MAX_REQUEST_SIZE_BYTES = 1_048_576;
const OVER_REQUEST_LIMIT_BYTES = 1_100_000;
/**
 * The overhead in the Java client's size estimate: 61 bytes of batch header, at most 21 per record, and the length
 * fields.
 */
const ESTIMATED_OVERHEAD_BYTES = 88;
/** The default message.max.bytes: 1 MiB plus 12 bytes. */
const MESSAGE_MAX_BYTES = 1_048_588;
/**
 * The overhead of a batch with one keyless record of about 1 MiB: 61 bytes of batch header and 11 of record framing.
 */
const BATCH_OVERHEAD_BYTES = 72;
const TOPIC_LIMIT_BYTES = 1_000;
const OVER_TOPIC_LIMIT_BYTES = 5_000;
const MESSAGE_TOO_LARGE = 10;
const TOPIC_LIMIT_CONFIG = 'max.message.bytes';

/** A large batch.size, to show that it does not raise the record size limit. */
const CONFIG = { 'batch.size': '2000000' };

/** Claim C13: the client, broker and topic size limits apply regardless of the batching settings. */
export const sizeLimits: Scenario = {
  id: 'size-limits',
  chapter: 'batching',
  claims: ['C13'],
  variants: [KAFKA_4_TV2],
  steps: ['client', 'broker', 'topic'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('limits');
  const process = await context.startReadyProducer({ name: 'limits', topic, config: CONFIG });
  await context.step('client', () => checkClientLimit(context, process));
  await context.step('broker', () => checkBrokerLimit(context, topic));
  await context.step('topic', () => checkTopicLimit(context));
}

/** Checks that the client rejects a record above the default max.request.size without sending a request. */
async function checkClientLimit(context: ScenarioContext, process: LabProcess): Promise<void> {
  const mark = context.mark();
  const outcome = await trySend(process, OVER_REQUEST_LIMIT_BYTES);
  const frames = context.frames(mark, { clientId: process.clientId, api: 'Produce' });
  context.check('clientRefuses', {
    expected: 'RecordTooLargeException',
    observed: outcome.exception,
    process,
  });
  context.check('clientSays', {
    expected:
      `The message is ${OVER_REQUEST_LIMIT_BYTES + ESTIMATED_OVERHEAD_BYTES} bytes when serialized which is larger than ${MAX_REQUEST_SIZE_BYTES}, ` +
      'which is the value of the max.request.size configuration.',
    observed: outcome.message,
  });
  context.check('noFrame', { expected: 0, observed: frames.length });
}

/** Raises max.request.size and checks that the broker rejects the same record because of message.max.bytes. */
async function checkBrokerLimit(context: ScenarioContext, topic: string): Promise<void> {
  const settings = { 'max.request.size': '2000000' };
  const config = { ...CONFIG, ...settings };
  const process = await context.startReadyProducer({ name: 'raised', topic, config });
  const rejection = await sendRejectedRecord(context, process, OVER_REQUEST_LIMIT_BYTES);
  context.check('brokerRefuses', { expected: MESSAGE_TOO_LARGE, ...rejection.code });
  context.check('brokerException', { expected: 'RecordTooLargeException', observed: rejection.exception });
  context.check('nothingStored', { expected: 0, observed: context.endOffset(topic) });
  // The limit applies to the batch, not the record. A batch of exactly that size is accepted.
  await send(process, [
    { partition: null, key: null, value: createPaddedValue(MESSAGE_MAX_BYTES - BATCH_OVERHEAD_BYTES) },
  ]);
  const [stored] = context.batches(topic, 0);
  context.check('largestStored', {
    expected: MESSAGE_MAX_BYTES,
    observed: stored?.batchBytes.length ?? 0,
    refs: [{ kind: 'batch', topic, partition: 0, baseOffset: 0 }],
  });
}

/** Checks the topic-level max.message.bytes override. */
async function checkTopicLimit(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('small', {
    config: { [TOPIC_LIMIT_CONFIG]: String(TOPIC_LIMIT_BYTES) },
  });
  const process = await context.startReadyProducer({ name: 'small', topic, config: CONFIG });
  const rejection = await sendRejectedRecord(context, process, OVER_TOPIC_LIMIT_BYTES);
  context.check('topicRefuses', { expected: MESSAGE_TOO_LARGE, ...rejection.code });
  context.check('topicStored', { expected: 0, observed: context.endOffset(topic) });
}

/** Sends a record that the broker rejects. Returns the response's error code and the client's exception. */
async function sendRejectedRecord(context: ScenarioContext, process: LabProcess, size: number) {
  const mark = context.mark();
  const { exception } = await trySend(process, size);
  const [frame] = context.frames(mark, { clientId: process.clientId, api: 'Produce' });
  return {
    code: { observed: frame?.partitionErrors[0]?.errorCode ?? 'NONE', responses: [frame] },
    exception,
  };
}

async function trySend(
  process: LabProcess,
  size: number,
): Promise<{ readonly exception: string; readonly message: string }> {
  const failure = await catchFailure(
    send(process, [{ partition: null, key: null, value: createPaddedValue(size) }]),
  );
  return { exception: failure?.exception ?? 'NONE', message: failure?.exceptionMessage ?? '' };
}
