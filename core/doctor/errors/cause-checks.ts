/** Pure functions that test one cause of an error against the evidence. */
import type { Message } from '#core/base/message.ts';
import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import type { CauseView, DiagnosisDetail, FindingCode } from '#core/lab-api/views/diagnosis-views.ts';
import {
  describeExpiry,
  describeFencing,
  describeRestart,
  type Fencing,
  listFencings,
  listRestarts,
} from '../epoch-endings.ts';
import type { Evidence, Rejection, StateRecord } from '../evidence.ts';
import { type Rule, toStateLink } from '../rules/rule.ts';
import type { ParsedError } from './parse-error-text.ts';

/** The producer that received an error, as far as it is known. */
export interface Subject extends Partial<Omit<ParsedError, 'error'>> {
  /** The failed request, if the source recorded it. */
  readonly rejection?: Rejection;
}

/** The status of a cause, and the observation that justifies it. */
export type CheckResult = DiagnosisDetail & Pick<CauseView, 'status' | 'advice'>;

/** Tests whether a cause applies to a subject. */
export type CauseCheck = (evidence: Evidence, subject: Subject) => CheckResult;

/** Returns a result that no record supports. */
export function createResult(status: CheckResult['status'], observation: Message): CheckResult {
  return { status, observation, evidence: [] };
}

const OTHER_CAUSE = createResult('ruled-out', diagnosisMessage('diagnosis.reason.otherCause'));
const NO_REQUEST = createResult('unknown', diagnosisMessage('diagnosis.reason.noRequest'));

/** Returns the reason why a check's evidence is incomplete, if it is. */
export function findSkipReason({ skipped }: Evidence, code: FindingCode): Message | undefined {
  return skipped.find(({ codes }) => codes.includes(code))?.reason;
}

/** Returns the result for an event that the subject's state records lack. Only complete records rule it out. */
function concludeAbsent(evidence: Evidence, { transactionalId, producer }: Subject): CheckResult {
  const [first] = listRecords(evidence, transactionalId);
  if (first === undefined) {
    const reason =
      transactionalId === undefined
        ? (findSkipReason(evidence, 'producer-fenced') ?? diagnosisMessage('diagnosis.reason.noIds'))
        : diagnosisMessage('diagnosis.reason.noRecords', { transactionalId });
    return createResult('unknown', reason);
  }
  // Compaction removes an ID's oldest records, so the records are contiguous from the first one that was read.
  const isComplete = producer
    ? first.producerId === producer.producerId && first.producerEpoch <= producer.producerEpoch
    : first.state === 'Empty' && first.producerEpoch === 0;
  return isComplete
    ? createResult('ruled-out', diagnosisMessage('diagnosis.reason.notRecorded'))
    : createResult('unknown', diagnosisMessage('diagnosis.reason.olderRecords'));
}

/** Returns an ID's records, including those before its latest expiry. */
function listRecords({ histories, expiries }: Evidence, id: string | undefined): readonly StateRecord[] {
  if (id === undefined) return [];
  return [expiries.get(id)?.records ?? [], histories.get(id) ?? []].flat();
}

/** Returns true if a record has the subject's PID and epoch, or if those are unknown. */
function isHeldBy({ producer }: Subject, { producerId, producerEpoch }: StateRecord): boolean {
  return !producer || (producer.producerId === producerId && producer.producerEpoch === producerEpoch);
}

function findFencing(evidence: Evidence, subject: Subject, cause: Fencing['cause']): Fencing | undefined {
  return listFencings(listRecords(evidence, subject.transactionalId)).findLast(
    (fencing) => fencing.cause === cause && isHeldBy(subject, fencing.ongoing),
  );
}

/** Tests whether another producer called InitProducerId with the subject's transactional ID. */
export const checkNewInstance: CauseCheck = (evidence, subject) => {
  const { transactionalId, rejection } = subject;
  if (transactionalId === undefined) return concludeAbsent(evidence, subject);
  const records = listRecords(evidence, transactionalId);
  const fencing = findFencing(evidence, subject, 'new-instance');
  const restart = listRestarts(records).findLast(({ previous }) => isHeldBy(subject, previous));
  const detail = fencing
    ? describeFencing(transactionalId, fencing)
    : restart && describeRestart(transactionalId, restart);
  if (rejection?.fencing?.cause === 'timeout') return OTHER_CAUSE;
  if (rejection?.fencing) {
    const { by: client } = rejection.fencing;
    const epoch = records.find(
      ({ state, producerId, producerEpoch }) =>
        state === 'Empty' && producerId === rejection.producerId && producerEpoch > rejection.producerEpoch,
    )?.producerEpoch;
    const observation =
      client === null || epoch === undefined
        ? diagnosisMessage('diagnosis.takeover.anonymous', { transactionalId })
        : diagnosisMessage('diagnosis.takeover', { client, transactionalId, epoch });
    return { evidence: [], ...detail, transactionalId, status: 'confirmed', observation };
  }
  if (detail === undefined) return concludeAbsent(evidence, subject);
  const isCertain = fencing && (!fencing.isInferred || subject.producer !== undefined);
  return { ...detail, status: isCertain ? 'confirmed' : 'possible' };
};

