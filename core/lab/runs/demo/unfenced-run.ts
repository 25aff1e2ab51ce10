/** The demo's second run, which repeats the pause path with a transactional ID for each producer. */
import { requireNonNull } from '#core/base/assert.ts';
import { runTransaction, send } from '../producer-actions.ts';
import type { Run } from '../runner.ts';
import { FIRST_ORDERS, OPEN_ORDERS, PRODUCER, SECOND_ORDERS, TOPIC, ZOMBIE_ORDERS } from './order-service.ts';

/** The names that the second run uses. */
export interface UnfencedNames {
  readonly topic: string;
  readonly transactionalIds: readonly [a: string, b: string];
}

/** Creates the topic and reserves two IDs that start with `baseId`. They belong to the demo's workspace. */
export async function prepareUnfencedRun({ lab }: Run, baseId: string): Promise<UnfencedNames> {
  const topic = await lab.workspaces.createDemoTopic({ ...TOPIC, name: 'demo-unfenced' });
  lab.watch(topic);
  const reserve = (suffix: string) => lab.workspaces.reserveDemoTransactionalId(`${baseId}-${suffix}`);
  return { topic, transactionalIds: [reserve('a'), reserve('b')] };
}

/**
 * Runs until the zombie's commit has reached the consumer.
 * @throws If a producer fails, the run stops or the records are not delivered.
 */
export async function playUnfencedRun(run: Run, { topic, transactionalIds }: UnfencedNames): Promise<void> {
  const { processes, history, cluster } = run.lab;
  const start = (transactionalId: string) =>
    run.startReadyProducer({ ...PRODUCER, topic, transactionalId }, 'demo');
  processes.restartLabels('demo');
  const a = await start(transactionalIds[0]);
  await runTransaction(a, FIRST_ORDERS, 'commit');
  await runTransaction(a, OPEN_ORDERS, 'open');
  await a.pause();
  await runTransaction(await start(transactionalIds[1]), SECOND_ORDERS, 'commit');
  // EndTxn returns before the markers are written, and A's records must not overtake B's marker.
  const isComplete = () => cluster.metadata.transaction(transactionalIds[1])?.state === 'CompleteCommit';
  if (!(await run.waitFor(isComplete))) throw new Error('the commit of B was not completed');
  await a.resume();
  const last = requireNonNull((await send(a, ZOMBIE_ORDERS)).at(-1), 'an acknowledged record');
  await a.command({ kind: 'commit' });
  const partition = { topic, partition: 0 };
  const isDelivered = () =>
    Math.min(
      history.deliveries.find(partition, 'read_committed')?.position ?? 0,
      cluster.metadata.partition(partition)?.lastStableOffset ?? 0,
    ) > last.offset;
  if (!(await run.waitFor(isDelivered))) throw new Error('the committed records were not delivered');
}
