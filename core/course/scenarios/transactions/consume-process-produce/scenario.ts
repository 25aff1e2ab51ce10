import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { PipelineResult } from '#core/lab/clients/producers/pipeline.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { ScenarioFailure } from '#core/lab/runs/scenarios/scenario-run.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import { consumeKeys, formatStoredKeys, listMarkers } from '../../../steps/log-contents.ts';
import { formatResponseCode, waitForCompletion } from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

const INPUT_KEYS = ['o-1', 'o-2', 'o-3', 'o-4', 'o-5', 'o-6'];
/** The last single-group version of OffsetFetch. It supports requireStable. */
const OFFSET_FETCH_VERSION = 7;

/**
 * Claim C42: committing outputs and offsets in one transaction gives exactly-once results despite a crash between
 * produce and commit.
 */
export const consumeProcessProduce: Scenario = {
  id: 'consume-process-produce',
  chapter: 'transactions',
  claims: ['C42'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['firstRound', 'crash', 'restart', 'without'],
  text,
  run,
};

/** The application's settings, which stay the same across restarts. */
interface Application {
  readonly input: string;
  readonly output: string;
  readonly groupId: string;
  readonly recordsPerRound: number;
  readonly transactionalId: string | null;
}

async function run(context: ScenarioContext): Promise<void> {
  const input = await context.createTopic('input');
  const output = await context.createTopic('output');
  const transactionalId = context.addPrefix('pipeline');
  const recordsPerRound = 2;
  const application = {
    input,
    recordsPerRound,
    output,
    groupId: context.addPrefix('pipeline'),
    transactionalId,
  };
  const nonTransactional = {
    input,
    recordsPerRound,
    output: await context.createTopic('plain'),
    groupId: context.addPrefix('pipeline-non-transactional'),
    transactionalId: null,
  };
  const { process, nonTransactionalProcess } = await context.step('firstRound', async () => {
    const started = {
      process: await runFirstRound(context, application),
      nonTransactionalProcess: await start(context, nonTransactional),
    };
    await runRound(started.nonTransactionalProcess, nonTransactional, true);
    return started;
  });
  await context.step('crash', async () => {
    await crash(context, process, application);
    await runRound(nonTransactionalProcess, nonTransactional, false);
    await nonTransactionalProcess.kill();
  });
  await context.step('restart', () => restart(context, process, application));
  await context.step('without', () =>
    restartWithoutTransaction(context, nonTransactionalProcess, nonTransactional),
  );
}

async function runFirstRound(context: ScenarioContext, application: Application): Promise<LabProcess> {
  const { input, output, groupId } = application;
  await context.lab.writeSeedRecords(
    input,
    INPUT_KEYS.map((key) => ({ partition: 0, key, value: key })),
  );
  const process = await start(context, application);
  const { keys, nextOffsets } = await runRound(process, application, true);
  await waitForCompletion(context, process);
  context.check('firstOutput', { expected: 'o-1 o-2', observed: formatStoredKeys(context, output) });
  context.check('firstRead', { expected: 'o-1 o-2', observed: keys });
  context.check('firstOffset', {
    expected: nextOffsets[0],
    observed: (await fetchCommittedOffset(context, groupId, input)).offset,
  });
  return process;
}

/** Kills the process after it has written its outputs and sent its offsets, but before it commits. */
async function crash(context: ScenarioContext, process: LabProcess, application: Application): Promise<void> {
  const { input, output, groupId, transactionalId } = application;
  const mark = context.mark();
  await runRound(process, application, false);
  await process.kill();
  context.check('written', {
    expected: 'o-1 o-2 o-3 o-4',
    observed: formatStoredKeys(context, output),
    process,
  });
  const sent = context
    .events(mark)
    .flatMap((event) => (event.type === 'group.offsetCommitted' ? [event.data] : []))
    .filter((offset) => offset.groupId === groupId && offset.producerId >= 0);
  context.check('offsetSent', { expected: 4, observed: sent.at(-1)?.offset });
  const { offset } = await fetchCommittedOffset(context, groupId, input);
  context.check('offsetKept', { expected: 2, observed: offset, transactionalId });
  const { error } = await fetchCommittedOffset(context, groupId, input, true);
  context.check('unstable', { expected: formatResponseCode(88), observed: formatResponseCode(error) });
}

/** Starts a new instance, which aborts the open transaction and resumes from the committed offset. */
async function restart(
  context: ScenarioContext,
  process: LabProcess,
  application: Application,
): Promise<void> {
  const { input, output, groupId } = application;
  await context.restartProducer(process);
  const [, aborted] = listMarkers(context, output, 0);
  context.check('aborted', { expected: 'ABORT', observed: aborted?.type, process });
  const replayed = await runRound(process, application, true);
  context.check('readAgain', { expected: 'o-3 o-4', observed: replayed.keys });
  await processRemaining(process, application, replayed);
  await waitForCompletion(context, process);
  const committed = await consumeKeys(context, output, 'read_committed');
  const all = await consumeKeys(context, output, 'read_uncommitted');
  context.check('exactlyOnce', { expected: INPUT_KEYS, observed: committed });
  context.check('attempts', { expected: 'o-1 o-2 o-3 o-4 o-3 o-4 o-5 o-6', observed: all });
  context.check('offsetMoved', {
    expected: INPUT_KEYS.length,
    observed: (await fetchCommittedOffset(context, groupId, input)).offset,
  });
}

/** Restarts the non-transactional application, which commits its offsets after its outputs. */
async function restartWithoutTransaction(
  context: ScenarioContext,
  process: LabProcess,
  application: Application,
): Promise<void> {
  await context.restartProducer(process);
  await processRemaining(process, application, await runRound(process, application, true));
  const keys = await consumeKeys(context, application.output, 'read_committed');
  context.check('duplicates', {
    expected: 'o-1 o-2 o-3 o-4 o-3 o-4 o-5 o-6',
    observed: keys,
    process,
  });
}

function start(context: ScenarioContext, { output, transactionalId }: Application): Promise<LabProcess> {
  return context.startReadyProducer({ name: 'pipeline', topic: output, transactionalId });
}

async function runRound(
  process: LabProcess,
  { input, groupId, recordsPerRound }: Application,
  shouldCommit: boolean,
): Promise<PipelineResult> {
  const plan = { input, groupId, count: recordsPerRound, shouldCommit };
  return (await process.request({ kind: 'pipeline', plan })) as PipelineResult;
}

/** Commits the rounds that follow `last`, up to the end of the input. */
async function processRemaining(
  process: LabProcess,
  application: Application,
  last: PipelineResult,
): Promise<void> {
  for (
    let offset = last.nextOffsets[0] ?? 0;
    offset < INPUT_KEYS.length;
    offset += application.recordsPerRound
  )
    await runRound(process, application, true);
}

/** Fetches a group's committed offset for partition 0. Set `requireStable` to fetch it as a consumer does. */
async function fetchCommittedOffset(
  context: ScenarioContext,
  groupId: string,
  topic: string,
  requireStable = false,
): Promise<{ readonly offset: number; readonly error: number }> {
  const { topics } = await context.sendRequest(OffsetFetch, OFFSET_FETCH_VERSION, {
    groupId,
    topics: [{ name: topic, partitionIndexes: [0] }],
    groups: [],
    requireStable,
  });
  const partition = topics?.[0]?.partitions[0];
  if (partition === undefined)
    throw new ScenarioFailure(`OffsetFetch returned no partition for group ${groupId}.`);
  return { offset: partition.committedOffset, error: partition.errorCode };
}
