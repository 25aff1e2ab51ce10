/** Reads the result of an experiment's run. The counts come from the history, so they do not need the logs. */
import { isExternalProcess } from '#core/base/external-process.ts';
import { groupBy } from '#core/base/group-by.ts';
import type { Task } from '#core/base/task.ts';
import { getFate } from '#core/history/batch.ts';
import type { Attempt, Copy } from '#core/history/entities.ts';
import { listOutputTopics } from '#core/history/handlers/processes.ts';
import type { Partition } from '#core/history/partition.ts';
import { isBy, type Seq } from '#core/history/timeline.ts';
import { isEndedLate } from '#core/history/transaction.ts';
import { readBatchRange } from '#core/inspect/pages/read-page.ts';
import { previewTogether } from '#core/inspect/record-views.ts';
import type { Experiment } from '#core/lab-api/experiment/experiment.ts';
import {
  RESULT_LIMITS,
  type ResultBatch,
  type ResultProducer,
  type RunResult,
  type TopicResult,
} from '#core/lab-api/experiment/run-result.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { toDeliveryProducer } from '#core/lab-api/views/delivery-views.ts';
import type { LabState } from '../sources/lab-state.ts';
import type { Source } from '../sources/source.ts';
import { clipBatch } from '../views/lane-views.ts';
import { toProcessView } from '../views/process-views.ts';
import { countRetried, findRepeats, type Write } from './run-result-repeats.ts';

type Client = Pick<Write, 'letter' | 'family'>;

/** The part of a lab's state that an experiment produced. */
interface Run extends LabState {
  readonly afterSeq: Seq;
  /** By label. */
  readonly clients: ReadonlyMap<string, Client>;
  readonly task: Task;
}

/** Records of one attempt that a finding is about. */
type Faulty = { readonly attempt: Attempt | undefined; readonly indexes: readonly number[] };

/**
 * Returns what an experiment's clients had written at a source's position.
 * @param rename Returns the letter under which the result lists a client.
 */
export async function readRunResult(
  { state }: Source,
  { steps }: Experiment,
  task: Task,
  rename = (label: string) => label,
): Promise<RunResult> {
  if (state === undefined) return { topics: [] };
  const afterSeq = Math.min(...steps.map(({ seq }) => seq));
  const clients = new Map<string, Client>();
  for (const { call, input, started } of steps) {
    const first = call === 'producers.startSecondInstance' ? clients.get(input.process) : undefined;
    for (const letter of started)
      clients.set(letter, { letter: rename(letter), family: first?.family ?? letter });
  }
  const names = new Set(steps.flatMap(({ topics }) => topics.map(({ name }) => name)));
  const existing = state.listTopics().filter(({ name }) => names.has(name));
  const topics: TopicResult[] = [];
  for (const { name, partitionCount } of existing.slice(0, RESULT_LIMITS.topics))
    topics.push({ partitionCount, ...(await readTopic({ ...state, afterSeq, clients, task }, name)) });
  return { topics };
}

