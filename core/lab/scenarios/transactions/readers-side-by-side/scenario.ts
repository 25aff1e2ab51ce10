import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import type { LabProcess } from '../../../producers/lab-process.ts';
import { sendRawRequest } from '../../raw-request.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { consumeToEnd, formatKeys } from '../consume-to-end.ts';
import {
  createOrders,
  listDataBatches,
  listMarkers,
  runTransaction,
  toBatchRef,
  waitForCompletion,
} from '../transaction-helpers.ts';
import { text } from './text.ts';

/** The last Fetch version that identifies topics by name, which makes the response easier to read. */
const FETCH_VERSION = 12;
const READ_COMMITTED = 1;
const BYTES_MAX = 1 << 20;

/**
 * Claim C38: read_committed delivers committed records and skips aborted ones. An open transaction blocks all later
 * records.
 */
export const readersSideBySide: Scenario = {
  id: 'readers-side-by-side',
  chapter: 'transactions',
  claims: ['C38'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['decided', 'open', 'end'],
  question: ['waits', 'skips', 'delivers'],
  text,
  run,
};

interface Setup {
  readonly topic: string;
  readonly first: LabProcess;
  readonly second: LabProcess;
}

async function run(context: ScenarioContext): Promise<void> {
  const topic = context.createTopic('orders');
  const setup = await context.step('decided', () => writeCompletedTransactions(context, topic));
  await context.askQuestion();
  await context.step('open', () => leaveTransactionOpen(context, setup));
  await context.step('end', () => commitOpenTransaction(context, setup));
}

/** Writes a committed transaction, an aborted transaction and a non-transactional record. */
async function writeCompletedTransactions(context: ScenarioContext, topic: string): Promise<Setup> {
  const [first, second] = await Promise.all(
    ['first', 'second'].map((name) =>
      context.startReadyProducer({
        name,
        topic,
        transactionalId: context.reserveTransactionalId(`isolation-${name}`),
      }),
    ),
  );
  if (first === undefined || second === undefined) throw new Error('Expected two producer processes.');
  await runToCompletion(context, first, ['c-1', 'c-2'], 'commit');
  await runToCompletion(context, second, ['a-1', 'a-2'], 'abort');
  await context.lab.writePlain(topic, [{ partition: 0, key: 'p-1', value: 'plain' }]);
  await compare(context, {
    topic,
    id: 'decided',
    uncommitted: 'c-1 c-2 a-1 a-2 p-1',
    committed: 'c-1 c-2 p-1',
  });
  const aborted = listMarkers(context, topic, 0).find(({ type }) => type === 'ABORT');
  const firstAborted = listDataBatches(context, topic, 0).find(
    ({ producerId }) => producerId === aborted?.batch.producerId,
  );
  const response = await fetchCommitted(context, topic);
  context.check({
    claim: 'C38',
    id: 'aborted',
    expected: `PID=${aborted?.batch.producerId}, firstOffset=${firstAborted?.baseOffset}`,
    observed: (response.abortedTransactions ?? [])
      .map(({ producerId, firstOffset }) => `PID=${producerId}, firstOffset=${firstOffset}`)
      .join(' '),
    refs: firstAborted === undefined ? [] : [toBatchRef(topic, 0, firstAborted)],
  });
  return { topic, first, second };
}

/** Leaves a transaction open, followed by another producer's committed transaction and a non-transactional record. */
async function leaveTransactionOpen(
  context: ScenarioContext,
  { topic, first, second }: Setup,
): Promise<void> {
  await runTransaction(first, createOrders(0, 'o-1'), 'open');
  const openBatch = listDataBatches(context, topic, 0).at(-1);
  await runToCompletion(context, second, ['c-3'], 'commit');
  await context.lab.writePlain(topic, [{ partition: 0, key: 'p-2', value: 'plain' }]);
  context.setCorrectAnswer('waits');
  context.textParams['heldAt'] = openBatch?.baseOffset ?? -1;
  await compare(context, {
    topic,
    id: 'open',
    uncommitted: 'c-1 c-2 a-1 a-2 p-1 o-1 c-3 p-2',
    committed: 'c-1 c-2 p-1',
  });
  const { lastStableOffset, highWatermark } = await fetchCommitted(context, topic);
  context.check({
    claim: 'C38',
    id: 'lso',
    expected: String(openBatch?.baseOffset),
    observed: String(lastStableOffset),
    refs: openBatch === undefined ? [] : [toBatchRef(topic, 0, openBatch)],
  });
  context.check({
    claim: 'C38',
    id: 'highWatermark',
    expected: String(context.log(topic, 0).logEndOffset),
    observed: String(highWatermark),
  });
}

/** Commits the open transaction and checks that the blocked records are delivered. */
async function commitOpenTransaction(context: ScenarioContext, { topic, first }: Setup): Promise<void> {
  await first.command({ kind: 'commit' });
  await waitForCompletion(context, first.settings.transactionalId ?? '', 'CompleteCommit');
  await compare(context, {
    topic,
    id: 'end',
    uncommitted: 'c-1 c-2 a-1 a-2 p-1 o-1 c-3 p-2',
    committed: 'c-1 c-2 p-1 o-1 c-3 p-2',
  });
  const { lastStableOffset } = await fetchCommitted(context, topic);
  context.check({
    claim: 'C38',
    id: 'lsoEnd',
    expected: String(context.log(topic, 0).logEndOffset),
    observed: String(lastStableOffset),
  });
}

async function runToCompletion(
  context: ScenarioContext,
  process: LabProcess,
  keys: readonly string[],
  action: 'commit' | 'abort',
): Promise<void> {
  await runTransaction(process, createOrders(0, ...keys), action);
  const { transactionalId } = process.settings;
  await waitForCompletion(
    context,
    transactionalId ?? '',
    action === 'commit' ? 'CompleteCommit' : 'CompleteAbort',
  );
}

async function compare(
  context: ScenarioContext,
  expected: {
    readonly topic: string;
    readonly id: string;
    readonly uncommitted: string;
    readonly committed: string;
  },
): Promise<void> {
  const { topic, id } = expected;
  const all = await consumeToEnd(context, topic, 'read_uncommitted');
  const committed = await consumeToEnd(context, topic, 'read_committed');
  context.check({
    claim: 'C38',
    id: `${id}Uncommitted`,
    expected: expected.uncommitted,
    observed: formatKeys(all.records),
  });
  context.check({
    claim: 'C38',
    id: `${id}Committed`,
    expected: expected.committed,
    observed: formatKeys(committed.records),
  });
}

/** Returns the response to a read_committed Fetch from the start of partition 0. */
async function fetchCommitted(context: ScenarioContext, topic: string) {
  const { responses } = await sendRawRequest(context.lab.platform, {
    api: Fetch,
    version: FETCH_VERSION,
    body: {
      maxWaitMs: 0,
      minBytes: 0,
      maxBytes: BYTES_MAX,
      isolationLevel: READ_COMMITTED,
      topics: [{ topic, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: BYTES_MAX }] }],
      forgottenTopicsData: [],
    },
    port: context.lab.broker.port,
    clientId: 'scenario-fetch',
  });
  const partition = responses[0]?.partitions[0];
  if (partition === undefined) throw new Error('The Fetch response contains no partition.');
  return partition;
}
