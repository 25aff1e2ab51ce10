/** Tells what happened to one input, from the recorded requests and command results. */
import { joinFirst } from '#core/base/join-first.ts';
import type { Message } from '#core/base/message.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { getCallerOutcome } from '#core/history/request.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { describeFault } from '#core/lab-api/texts/verify-messages.ts';
import { violationMessage } from '#core/lab-api/texts/violation-messages.ts';
import type { Explanation, RecordLocation } from '#core/lab-api/views/verify-views.ts';
import { POINT_APIS } from '../fault-points.ts';
import { isRow } from '../observation.ts';
import type { InjectedFault } from '../trial/schedule-runner.ts';
import { describeInputId } from '../workload.ts';
import { findError, type RecordTrail } from './record-trail.ts';

/** The errors that only make a client wait for a coordinator, as it does without faults. */
const WAITING_ERRORS: readonly (string | undefined)[] = ['CONCURRENT_TRANSACTIONS', 'UNSTABLE_OFFSET_COMMIT'];
const LISTED_IDS_MAX = 8;

type StoryLine = Explanation['story'][number];

/** Returns the story in order. Its last line states the violation. */
export function tellStory(trail: RecordTrail, faults: readonly InjectedFault[]): readonly StoryLine[] {
  const { trial, finding, writes, observations } = trail;
  const faultSeq = faults[0]?.seq ?? 0;
  const lines = [
    ...listProcessLines(trail),
    ...listErrorLines(trail, faultSeq),
    ...listInputLines(trail),
    ...listOutputLines(trail),
    ...listLostWriteLines(trail),
    // A fault without an event of its own has the position of the event before it.
    ...faults.map(({ fault, seq }) => ({
      seq,
      text: violationMessage('verify.story.fault', { fault: describeFault(fault) }),
    })),
  ].sort((a, b) => a.seq - b.seq);
  const lastWrite = writes.findLast(({ isCommitted }) => isCommitted)?.copy;
  const surplusSeq = Math.max(
    lastWrite?.transaction?.completed?.seq ?? lastWrite?.seq ?? 0,
    observations.at(-1)?.seq ?? 0,
  );
  const seq = finding.isMissing || surplusSeq === 0 ? trial.lab.history.last : surplusSeq;
  return [...lines.filter((line) => line.seq <= seq), { seq, text: describeResult(trail) }];
}

function* listProcessLines({ entries, trial }: RecordTrail): Iterable<StoryLine> {
  for (const entry of entries) {
    if (entry.kind !== 'processChanged') continue;
    const { seq, change, instance } = entry;
    if (change === undefined || change === 'restarted' || change === 'failed') continue;
    const kind = change === 'killed' && seq > (trial.restartSeq ?? seq) ? 'stalled' : change;
    yield { seq, text: violationMessage(`verify.story.${kind}`, { instance: instance.clientId }) };
  }
}

/** Yields each kind of error once for each instance, and the transactions that the coordinator aborted. */
function* listErrorLines({ requests, aborts }: RecordTrail, fromSeq: number): Iterable<StoryLine> {
  const failed = requests.flatMap((request) => {
    const { api, clientId, completed } = request;
    const error = findError(request);
    if (
      !completed ||
      completed.seq < fromSeq ||
      !error ||
      WAITING_ERRORS.includes(error) ||
      !POINT_APIS.includes(api)
    )
      return [];
    return { seq: completed.seq, instance: clientId ?? '?', api, error };
  });
  for (const group of Map.groupBy(
    failed,
    ({ instance, api, error }) => `${instance} ${api} ${error}`,
  ).values())
    for (const { seq, ...values } of group.slice(0, 1))
      yield {
        seq,
        text: violationMessage(`verify.story.${group.length > 1 ? 'errors' : 'error'}`, {
          ...values,
          count: group.length,
        }),
      };
  for (const { decision, processId } of aborts)
    if (decision.cause === 'timeout' || decision.cause === 'fence')
      yield {
        seq: decision.seq,
        text: violationMessage(`verify.story.aborted.${decision.cause}`, {
          instance: toProcessLabel(processId) ?? '?',
        }),
      };
}

