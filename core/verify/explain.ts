/** Explains a violation from a trial's history: what happened to one record and, where the requests prove it, why. */
import type { Message } from '#core/base/message.ts';
import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
import type { DeliveryFinding } from '#core/checks/check-delivery.ts';
import { getFate } from '#core/history/batch.ts';
import type { Attempt, Copy, Request } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { describeFault, verifyMessage } from '#core/lab-api/verify-messages.ts';
import type { Anomaly, Explanation, RecordLocation } from '#core/lab-api/views/verify-views.ts';
import type { InjectedFault } from './trial/schedule-runner.ts';
import type { Trial } from './trial/trial.ts';
import type { WrittenInput } from './trial/trial-topics.ts';
import { findInputIds } from './workload.ts';

const WRITES_MAX = 6;
const LESSONS_BY_CAUSE = {
  readUncommitted: 'read-committed',
  swallowedFencing: 'zombie-producer',
  separateOutputs: 'atomic-writes',
  noIdempotence: 'idempotence',
  noTransaction: 'exactly-once',
  offsetsOutside: 'exactly-once',
  offsetBehind: 'exactly-once',
  unfencedZombie: 'zombie-producer',
  repeatedCommit: 'transaction-protocol',
  noRewind: 'exactly-once',
  earlyCommit: 'lost-records',
  reusedSequence: 'idempotence',
  weakAcks: 'leader-failure',
} as const;
const LESSONS_BY_ANOMALY: Record<Anomaly, string> = {
  lost: 'lost-records',
  duplicate: 'duplicates',
  'aborted-read': 'read-committed',
  partial: 'atomic-writes',
  reordered: 'ordering',
  stuck: 'zombie-producer',
  'check-failed': 'exactly-once',
};

type Cause = keyof typeof LESSONS_BY_CAUSE;
type StoryLine = Explanation['story'][number];
type Commit = Extract<Entry, { kind: 'offsetCommitted' }>;

/** The part of a history that concerns one finding. */
interface RecordTrail {
  readonly trial: Trial;
  readonly entries: readonly Entry[];
  readonly requests: readonly Request[];
  readonly input: WrittenInput | undefined;
  /** The first delivery of the input to each instance. */
  readonly reads: Copy['reads'];
  /** Its output records, including aborted ones, in order of writing. */
  readonly writes: readonly (RecordLocation & { readonly copy: Copy; readonly isCommitted: boolean })[];
  /** The offset commits of its partition that took effect. */
  readonly commits: readonly Commit[];
}

/** @param rejection The first line of the user's check, if that found the violation. */
export function explain(
  trial: Trial,
  faults: readonly InjectedFault[],
  finding: DeliveryFinding,
  rejection?: string,
): Explanation {
  const { anomaly } = finding;
  const trail = collectTrail(trial, finding);
  const { input } = trail;
  const cause = rejection === undefined ? findCause(anomaly, trail) : undefined;
  const lines = [
    ...faults.map(({ fault, seq }) => ({
      seq,
      text: verifyMessage('verify.story.fault', { fault: describeFault(fault) }),
    })),
    ...listProcessLines(trail),
    ...listRecordLines(trail),
  ].sort((a, b) => a.seq - b.seq);
  const lastWrite = finding.isMissing
    ? undefined
    : trail.writes.findLast(({ isCommitted }) => isCommitted)?.copy;
  const seq = lastWrite?.transaction?.completed?.seq ?? lastWrite?.seq ?? trial.lab.history.last;
  const text =
    rejection === undefined
      ? describeResult(finding, trail)
      : verifyMessage('verify.story.rejected', { line: rejection });
  return {
    anomaly,
    headline: verifyMessage(`verify.headline.${anomaly}`),
    input: input === undefined ? null : { ...toLocation(input), id: input.id },
    outputs: finding.outputs.slice(-WRITES_MAX).map(toLocation),
    story: [...lines.filter((line) => line.seq <= seq), { seq, text }],
    cause: cause ? verifyMessage(`verify.cause.${cause}`) : null,
    fix: cause ? verifyMessage(`verify.fix.${cause}`) : null,
    lesson: cause ? LESSONS_BY_CAUSE[cause] : LESSONS_BY_ANOMALY[anomaly],
    applicationOutput: trial.instances.flatMap(({ lastLines }) => lastLines),
  };
}