async function readTopic(run: Run, topic: string): Promise<Omit<TopicResult, 'partitionCount'>> {
  const { history, at, afterSeq } = run;
  const logs = history.partitions.list(at).filter((each) => each.topic === topic);
  const writes = logs
    .flatMap((log) => log.read(at).flatMap((copy) => toWrite(run, copy) ?? []))
    .sort((a, b) => a.copy.seq - b.copy.seq);
  const delivered = writes.filter(({ copy }) => isDelivered(run, copy));
  const { repeats, mayRepeat } = findRepeats(delivered, at);
  const attempts = listAttempts(run, topic);
  const faults = {
    lost: [...new Map(attempts.map((each) => [each.batch, each])).values()]
      .filter(({ batch }) => getFate(batch, at).outcome === 'lost')
      .map(toFaulty),
    endedLate: writes.flatMap(({ copy }) => (hasLateEnd(copy, at) ? toFaulty(copy.attempt) : [])),
    repeated: [...repeats].map(([{ attempt }, indexes]) => ({ attempt, indexes: [...indexes] })),
  };
  const hasDeletedRecords = history.partitions.listDeletions().some((each) => each.topic === topic);
  const toFinding = (faulty: readonly Faulty[]) => ({
    count: countFaulty(faulty),
    examples: (hasDeletedRecords ? [] : faulty)
      .flatMap(({ attempt, indexes }) => indexes.flatMap((index) => attempt?.sent.records[index] ?? []))
      // The history's previews of long values can all read alike.
      .filter(({ key, value }) => (key ?? value)?.includes('…') === false)
      .slice(0, RESULT_LIMITS.examples),
  });
  const partitions = [];
  const written = [...attempts.map(({ sent }) => sent), ...writes.map(({ copy }) => copy.append)];
  for (const number of new Set(written.map(({ partition }) => partition))) {
    const isHere = ({ copy }: Write) => copy.append.partition === number;
    const own = writes.filter(isHere);
    const faulty = Object.values(faults).flatMap((all) =>
      all.filter(({ attempt }) => attempt?.sent.partition === number),
    );
    const log = logs.find(({ partition }) => partition === number);
    partitions.push({
      partition: number,
      tally: toTally(own, at),
      recordCount: countRecords(own),
      faultCount: countFaulty(faulty),
      receivedCount: countRecords(delivered.filter(isHere)),
      ...(await readLogEnd(run, log, own, repeats)),
    });
    await run.task.yieldIfDue();
  }
  return {
    topic,
    producers: listProducers(run, topic, writes, attempts),
    tally: toTally(writes, at),
    receivedCount: countRecords(delivered),
    findings: {
      lost: toFinding(faults.lost),
      endedLate: toFinding(faults.endedLate),
      repeated: toFinding(faults.repeated),
    },
    isComplete:
      (history.isComplete || history.first <= afterSeq) &&
      logs.every(({ skippedSeq }) => (skippedSeq.at(at) ?? 0) <= afterSeq),
    mayRepeat,
    hasKeylessRecords: attempts.some(({ sent }) => sent.records.some(({ key }) => key === null)),
    hasDeletedRecords,
    partitions: partitions.slice(0, RESULT_LIMITS.partitions),
  };
}

/** Returns undefined for a client that is not the experiment's. */
function findClient({ clients }: Run, processId: string | null | undefined): Client | undefined {
  return processId && !isExternalProcess(processId) ? clients.get(toProcessLabel(processId)) : undefined;
}

function toWrite(run: Run, copy: Copy): Write | undefined {
  const request = copy.attempt?.request;
  const client = findClient(run, request?.processId);
  if (!request?.processId || client === undefined || copy.seq <= run.afterSeq) return undefined;
  const launchSeq = run.history.processes.find(request.processId, request.seq)?.launchSeq ?? 0;
  return { copy, ...client, launchSeq };
}

/** Includes the batches that no broker stored. */
function listAttempts(run: Run, topic: string): readonly Attempt[] {
  const { history, at } = run;
  const afterSeq = Math.max(run.afterSeq, history.partitions.findCreation(topic, at) ?? 0);
  return history
    .listEntries(at)
    .flatMap((entry) =>
      entry.kind === 'requestReceived' && entry.seq > afterSeq ? entry.request.attempts : [],
    )
    .filter(({ sent, request }) => sent.topic === topic && findClient(run, request.processId));
}

function isDelivered({ metadata, at }: Run, copy: Copy): boolean {
  const lastStableOffset = metadata.partition(copy.partition)?.lastStableOffset ?? Infinity;
  const status = copy.partition.getStatus(copy, at);
  return (status === 'plain' || status === 'committed') && copy.append.lastOffset < lastStableOffset;
}

function hasLateEnd({ transaction }: Copy, at: Seq): boolean {
  return transaction !== undefined && isBy(transaction.decision, at) && isEndedLate(transaction);
}

function toFaulty(attempt: Attempt | undefined): Faulty {
  return { attempt, indexes: [...Array(attempt?.sent.recordCount ?? 0).keys()] };
}

function countFaulty(faulty: readonly Faulty[]): number {
  return faulty.reduce((sum, { indexes }) => sum + indexes.length, 0);
}

