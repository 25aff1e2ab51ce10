/** Checks the causes of a recorded or pasted error against the evidence. */
import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import {
  CAUSE_STATUSES,
  type CauseView,
  ERROR_TEXT_MAX,
  type ErrorExplanationView,
} from '#core/lab-api/views/diagnosis-views.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { Evidence, Rejection } from '../evidence.ts';
import { type CheckResult, createResult, findSkipReason, type Subject } from './cause-checks.ts';
import { CAUSES, type Cause, EPOCH_ERRORS } from './causes.ts';
import { type ParsedError, parseErrorText } from './parse-error-text.ts';

/** Maximum number of producers for which one cause is listed. */
const OCCURRENCES_MAX = 3;
/** Maximum number of recorded requests that are checked for a pasted error. */
const REJECTIONS_MAX = 20;

function compareResults(a: CheckResult, b: CheckResult): number {
  return CAUSE_STATUSES.indexOf(a.status) - CAUSE_STATUSES.indexOf(b.status);
}

function toCauseView({ id, title, advice }: Omit<Cause, 'errors' | 'check'>, result: CheckResult) {
  return {
    cause: id,
    title,
    advice: result.status === 'ruled-out' ? undefined : advice,
    ...result,
  };
}

function listCauses(error: ErrorName, check: (cause: Cause) => readonly CheckResult[]): CauseView[] {
  return CAUSES.filter(({ errors }) => errors.includes(error))
    .flatMap((cause) => check(cause).map((result) => toCauseView(cause, result)))
    .sort(compareResults);
}

function toSubject(rejection: Rejection): Subject {
  const { transactionalId, producerId, topic } = rejection;
  const producer = producerId < 0 ? undefined : rejection;
  return { transactionalId: transactionalId ?? undefined, producer, topic, rejection };
}

const INJECTED = toCauseView(
  { id: 'injected', title: diagnosisMessage('diagnosis.cause.injected') },
  createResult('confirmed', diagnosisMessage('diagnosis.cause.injected.found')),
);

/** Returns the confirmed cause of a recorded request's error, if there is one. */
export function findConfirmedCause(evidence: Evidence, rejection: Rejection): CauseView | undefined {
  if (rejection.isInjected) return INJECTED;
  return listCauses(rejection.error, ({ check }) => [check(evidence, toSubject(rejection))]).find(
    ({ status }) => status === 'confirmed',
  );
}

function listIds({ histories, expiries }: Evidence): readonly string[] {
  return [...new Set([...histories.keys(), ...expiries.keys()])];
}

/** Returns the source's transactional IDs that occur in a text as words. Single letters would match by accident. */
function findNamedIds(text: string, evidence: Evidence): readonly string[] {
  const words = new Set(text.slice(-ERROR_TEXT_MAX).split(/[\s,'"=()[\]{}]+|[.:](?=\s|$)/));
  return listIds(evidence).filter((id) => id.length > 1 && words.has(id));
}

/** Returns the recorded requests that match a pasted error or, without any, the producers that it can concern. */
function listSubjects(evidence: Evidence, parsed: ParsedError, named: readonly string[]): readonly Subject[] {
  const errors = EPOCH_ERRORS.includes(parsed.error) ? EPOCH_ERRORS : [parsed.error];
  const rejections = (evidence.requests?.rejections ?? []).filter(
    ({ error, transactionalId, producerId, producerEpoch, topic }) =>
      errors.includes(error) &&
      (named.length === 0 || named.some((id) => id === transactionalId)) &&
      (parsed.topic ?? topic) === topic &&
      (parsed.producer?.producerId ?? producerId) === producerId &&
      (parsed.producer?.producerEpoch ?? producerEpoch) === producerEpoch,
  );
  if (rejections.length > 0) return rejections.slice(-REJECTIONS_MAX).map(toSubject);
  if (named.length > 0) return named.map((transactionalId) => ({ ...parsed, transactionalId }));
  return [parsed];
}

/** Replaces an unidentified producer with every transactional ID. It remains if there may be IDs that were not read. */
function expandToIds(evidence: Evidence, subject: Subject): readonly Subject[] {
  if (subject.transactionalId !== undefined || subject.rejection) return [subject];
  const all = listIds(evidence).map((transactionalId) => ({ ...subject, transactionalId }));
  return all.length === 0 || findSkipReason(evidence, 'producer-fenced') ? [subject, ...all] : all;
}

/** Checks a cause for each subject, and returns the latest results that have the most informative status. */
function checkSubjects(
  evidence: Evidence,
  { check, isPerId }: Cause,
  subjects: readonly Subject[],
): CheckResult[] {
  const results = subjects
    .flatMap((subject) => (isPerId ? expandToIds(evidence, subject) : subject))
    .map((subject) => check(evidence, subject))
    .sort((a, b) => compareResults(a, b) || (b.sinceMs ?? 0) - (a.sinceMs ?? 0));
  const best = results.filter(({ status }) => status === results[0]?.status);
  return [...new Map(best.map((each) => [each.observation.text, each])).values()].slice(0, OCCURRENCES_MAX);
}

/**
 * Lists the possible causes of the error in a text.
 * @param evidence Narrows the causes. Without it, the status of each is `unknown`.
 * @returns Null if the text names no known error.
 */
export function explainError(text: string, evidence?: Evidence): ErrorExplanationView | null {
  const parsed = parseErrorText(text);
  if (parsed === undefined) return null;
  const { error, clientError, transactionalId } = parsed;
  const labelled = transactionalId === undefined ? undefined : [transactionalId];
  if (evidence === undefined) {
    const causes = listCauses(error, () => [
      createResult('unknown', diagnosisMessage('diagnosis.reason.noSource')),
    ]);
    return { error, clientError, transactionalIds: labelled ?? [], causes };
  }
  const transactionalIds = labelled ?? findNamedIds(text, evidence);
  const subjects = listSubjects(evidence, parsed, transactionalIds);
  const fromBroker = subjects.filter(({ rejection }) => !rejection?.isInjected);
  const causes = listCauses(error, (cause) => checkSubjects(evidence, cause, fromBroker));
  return {
    error,
    clientError,
    transactionalIds,
    causes: fromBroker.length < subjects.length ? [INJECTED, ...causes] : causes,
  };
}