function collectTrail(trial: Trial, { id, outputs }: DeliveryFinding): RecordTrail {
  const entries = trial.lab.history.listEntries();
  const copies = entries.flatMap((entry) => (entry.kind === 'appended' ? entry.copy : []));
  const findCopy = (record: RecordLocation) =>
    copies.findLast(
      ({ append }) =>
        isSamePartition(append, record) &&
        append.baseOffset <= record.offset &&
        record.offset <= append.lastOffset,
    );
  const input = trial.topics.inputs.find((record) => record.id === id);
  const aborted = trial.topics.records.filter(
    (record) => !record.isCommitted && findInputIds(record).includes(id ?? ''),
  );
  const writes = [
    ...aborted.slice(0, 2),
    ...outputs.slice(-WRITES_MAX).map((record) => ({ ...record, isCommitted: true })),
  ]
    .flatMap((record) => {
      const copy = findCopy(record);
      return copy === undefined ? [] : { ...record, copy };
    })
    .sort((a, b) => a.copy.seq - b.copy.seq);
  const commits = entries
    .filter((entry) => entry.kind === 'offsetCommitted')
    .filter((commit) => input !== undefined && isSamePartition(commit, input))
    .filter(
      ({ isPending, request }) =>
        !isPending ||
        copies.some(({ frame, transaction }) => frame === request?.frame && transaction?.decision?.isCommit),
    );
  const requests = entries.flatMap((entry) =>
    entry.kind === 'requestReceived' && entry.request.process !== null ? entry.request : [],
  );
  return { trial, entries, requests, input, reads: (input && findCopy(input)?.reads) ?? [], writes, commits };
}

function findCause(anomaly: Anomaly, trail: RecordTrail): Cause | undefined {
  const { trial, requests, writes } = trail;
  if (anomaly === 'stuck') return 'swallowedFencing';
  // Several causes rest on the absence of a request.
  if (!trial.lab.history.isComplete) return undefined;
  if (anomaly === 'duplicate') return findDuplicateCause(trail);
  if (anomaly === 'lost') return findLossCause(trail);
  if (anomaly === 'aborted-read')
    return requests.some(({ completed }) => completed?.data.fetched?.isReadCommitted === false)
      ? 'readUncommitted'
      : undefined;
  if (anomaly === 'reordered')
    return writes.every(({ copy }) => copy.append.producerId < 0) ? 'noIdempotence' : undefined;
  return anomaly === 'partial' ? 'separateOutputs' : undefined;
}

