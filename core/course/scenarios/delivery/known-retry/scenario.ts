import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import { formatValue, type ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import {
  type SentRecord,
  sendRecord,
  startOnNewTopic,
  waitForProducerId,
} from '../../../steps/delivery-helpers.ts';
import { loseNextAck } from '../../../steps/faults.ts';
import { formatStoredKeys, listBatchRefs } from '../../../steps/log-contents.ts';
import { ORDER_RECORD } from '../../../steps/producer-helpers.ts';
import { text } from './text.ts';

/**
 * Claim C20: the broker tracks sequence numbers per producer ID and partition, and recognises a retried batch as a
 * duplicate.
 */
export const knownRetry: Scenario = {
  id: 'known-retry',
  chapter: 'delivery',
  claims: ['C20'],
  variants: [KAFKA_4_TV2],
  steps: ['start', 'write', 'again'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const { nonIdempotent, idempotent } = await context.step('start', () => start(context));
  const { topic } = idempotent.settings;
  const [, sent] = await context.step('write', () => {
    loseNextAck(context, nonIdempotent.clientId);
    return Promise.all([
      sendRecord(context, nonIdempotent, ORDER_RECORD),
      sendAndCheckState(context, idempotent),
    ]);
  });
  await context.step('again', async () => {
    checkRetry(context, topic, sent);
    context.check('afterRetry', {
      expected: sent.expectedState,
      observed: await describeProducers(context, topic),
    });
    context.check('plainOnDisk', {
      expected: 'order-1 order-1',
      observed: formatStoredKeys(context, nonIdempotent.settings.topic),
      refs: listBatchRefs(context, nonIdempotent.settings.topic),
    });
  });
}

/** Starts both producers and checks that the leader has no producer state yet. */
async function start(context: ScenarioContext) {
  const nonIdempotent = await startOnNewTopic(context, 'plain', { 'enable.idempotence': 'false' });
  const idempotent = await startOnNewTopic(context, 'orders', { 'enable.idempotence': 'true' });
  context.check('before', {
    expected: '[]',
    observed: await describeProducers(context, idempotent.settings.topic),
  });
  return { nonIdempotent, idempotent };
}

/** Loses the ACK of a record, and checks the leader's producer state before the retry. */
async function sendAndCheckState(
  context: ScenarioContext,
  process: LabProcess,
): Promise<SentRecord & { readonly expectedState: string }> {
  const mark = context.mark();
  let lostOffset: number | undefined;
  let state: string | undefined;
  loseNextAck(context, process.clientId, async (baseOffset) => {
    lostOffset = baseOffset;
    state = await describeProducers(context, process.settings.topic);
  });
  const sent = await sendRecord(context, process, ORDER_RECORD);
  const { producerId } = await waitForProducerId(context, mark, process);
  const expectedState = `PID=${producerId}, epoch=0, sequence=0`;
  context.check('firstAnswer', { expected: 0, observed: lostOffset });
  context.check('afterWrite', { expected: expectedState, observed: state });
  return { ...sent, expectedState };
}

function checkRetry(context: ScenarioContext, topic: string, { requests, offset }: SentRecord): void {
  context.check('sameSequence', {
    expected: '0 0',
    observed: requests.map(({ batch }) => batch.baseSequence),
    requests,
  });
  context.check('secondAnswer', {
    expected: 'NONE 0',
    observed: requests.slice(1).map(({ error, baseOffset }) => `${error} ${baseOffset}`),
    responses: requests.slice(1),
  });
  context.check('acked', { expected: 0, observed: offset });
  context.check('onDisk', {
    expected: 'order-1',
    observed: formatStoredKeys(context, topic),
    refs: listBatchRefs(context, topic),
  });
}

/** Formats the producer states that DescribeProducers returns for partition 0. */
async function describeProducers(context: ScenarioContext, topic: string): Promise<string> {
  const [states = []] = await context.createAdmin().describeProducers([{ topic, partition: 0 }]);
  return formatValue(
    states.map(
      ({ producerId, producerEpoch, lastSequence }) =>
        `PID=${producerId}, epoch=${producerEpoch}, sequence=${lastSequence}`,
    ),
  );
}
