import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { Fetch, READ_COMMITTED } from '#core/protocol/messages/01-fetch.ts';
import { consumeKeys, listDataBatches, listMarkers, toBatchRefs } from '../../../steps/log-contents.ts';
import {
  createOrders,
  waitForCompletion,
  writeOrdersInTransaction,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/** The last Fetch version that identifies topics by name, which makes the response easier to read. */
const FETCH_VERSION = 12;
const FETCH_BYTES_MAX = 1 << 20;

/**
 * Claim C38: read_committed delivers committed records and skips aborted ones. An open transaction blocks all later
 * records.
 */
export const readersSideBySide: Scenario = {
  id: 'readers-side-by-side',
  chapter: 'transactions',
  claims: ['C38'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['commit', 'abort', 'decided', 'begin', 'open', 'end'],
  text,
  run,
};

interface Setup {
  readonly topic: string;
  readonly first: LabProcess;
  readonly second: LabProcess;
}

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const setup = await context.step('commit', () => startAndCommit(context, topic));
  await context.step('abort', () => writeOrdersInTransaction(context, setup.second, ['a-1', 'a-2'], 'abort'));
  await context.step('decided', () => writeWithoutTransaction(context, topic));
  await context.step('begin', () => runTransaction(setup.first, createOrders(0, 'o-1'), 'open'));
  await context.step('open', () => writeAfterOpenTransaction(context, setup));
  await context.step('end', () => endOpenTransaction(context, setup));
}

/** Starts both producers and commits a transaction. */
async function startAndCommit(context: ScenarioContext, topic: string): Promise<Setup> {
  const start = (name: string): Promise<LabProcess> =>
    context.startReadyProducer({
      name,
      topic,
      transactionalId: context.addPrefix(name),
    });
  const [first, second] = await Promise.all([start('first'), start('second')]);
  await writeOrdersInTransaction(context, first, ['c-1', 'c-2'], 'commit');
  return { topic, first, second };
}

/** Writes a non-transactional record and checks what each isolation level has delivered so far. */
async function writeWithoutTransaction(context: ScenarioContext, topic: string): Promise<void> {
  await context.lab.writeSeedRecords(topic, [{ partition: 0, key: 'p-1', value: 'p-1' }]);
  await checkConsumedKeys(context, {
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
  context.check('aborted', {
    expected: `PID=${aborted?.batch.producerId}, firstOffset=${firstAborted?.baseOffset}`,
    observed: (response.abortedTransactions ?? []).map(
      ({ producerId, firstOffset }) => `PID=${producerId}, firstOffset=${firstOffset}`,
    ),
    refs: toBatchRefs(topic, [firstAborted]),
  });
}

/** Follows the open transaction with another producer's committed transaction and a non-transactional record. */
async function writeAfterOpenTransaction(context: ScenarioContext, { topic, second }: Setup): Promise<void> {
  const openBatch = listDataBatches(context, topic, 0).at(-1);
  await writeOrdersInTransaction(context, second, ['c-3'], 'commit');
  await context.lab.writeSeedRecords(topic, [{ partition: 0, key: 'p-2', value: 'p-2' }]);
  await checkConsumedKeys(context, {
    topic,
    id: 'open',
    uncommitted: 'c-1 c-2 a-1 a-2 p-1 o-1 c-3 p-2',
    committed: 'c-1 c-2 p-1',
  });
  const { lastStableOffset, highWatermark } = await fetchCommitted(context, topic);
  context.check('lso', {
    expected: openBatch?.baseOffset,
    observed: lastStableOffset,
    refs: toBatchRefs(topic, [openBatch]),
  });
  context.check('highWatermark', { expected: context.endOffset(topic), observed: highWatermark });
}

/** Ends the open transaction and checks that the blocked records are delivered. */
async function endOpenTransaction(context: ScenarioContext, { topic, first }: Setup): Promise<void> {
  await first.command({ kind: 'commit' });
  await waitForCompletion(context, first, 'CompleteCommit');
  await checkConsumedKeys(context, {
    topic,
    id: 'end',
    uncommitted: 'c-1 c-2 a-1 a-2 p-1 o-1 c-3 p-2',
    committed: 'c-1 c-2 p-1 o-1 c-3 p-2',
  });
  const { lastStableOffset } = await fetchCommitted(context, topic);
  context.check('lsoEnd', { expected: context.endOffset(topic), observed: lastStableOffset });
}

async function checkConsumedKeys(
  context: ScenarioContext,
  expected: {
    readonly topic: string;
    readonly id: string;
    readonly uncommitted: string;
    readonly committed: string;
  },
): Promise<void> {
  const { topic, id } = expected;
  const all = await consumeKeys(context, topic, 'read_uncommitted');
  const committed = await consumeKeys(context, topic, 'read_committed');
  context.check(`${id}Uncommitted`, { expected: expected.uncommitted, observed: all });
  context.check(`${id}Committed`, { expected: expected.committed, observed: committed });
}

/** Returns the response to a read_committed Fetch from the start of partition 0. */
async function fetchCommitted(context: ScenarioContext, topic: string) {
  const body = {
    maxWaitMs: 0,
    minBytes: 0,
    maxBytes: FETCH_BYTES_MAX,
    isolationLevel: READ_COMMITTED,
    topics: [{ topic, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: FETCH_BYTES_MAX }] }],
    forgottenTopicsData: [],
  };
  const { responses } = await context.sendRequest(Fetch, FETCH_VERSION, body, { clientId: 'scenario-fetch' });
  const partition = responses[0]?.partitions[0];
  if (partition === undefined) throw new Error('The Fetch response contains no partition.');
  return partition;
}