function findDuplicateCause({ trial, requests, input, writes, commits }: RecordTrail): Cause | undefined {
  const committed = writes.filter(({ isCommitted }) => isCommitted).map(({ copy }) => copy);
  const [first, last] = [committed[0], committed.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const writers = trial.instances.filter(({ clientId }) =>
    committed.some(({ attempt }) => attempt?.request.clientId === clientId),
  );
  if (
    first !== last &&
    writers.length === 1 &&
    last.append.producerId < 0 &&
    first.attempt?.batch === last.attempt?.batch
  )
    return 'noIdempotence';
  if (!first.append.isTransactional) return 'noTransaction';
  if (!requests.some(({ api }) => api === 'TxnOffsetCommit')) return 'offsetsOutside';
  if (input === undefined) return undefined;
  const own = commits.findLast(({ request }) =>
    first.transaction?.copies.some(({ frame }) => frame === request?.frame),
  );
  if (own === undefined) return undefined;
  if (own.offset <= input.offset) return 'offsetBehind';
  if (writers.length === 1) return first.transaction === last.transaction ? undefined : 'repeatedCommit';
  const hasTwoIds = first.transaction?.transactionalId !== last.transaction?.transactionalId;
  return hasTwoIds && writers.some((writer) => trial.traffic.getActivity(writer).omitsGeneration)
    ? 'unfencedZombie'
    : undefined;
}

function findLossCause({ requests, input, reads, commits }: RecordTrail): Cause | undefined {
  const commit = input && commits.find(({ offset }) => offset > input.offset);
  const read = reads.find(({ clientId }) => clientId === commit?.request?.clientId);
  if (input === undefined || commit === undefined || read === undefined) return undefined;
  const isLostWithWeakAcks = ({ arrival, attempts }: Request) =>
    arrival?.acks !== -1 && attempts.some(({ batch }) => getFate(batch, PRESENT).outcome === 'lost');
  if (requests.some(isLostWithWeakAcks)) return 'weakAcks';
  const isWronglyDeduplicated = ({ batch, original }: Attempt) =>
    original?.attempt !== undefined && original.attempt.batch !== batch;
  if (requests.some(({ attempts }) => attempts.some(isWronglyDeduplicated))) return 'reusedSequence';
  if (!commit.isPending) return 'earlyCommit';
  const between = requests.filter(
    ({ clientId, seq }) => clientId === read.clientId && read.seq < seq && seq < commit.seq,
  );
  const isReadAgain = between.some(({ completed }) =>
    completed?.data.fetched?.ranges.some(
      (range) => isSamePartition(range, input) && range.fromOffset <= input.offset,
    ),
  );
  return !isReadAgain && between.some(({ arrival }) => arrival?.isCommit === false) ? 'noRewind' : undefined;
}

function* listProcessLines({ entries, trial }: RecordTrail): Iterable<StoryLine> {
  for (const entry of entries) {
    if (entry.kind !== 'processChanged') continue;
    const { seq, change, instance } = entry;
    if (change === undefined || change === 'restarted' || change === 'failed') continue;
    yield { seq, text: verifyMessage(`verify.story.${change}`, { instance: instance.clientId }) };
  }
  const { fenced } = trial.activity;
  if (fenced)
    yield {
      seq: fenced.seq,
      text: verifyMessage('verify.story.fenced', { instance: trial.current.clientId, error: fenced.error }),
    };
}

function* listRecordLines({ input, reads, writes, commits }: RecordTrail): Iterable<StoryLine> {
  const locate = (record: RecordLocation, clientId: string | null | undefined) => ({
    instance: clientId ?? '?',
    partition: partitionName(record),
    offset: record.offset,
  });
  for (const write of writes) {
    const { seq, attempt, append } = write.copy;
    const status = write.isCommitted ? 'Committed' : 'Aborted';
    yield {
      seq,
      text: verifyMessage(
        `verify.story.wrote${append.isTransactional ? status : ''}`,
        locate(write, attempt?.request.clientId),
      ),
    };
  }
  if (input === undefined) return;
  for (const { seq, clientId } of reads)
    yield { seq, text: verifyMessage('verify.story.read', { id: input.id, ...locate(input, clientId) }) };
  const passing = commits.find(({ offset }) => offset > input.offset);
  const behind = commits.findLast(
    ({ seq, offset }) => offset <= input.offset && seq > (reads[0]?.seq ?? 0) && seq < (reads[1]?.seq ?? 0),
  );
  for (const commit of [behind, passing])
    if (commit)
      yield {
        seq: commit.seq,
        text: verifyMessage('verify.story.committed', locate(commit, commit.request?.clientId)),
      };
}

function describeResult(
  { anomaly, id, outputs, isMissing }: DeliveryFinding,
  { trial }: RecordTrail,
): Message {
  if (anomaly === 'stuck')
    return verifyMessage('verify.story.stuck', {
      instance: trial.current.clientId,
      seconds: Math.round(trial.quietMs / 1000),
    });
  if (id === null) return verifyMessage(isMissing ? 'verify.story.less' : 'verify.story.more');
  if (anomaly === 'reordered' || anomaly === 'aborted-read')
    return verifyMessage(`verify.story.${anomaly}`, { id });
  const counts = trial.context.workload.outputs
    .map(({ name }) => `${name}: ${outputs.filter(({ topic }) => topic === name).length}`)
    .join(', ');
  return verifyMessage(isMissing ? 'verify.story.missing' : 'verify.story.surplus', { id, counts });
}

function toLocation({ topic, partition, offset }: RecordLocation): RecordLocation {
  return { topic, partition, offset };
}
