import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { send } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { waitForProducerId } from '../../../steps/delivery-helpers.ts';
import { text } from './text.ts';

/** Claim C28: a producer without a transactional ID receives a new producer ID each time it starts. */
export const producerIdLife: Scenario = {
  id: 'producer-id-life',
  chapter: 'delivery',
  claims: ['C28'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['start', 'plain', 'transactional'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const transactionalId = context.addPrefix('shop');
  const mark = context.mark();
  const [nonTransactional, transactional] = await context.step('start', async () => {
    const started = await Promise.all([
      context.startReadyProducer({ name: 'producer', topic }),
      context.startReadyProducer({ name: 'producer', topic, transactionalId }),
    ]);
    await send(started[0], [{ partition: 0, key: 'm1', value: 'm1' }]);
    return started;
  });
  await context.step('plain', async () => {
    const first = await waitForProducerId(context, mark, nonTransactional);
    const restartMark = await restart(context, nonTransactional);
    await send(nonTransactional, [{ partition: 0, key: 'm2', value: 'm2' }]);
    const second = await waitForProducerId(context, restartMark, nonTransactional);
    context.check('newId', {
      expected: `≠ ${first.producerId}`,
      observed: `${first.producerId} → ${second.producerId}`,
      ok: first.producerId !== second.producerId,
      responses: [first, second],
    });
    const onDisk = context.batches(topic, 0).map(({ producerId }) => producerId);
    context.check('onDisk', { expected: `${first.producerId} ${second.producerId}`, observed: onDisk });
  });
  await context.step('transactional', async () => {
    const first = await waitForProducerId(context, mark, transactional);
    const restartMark = await restart(context, transactional);
    const second = await waitForProducerId(context, restartMark, transactional);
    context.check('sameId', {
      expected: `${first.producerId} → ${first.producerId}`,
      observed: `${first.producerId} → ${second.producerId}`,
      supportsMisconception: first.producerId !== second.producerId,
      responses: [first, second],
    });
    context.check('nextEpoch', {
      expected: `${first.producerEpoch} → ${first.producerEpoch + 1}`,
      observed: `${first.producerEpoch} → ${second.producerEpoch}`,
      transactionalId,
    });
  });
}

/**
 * Closes and restarts a producer. Returns the event sequence number just before its
 * start.
 */
async function restart(context: ScenarioContext, process: LabProcess): Promise<number> {
  await process.command({ kind: 'close' });
  const mark = context.mark();
  await context.restartProducer(process);
  return mark;
}