function* listInputLines({ input, reads, starts, commits }: RecordTrail): Iterable<StoryLine> {
  const record = input?.record;
  if (input === undefined || record === undefined) return;
  for (const start of starts)
    yield { seq: start.seq, text: violationMessage('verify.story.started', locate(start, start.clientId)) };
  for (const [clientId, own] of Map.groupBy(reads, (read) => read.clientId)) {
    const values = { id: input.id, count: own.length, ...locate(record, clientId) };
    for (const { seq } of own.slice(0, 1)) yield { seq, text: violationMessage('verify.story.read', values) };
    for (const { seq } of own.slice(1).slice(-1))
      yield { seq, text: violationMessage('verify.story.readAgain', values) };
  }
  const passing = commits.find(({ offset }) => offset > record.offset);
  const behind = commits.findLast(
    ({ seq, offset }) => offset <= record.offset && seq > (reads[0]?.seq ?? 0) && seq < (reads[1]?.seq ?? 0),
  );
  for (const commit of [behind, passing])
    if (commit)
      yield {
        seq: commit.seq,
        text: violationMessage('verify.story.committed', locate(commit, commit.request?.clientId)),
      };
}

function* listOutputLines(trail: RecordTrail): Iterable<StoryLine> {
  const { finding, sends, writes, omittedWrites: count, observations } = trail;
  const { id } = finding;
  for (const write of writes) {
    const { seq, attempt, append } = write.copy;
    const status = write.isCommitted ? 'Committed' : 'Aborted';
    const line = violationMessage(
      `verify.story.wrote${append.isTransactional ? status : ''}`,
      locate(write, attempt?.request.clientId),
    );
    const hasCount = write === writes[0] && count > 0;
    yield { seq, text: hasCount ? violationMessage('verify.story.omittedWrites', { line, count }) : line };
  }
  if (id === null) return;
  const unstored = sends.filter(({ attempts }) =>
    attempts.every(({ baseOffset }) => baseOffset === undefined),
  );
  for (const { seq, clientId } of unstored.slice(0, 1))
    yield { seq, text: violationMessage('verify.story.unstored', { instance: clientId ?? '?', id }) };
  for (const { seq, observation } of observations)
    yield {
      seq,
      text: violationMessage(`verify.story.command.${observation.kind}`, {
        id,
        instance: observation.clientId,
      }),
    };
}

function* listLostWriteLines({ lostCopies }: RecordTrail): Iterable<StoryLine> {
  for (const { seq, append, attempt } of lostCopies.slice(0, 1)) {
    if (attempt === undefined) continue;
    const { clientId, arrival, completed } = attempt.request;
    const values = locate({ ...append, offset: append.baseOffset }, clientId);
    yield { seq, text: violationMessage('verify.story.wroteLost', values) };
    if (arrival?.acks === 0) yield { seq, text: violationMessage('verify.story.noAck', values) };
    if (arrival?.acks === 1 && completed && getCallerOutcome(attempt.request, PRESENT, attempt.sent) === 'ok')
      yield { seq: completed.seq, text: violationMessage('verify.story.leaderAck', values) };
  }
}

function describeResult({ trial, finding }: RecordTrail): Message {
  const { anomaly, outputs, isMissing, quietMs, rejection } = finding;
  const seconds = Math.round(quietMs / 1000);
  if (rejection !== undefined) return violationMessage('verify.story.rejected', { line: rejection, seconds });
  if (anomaly === 'stuck')
    return violationMessage('verify.story.stuck', { instance: trial.current.clientId, seconds });
  if (finding.id === null)
    return violationMessage(isMissing ? 'verify.story.less' : 'verify.story.more', { seconds });
  const id = describeInputId(finding.id, trial.context);
  if (anomaly === 'reordered' || anomaly === 'aborted-read')
    return violationMessage(`verify.story.${anomaly}`, { id });
  const places = trial.context.workload.outputs.map(({ name: topic }) => {
    const count = outputs.filter((each) => each.topic === topic).length;
    return violationMessage('verify.story.inTopic', { count, topic });
  });
  if (trial.rows)
    places.push(violationMessage('verify.story.inRows', { count: outputs.filter(isRow).length }));
  const counts = places.reduce((first, second) => violationMessage('verify.story.list', { first, second }));
  const result = violationMessage(isMissing ? 'verify.story.missing' : 'verify.story.surplus', {
    id,
    counts,
    seconds,
  });
  const ids = [finding, ...finding.others].map((each) => each.id);
  if (ids.length === 1) return result;
  const others = joinFirst(
    ids.slice(1).map((id) => id ?? ''),
    LISTED_IDS_MAX - 1,
  );
  return violationMessage('verify.story.others', { result, count: ids.length, others });
}

function locate(record: RecordLocation, clientId: string | null | undefined) {
  return { instance: clientId ?? '?', partition: partitionName(record), offset: record.offset };
}
