import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import { formatValue, type ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import type { ClaimId } from '#core/lab-api/views/scenario-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import {
  createOrders,
  findLastFrame,
  formatStates,
  getStatePartition,
  getTransactionalId,
  listStateRecords,
  waitForCompletion,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/**
 * Claims C35 and C37: on EndTxn, the coordinator stores a Prepare state, writes the markers and then stores a Complete
 * state.
 */
export const prepareAndComplete: Scenario = {
  id: 'prepare-and-complete',
  chapter: 'transactions',
  claims: ['C35', 'C37'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['open', 'commit', 'complete', 'abort'],
  text,
  run,
};

type EndAction = 'commit' | 'abort';

async function run(context: ScenarioContext): Promise<void> {
  const partitions = 2;
  const topic = await context.createTopic('orders', { partitions });
  const createRecords = (first: number) =>
    context.partitions(topic).flatMap((_, partition) => createOrders(partition, `o-${first + partition}`));
  const transactionalId = context.addPrefix('shop');
  const process = await context.step('open', async () => {
    const started = await context.startReadyProducer({ name: 'producer', topic, transactionalId });
    await runTransaction(started, createRecords(1), 'open');
    return started;
  });
  await context.step('commit', () => endTransaction(context, process, 'commit'));
  await context.step('complete', () => waitForCompletion(context, process));
  await context.step('abort', async () => {
    await runTransaction(process, createRecords(1 + partitions), 'open');
    await endTransaction(context, process, 'abort');
  });
}

async function endTransaction(
  context: ScenarioContext,
  process: LabProcess,
  action: EndAction,
): Promise<void> {
  const transactionalId = getTransactionalId(process);
  const name = action === 'commit' ? 'Commit' : 'Abort';
  const recordsBefore = listStateRecords(context, transactionalId).length;
  const mark = context.mark();
  await process.command({ kind: action });
  await waitForCompletion(context, process, `Complete${name}`);
  const records = listStateRecords(context, transactionalId).slice(recordsBefore);
  const [prepare, complete] = records;
  const endTxnFrame = findLastFrame(context, mark, { process, api: 'EndTxn' });
  const check = (claim: ClaimId, id: string, expected: string, observed: string): void => {
    context.check(`${id}${name}`, { claim, expected, observed, transactionalId });
  };
  check('C35', 'prepare', `Prepare${name}`, formatStates(records.slice(0, 1)));
  const { topic } = process.settings;
  const partitionNames = context.partitions(topic).map((_, partition) => `${topic}-${partition}`);
  check('C35', 'partitions', partitionNames.join(' '), prepare?.value?.partitions.join(' ') ?? 'null');
  context.check(`answered${name}`, {
    claim: 'C35',
    expected: `Prepare${name} → EndTxnResponse`,
    observed: isStoredBeforeResponse(context, mark, process, `Prepare${name}`)
      ? `Prepare${name} → EndTxnResponse`
      : `EndTxnResponse → Prepare${name}`,
    requests: [endTxnFrame],
  });
  check('C37', 'complete', `Complete${name}`, formatStates(records.slice(1)));
  check('C37', 'left', '[]', complete?.value ? formatValue(complete.value.partitions) : 'null');
  const markers = partitionNames.map(() => action.toUpperCase()).join(' ');
  check(
    'C37',
    'order',
    `Prepare${name} ${markers} Complete${name}`,
    formatWriteOrder(context, mark, process),
  );
}

/** Formats the process's state changes and markers after `mark`, in the order in which they were written. */
function formatWriteOrder(context: ScenarioContext, mark: number, { settings }: LabProcess): string {
  return context
    .events(mark)
    .flatMap((event) => {
      if (event.type === 'txn.stateChanged' && event.data.transactionalId === settings.transactionalId) {
        return [event.data.to];
      }
      const isMarker = event.type === 'log.appended' && event.data.marker !== '';
      return isMarker && event.data.topic === settings.topic ? [event.data.marker] : [];
    })
    .join(' ');
}

/** Returns true if the state was appended to the log before the EndTxn response was sent. */
function isStoredBeforeResponse(
  context: ScenarioContext,
  mark: number,
  { clientId, settings }: LabProcess,
  state: string,
): boolean {
  const partition = getStatePartition(context, settings.transactionalId ?? '');
  const events = context.events(mark);
  const written = events.find(
    (event) =>
      event.type === 'log.appended' &&
      event.data.topic === TRANSACTION_STATE &&
      event.data.partition === partition,
  );
  const stateChanged = events.find(
    (event) =>
      event.type === 'txn.stateChanged' &&
      event.data.transactionalId === settings.transactionalId &&
      event.data.to === state,
  );
  const responded = events.find(
    (event) =>
      event.type === 'frame.exchanged' && event.data.clientId === clientId && event.data.api === 'EndTxn',
  );
  const seq = responded?.seq ?? -1;
  return (written?.seq ?? seq) < seq && (stateChanged?.seq ?? seq) < seq;
}