/** Tests whether the coordinator aborted the subject's transaction after `transaction.timeout.ms`. */
export const checkTimeout: CauseCheck = (evidence, subject) => {
  const { transactionalId, rejection } = subject;
  if (transactionalId === undefined) return concludeAbsent(evidence, subject);
  if (rejection?.fencing?.cause === 'new-instance') return OTHER_CAUSE;
  const fencing = findFencing(evidence, subject, 'timeout');
  if (fencing) return { ...describeFencing(transactionalId, fencing), status: 'confirmed' };
  return rejection?.fencing
    ? createResult('confirmed', diagnosisMessage('diagnosis.timeout.observed', { transactionalId }))
    : concludeAbsent(evidence, subject);
};

/** Tests whether a request arrived after the producer itself had ended the transaction, or before it began one. */
export const checkLateRequest: CauseCheck = (evidence, { transactionalId, rejection }) => {
  if (rejection === undefined || transactionalId === undefined) return NO_REQUEST;
  const { producerId, producerEpoch: epoch, atMs } = rejection;
  const earlier = listRecords(evidence, transactionalId).filter(
    (record) => record.producerId === producerId && record.lastUpdateMs <= atMs,
  );
  // Under transaction.version 2, ending a transaction also bumps the epoch.
  const bump = earlier.find(({ producerEpoch }) => producerEpoch > epoch);
  const record = bump ?? earlier.at(-1);
  const isEnded = bump ? bump.epochCause?.startsWith('endTxn') : record?.state !== 'Ongoing';
  if (record === undefined || !isEnded) return rejection.fencing ? OTHER_CAUSE : NO_REQUEST;
  const observation = diagnosisMessage('diagnosis.cause.late-request.found', { transactionalId, epoch });
  return { status: 'confirmed', observation, transactionalId, evidence: [toStateLink(record)] };
};

/** Tests whether the coordinator removed the subject's transactional ID. */
export const checkExpiry: CauseCheck = (evidence, subject) => {
  const { transactionalId, producer } = subject;
  if (transactionalId === undefined) return concludeAbsent(evidence, subject);
  const expiry = evidence.expiries.get(transactionalId);
  const last = expiry?.records.at(-1);
  const isOtherProducer = producer && last && last.producerId !== producer.producerId;
  return expiry && !isOtherProducer
    ? { ...describeExpiry(transactionalId, expiry), status: 'confirmed' }
    : concludeAbsent(evidence, subject);
};

/** Tests whether the coordinator replaced the subject's PID. */
export const checkNewProducerId: CauseCheck = (evidence, subject) => {
  const { transactionalId, producer } = subject;
  const records = listRecords(evidence, transactionalId);
  const latest = records.at(-1);
  const old = records.findLast(
    ({ producerId }) =>
      producerId !== latest?.producerId && producerId === (producer?.producerId ?? producerId),
  );
  if (transactionalId === undefined || !latest || !old) return concludeAbsent(evidence, subject);
  const params = { transactionalId, before: old.producerId, after: latest.producerId };
  return {
    // Without the PID of the failed producer, the change may be the application's recovery from the error.
    status: producer ? 'confirmed' : 'possible',
    observation: diagnosisMessage('diagnosis.cause.new-producer-id.found', params),
    transactionalId,
    evidence: [old, latest].map(toStateLink),
  };
};

/** Tests whether the topic that an error names is missing. */
export const checkMissingTopic: CauseCheck = ({ topics, origin, isStale }, { topic }) => {
  if (topic === undefined)
    return createResult('unknown', diagnosisMessage('diagnosis.cause.missing-topic.unnamed'));
  if (topics.has(topic))
    return createResult('ruled-out', diagnosisMessage('diagnosis.cause.missing-topic.exists', { topic }));
  // Files may hold only some of a cluster's topics.
  const status = origin === 'cluster' && !isStale ? 'confirmed' : 'possible';
  return createResult(status, diagnosisMessage('diagnosis.cause.missing-topic.found', { topic }));
};

/** Returns a check that is confirmed if a rule has a finding that can concern the subject. */
export function checkRule(code: FindingCode, rule: Rule, { needsCluster = false } = {}): CauseCheck {
  return (evidence, subject) => {
    if (needsCluster && evidence.origin !== 'cluster')
      return createResult('unknown', diagnosisMessage('diagnosis.reason.needsCluster'));
    const matches = (found: string | undefined, named: string | undefined) =>
      found === undefined || named === undefined || found === named;
    const finding = rule(evidence).find(
      ({ topic, transactionalId }) =>
        matches(topic, subject.topic) && matches(transactionalId, subject.transactionalId),
    );
    if (finding) {
      const { observation, advice, evidence: links, transactionalId, sinceMs } = finding;
      return { status: 'confirmed', observation, advice, evidence: links, transactionalId, sinceMs };
    }
    const reason = findSkipReason(evidence, code);
    return createResult(
      reason ? 'unknown' : 'ruled-out',
      reason ?? diagnosisMessage('diagnosis.reason.notNow'),
    );
  };
}
