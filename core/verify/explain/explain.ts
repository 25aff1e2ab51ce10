/** Explains a violation from a trial's history: what happened to one record and, where the requests prove it, why. */
import type { Message } from '#core/base/message.ts';
import type { LessonId } from '#core/lab-api/course-outline.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { type Cause, describeFix, violationMessage } from '#core/lab-api/texts/violation-messages.ts';
import type {
  Anomaly,
  ApplicationLine,
  Explanation,
  RecordLocation,
} from '#core/lab-api/views/verify-views.ts';
import type { Baseline } from '../baseline.ts';
import { isRow } from '../observation.ts';
import type { Finding } from '../trial/evidence.ts';
import type { InjectedFault } from '../trial/schedule-runner.ts';
import type { Trial } from '../trial/trial.ts';
import { findCause } from './causes.ts';
import { collectTrail, type RecordTrail } from './record-trail.ts';
import { tellStory } from './story.ts';

const OUTPUT_LINES = { beforeFault: 5, afterFault: 35 };
const LESSONS_BY_CAUSE: Record<Cause, LessonId> = {
  readUncommitted: 'read-committed',
  ignoresAborts: 'read-committed',
  swallowedFencing: 'transaction-timeout',
  separateOutputs: 'atomic-writes',
  dualWrite: 'kafka-and-database',
  noIdempotence: 'idempotence',
  noTransaction: 'exactly-once',
  noUniqueKey: 'kafka-and-database',
  resent: 'duplicates',
  offsetsOutside: 'exactly-once',
  offsetBehind: 'exactly-once',
  unfencedZombie: 'complete-program',
  stalePosition: 'consumer-groups',
  repeatedCommit: 'transaction-protocol',
  noRewind: 'complete-program',
  noRewindAfterBrokerAbort: 'transaction-timeout',
  startsAtLatest: 'consumer-groups',
  skippedAfterRetries: 'failing-record',
  commitAfterFailedSend: 'lost-records',
  commitBeforeAck: 'lost-records',
  commitBeforeStore: 'kafka-and-database',
  commitOnShutdown: 'consumer-groups',
  skippedRedelivery: 'kafka-and-database',
  commitAfterDatabaseFailure: 'failing-record',
  commitWithoutDatabaseResponse: 'kafka-and-database',
  repeatedStatement: 'kafka-and-database',
  acceptedAfterDatabaseFailure: 'kafka-and-database',
  earlyCommit: 'lost-records',
  acceptedBeforeAck: 'lost-records',
  acceptedAfterFailedSend: 'lost-records',
  reusedSequence: 'idempotence',
  weakAcks: 'leader-failure',
};
const LESSONS_BY_ANOMALY: Record<Anomaly, LessonId> = {
  lost: 'lost-records',
  duplicate: 'duplicates',
  'aborted-read': 'read-committed',
  partial: 'atomic-writes',
  reordered: 'ordering',
  stuck: 'transaction-timeout',
  'check-failed': 'exactly-once',
};

/** Returns the story, the cause and the fix of a finding. */
export async function explain(
  trial: Trial,
  baseline: Baseline,
  faults: readonly InjectedFault[],
  finding: Finding,
): Promise<Explanation> {
  const { anomaly } = finding;
  const trail = await findTrail(trial, baseline, finding);
  const { input } = trail;
  const cause = findCause(trail);
  return {
    anomaly,
    headline: violationMessage(`verify.headline.${anomaly}`),
    input: input?.record ? { ...toLocation(input.record), id: input.id } : null,
    outputs: finding.outputs.filter((each) => !isRow(each)).map(toLocation),
    story: tellStory(trail, faults),
    cause: cause ? violationMessage(`verify.cause.${cause}`) : null,
    fix: cause ? findFix(trial, cause) : null,
    lesson: cause ? LESSONS_BY_CAUSE[cause] : LESSONS_BY_ANOMALY[anomaly],
    applicationOutput: listLinesAround(trail, faults[0]?.seq ?? 0),
  };
}

/** Returns the records to mark: those of the explained input, and the outputs of the other inputs with the same anomaly. */
export function listViolatingRecords(
  { id, anomaly, rejection, others }: Finding,
  { input, outputs }: Explanation,
): readonly RecordLocation[] {
  const ofOthers = others
    .flatMap((other) => other.outputs)
    .filter((each) => !isRow(each))
    .map(toLocation);
  // Without IDs, the outputs can be all totals of a key, and it is unknown which of them are wrong.
  if (id === null && rejection === undefined && anomaly !== 'stuck') return ofOthers;
  return [...(outputs.length === 0 && input !== null ? [input] : outputs), ...ofOthers];
}

/** Without IDs, a loss is told about the first input that the application's Fetch and commit requests show to be skipped. */
async function findTrail(trial: Trial, baseline: Baseline, finding: Finding): Promise<RecordTrail> {
  const { assigned, submitted } = trial.input;
  if (finding.id === null && finding.anomaly === 'lost')
    for (const input of assigned) {
      const trail = await collectTrail(trial, baseline, finding, input);
      if (findCause(trail) !== undefined) return trail;
    }
  return collectTrail(
    trial,
    baseline,
    finding,
    submitted.find(({ id }) => id === finding.id),
  );
}

/** Confluent's clients for Python, Go, .NET and JavaScript report their own names, and are built on librdkafka. */
function findFix({ instances, traffic }: Trial, cause: Cause): Message {
  const software = instances.map((instance) => traffic.getActivity(instance).software).find(Boolean) ?? '';
  if (software.startsWith('apache-kafka-java')) return describeFix(cause, 'spring');
  return describeFix(cause, /^(librdkafka|confluent-kafka-)/.test(software) ? 'librdkafka' : undefined);
}

/** Leaves out indented lines, which continue a stack trace or a list of settings and would crowd out the errors. */
function listLinesAround({ entries, trial }: RecordTrail, faultSeq: number): readonly ApplicationLine[] {
  const lines = entries.flatMap((entry) => {
    if (entry.kind !== 'processPrinted' || !/^\S/.test(entry.text)) return [];
    const instance = trial.instances.find(({ clientId }) => clientId === toProcessLabel(entry.processId));
    return instance ? { seq: entry.seq, instance: instance.number, text: entry.text } : [];
  });
  return [
    ...lines.filter(({ seq }) => seq <= faultSeq).slice(-OUTPUT_LINES.beforeFault),
    ...lines.filter(({ seq }) => seq > faultSeq).slice(0, OUTPUT_LINES.afterFault),
  ].map(({ instance, text }) => ({ instance, text }));
}

function toLocation({ topic, partition, offset }: RecordLocation): RecordLocation {
  return { topic, partition, offset };
}