function countRecords(writes: readonly Write[]): number {
  return writes.reduce((sum, { copy }) => sum + copy.append.recordCount, 0);
}

function toTally(writes: readonly Write[], at: Seq): string {
  const groups = groupBy(writes, ({ copy, letter }) => `${letter} ${copy.partition.getStatus(copy, at)}`);
  return String([...groups].map(([name, group]) => `${name} ${countRecords(group)}`).sort());
}

function listProducers(
  run: Run,
  topic: string,
  writes: readonly Write[],
  attempts: readonly Attempt[],
): readonly ResultProducer[] {
  const { history, at } = run;
  const rejected = attempts.flatMap(({ sent }) => sent.partition);
  const rejectedWrites = [...new Set(rejected)]
    .flatMap((partition) => history.rejections.list({ topic, partition }, at))
    .filter(({ seq }) => seq > run.afterSeq);
  const batches = writes.map(({ copy }) => ({
    processId: copy.attempt?.request.processId ?? null,
    verdict: copy.partition.getStatus(copy, at),
  }));
  return history.processes
    .list(at)
    .filter((each) => findClient(run, each.id) && listOutputTopics(each).includes(topic))
    .slice(-RESULT_LIMITS.producers)
    .map((process) => {
      const arrival = attempts.findLast(({ request }) => request.processId === process.id)?.request.arrival;
      return {
        ...toDeliveryProducer(toProcessView(process, run), { rejectedWrites, batches }),
        id: findClient(run, process.id)?.letter ?? '',
        ...(arrival?.acks !== undefined && {
          writes: { acks: arrival.acks, isIdempotent: arrival.producerId >= 0 },
        }),
      };
    });
}

/** Returns the last of the experiment's offsets in a partition, with the markers of its transactions. */
async function readLogEnd(
  run: Run,
  log: Partition | undefined,
  writes: readonly Write[],
  repeats: ReadonlyMap<Copy, ReadonlySet<number>>,
) {
  const { metadata, logs, at, task } = run;
  const letters = new Map(writes.map(({ copy, letter }) => [copy, letter]));
  const transactions = new Set(writes.flatMap(({ copy }) => copy.transaction ?? []));
  const copies = (log?.read(at) ?? []).filter(
    (copy) => letters.has(copy) || (copy.transaction && transactions.has(copy.transaction)),
  );
  const state = log && metadata.partition(log);
  const endOffset = (copies.at(-1)?.append.lastOffset ?? -1) + 1;
  const startOffset = Math.min(
    endOffset,
    Math.max(copies[0]?.append.baseOffset ?? 0, state?.logStartOffset ?? 0),
  );
  const fromOffset = Math.max(startOffset, endOffset - RESULT_LIMITS.offsets);
  const range = { fromOffset, untilOffset: endOffset - 1 };
  const read =
    state && fromOffset < endOffset ? await readBatchRange(await logs.openPartition(log), range, task) : [];
  const views = read.map((view) => clipBatch(view, fromOffset));
  const batches = views.map(previewTogether(views)).flatMap((view): ResultBatch[] => {
    const copy = copies.findLast(({ append }) => append.baseOffset === view.baseOffset);
    if (copy === undefined) return [];
    const { baseOffset, lastOffset, producerId, producerEpoch, baseSequence, markerOffset } = view;
    return [
      {
        ...{ baseOffset, lastOffset, producerId, producerEpoch, baseSequence, markerOffset },
        coordinatorEpoch: copy.append.coordinatorEpoch,
        writer: letters.get(copy) ?? null,
        verdict: copy.partition.getStatus(copy, at),
        transactionFirstOffset: view.transactionFirstOffset,
        retriedCount: countRetried(copy, at),
        isEndedLate: hasLateEnd(copy, at),
        records: view.records.map(({ offset, key, value, isCompared }) => ({
          ...{ offset, key, value, isCompared },
          isRepeat: repeats.get(copy)?.has(offset - baseOffset) ?? false,
        })),
      },
    ];
  });
  const lastStableOffset = Math.min(endOffset, state?.lastStableOffset ?? endOffset);
  return { startOffset, fromOffset, lastStableOffset, endOffset, batches };
}
