/** Explains a pasted error by selecting among the findings of a source, so that the two cannot disagree. */
import { type Message, verbatim } from '#core/base/message.ts';
import { describeWithHint, diagnosisMessage, joinSentences } from '#core/lab-api/texts/diagnosis-messages.ts';
import {
  CAUSE_STATUSES,
  type CauseId,
  type CauseView,
  type DiagnosisDetail,
  ERROR_TEXT_MAX,
  type ErrorExplanationView,
} from '#core/lab-api/views/diagnosis-views.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { dropRepeated } from '../drop-repeated.ts';
import { type Evidence, listRecords, listTransactionalIds } from '../evidence.ts';
import {
  addOmitted,
  FINDINGS_PER_RULE_MAX,
  type Finding,
  isSameProducer,
  LISTED_ITEMS_MAX,
  toStateLink,
} from '../rules/rule.ts';
import { type ErrorId, isCheck, isErrorName, listCauses } from './causes.ts';
import { describeSettings } from './client-settings.ts';
import { ADVICE_BY_CAUSE, explainAbsence } from './explain-absence.ts';
import { type ErrorSubject, type ParsedError, parseErrorText } from './parse-error-text.ts';

/** Maximum number of clients whose routine events, or last states, are listed. */
const ROUTINE_CLIENTS_MAX = 3;

/** Errors that brokers and clients convert between, depending on the API and its version. */
const EQUIVALENT_ERRORS: readonly (readonly ErrorId[])[] = [
  ['PRODUCER_FENCED', 'INVALID_PRODUCER_EPOCH'],
  ['UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION', 'commit-failed'],
];

/** A diagnosed source: its evidence and all its findings, including the hidden ones. */
interface Diagnosis {
  readonly evidence: Evidence;
  readonly findings: readonly Finding[];
}

/**
 * Lists the possible causes of the error in a text.
 * @param diagnosis Narrows the causes. Without it, the status of each is `unknown`.
 * @returns Null if the text shows no error that is known to be Kafka's.
 */
export function explainError(text: string, diagnosis?: Diagnosis): ErrorExplanationView | null {
  const parsed = parseErrorText(text);
  if (parsed === undefined) return null;
  const { id } = parsed;
  if (diagnosis === undefined) {
    const observation = diagnosisMessage('diagnosis.reason.noSource');
    const causes = listCauses(id)
      .filter(isListedIfAbsent)
      .map((cause) => toCauseView(cause, { status: 'unknown', observation }));
    return {
      ...describeError(parsed),
      note: null,
      transactionalIds: parsed.transactionalIds,
      causes,
      facts: [],
    };
  }
  const { evidence, findings } = diagnosis;
  const transactionalIds =
    parsed.transactionalIds.length > 0 ? parsed.transactionalIds : findNamedIds(text, evidence);
  const subject = { ...parsed, transactionalIds };
  const errors = EQUIVALENT_ERRORS.find((each) => each.includes(id)) ?? [id];
  const related = findings.filter((finding) => concerns(finding, subject));
  const recorded = related.filter((finding) => finding.error && errors.includes(finding.error));
  const isExplained = recorded.length > 0 && recorded.every(({ cause }) => cause !== undefined);
  const causeIds = new Set([...recorded.flatMap(({ cause }) => cause ?? []), ...listCauses(id)]);
  const occurrences = [...causeIds].flatMap((cause) =>
    listOccurrences(cause, related, { recorded, subject }),
  );
  const causes = [...causeIds]
    .flatMap((cause) => {
      const found = occurrences.filter((each) => each.cause === cause);
      if (found.length > 0) return found.map(toOccurrenceView);
      if (!isListedIfAbsent(cause)) return [];
      const observation = diagnosisMessage('diagnosis.reason.otherCause');
      return toCauseView(
        cause,
        isExplained ? { status: 'ruled-out', observation } : explainAbsence(cause, evidence, subject),
      );
    })
    .sort(compareStatus);
  const hasCause = causes.some(({ status }) => status === 'confirmed' || status === 'possible');
  const facts = [
    ...dropRepeated(recorded.filter(({ cause }) => cause === undefined)).map(toDetail),
    ...(hasCause ? [] : listLastStates(evidence, subject)),
  ];
  const mayBeOfOthers = occurrences.some(({ finding }) => !isIdentified(finding, subject));
  const limit = hasCause ? mayBeOfOthers && 'scope.all' : causes.length > 0 && 'noCauseFits';
  const note = limit ? diagnosisMessage(`diagnosis.${limit}`) : null;
  return { ...describeError(parsed), note, transactionalIds, causes, facts };
}

function describeError({
  id,
  name,
  client,
}: ParsedError): Pick<ErrorExplanationView, 'error' | 'clientError' | 'names' | 'title' | 'description'> {
  const settings = describeSettings(id, client);
  const addSettings = (description: Message) =>
    settings ? joinSentences(description, settings) : description;
  if (isErrorName(id))
    return {
      error: id,
      clientError: undefined,
      names: [id, ERRORS[id].exception],
      title: verbatim(id),
      description: addSettings(describeWithHint(id)),
    };
  return {
    error: null,
    clientError: id,
    names: name === undefined ? [] : [name],
    title: id === 'unexplained' ? verbatim(name ?? '') : diagnosisMessage(`diagnosis.client.${id}`),
    description: addSettings(diagnosisMessage(`diagnosis.client.${id}.description`)),
  };
}

/** A loop is a series of takeovers, so the status of `new-instance` covers its absence. */
function isListedIfAbsent(cause: CauseId): boolean {
  return cause !== 'fencing-loop';
}

function compareStatus(a: CauseView, b: CauseView): number {
  return CAUSE_STATUSES.indexOf(a.status) - CAUSE_STATUSES.indexOf(b.status);
}

function toCauseView(
  cause: CauseId,
  result: Pick<CauseView, 'status' | 'observation'> & Partial<CauseView>,
): CauseView {
  return {
    cause,
    title: diagnosisMessage(isCheck(cause) ? `diagnosis.title.${cause}` : `diagnosis.cause.${cause}`),
    advice: result.status === 'ruled-out' ? undefined : ADVICE_BY_CAUSE[cause],
    evidence: [],
    ...result,
  };
}

/** Returns the source's transactional IDs that occur in a text as words. Single letters would match by accident. */
function findNamedIds(text: string, evidence: Evidence): readonly string[] {
  const words = new Set(text.slice(-ERROR_TEXT_MAX).split(/[\s,'"=()[\]{}]+|[.:](?=\s|$)/));
  return listTransactionalIds(evidence).filter((id) => id.length > 1 && words.has(id));
}

/** Returns false if a finding is about another client or topic than the error. */
function concerns(finding: Finding, { transactionalIds, groupIds, topics, producer }: ErrorSubject): boolean {
  const isAmong = (found: string | undefined, named: readonly string[]) =>
    found === undefined || named.length === 0 || named.includes(found);
  // Pending offsets block the other clients of their group.
  const isOfOtherClient = finding.code === 'pending-offsets';
  // A rejected request without a transactional ID is not from a producer that has one.
  const transactionalId = finding.transactionalId ?? (finding.error && '');
  return (
    isAmong(finding.topic, topics) &&
    isAmong(finding.groupId, groupIds) &&
    (isOfOtherClient || (isAmong(transactionalId, transactionalIds) && isSameProducer(finding, producer)))
  );
}

/** Returns true if the text names the group, producer or topic of a finding that `concerns` it. */
function isIdentified({ groupId, transactionalId, client }: Finding, subject: ErrorSubject): boolean {
  if (groupId !== undefined) return subject.groupIds.length > 0;
  if (transactionalId !== undefined) return subject.transactionalIds.length > 0;
  return client === undefined && subject.topics.length > 0;
}

/** A finding that shows a cause. */
interface Occurrence {
  readonly cause: CauseId;
  readonly status: 'confirmed' | 'possible';
  readonly finding: Finding;
  /** The number of later findings of this cause that are not listed. */
  readonly omittedCount: number;
}

/**
 * Returns every finding of a cause that the State tab lists. Routine events, which it hides, are added only for want of better evidence.
 * @param recorded The findings in which the source recorded the error itself. Any other event is then at most a possible cause.
 */
function listOccurrences(
  cause: CauseId,
  related: readonly Finding[],
  { recorded, subject }: { readonly recorded: readonly Finding[]; readonly subject: ErrorSubject },
): Occurrence[] {
  const isCertain = (finding: Finding) => {
    if (!isCheck(cause) && (finding.error || recorded.length > 0) && !recorded.includes(finding))
      return false;
    // An error that names the epoch shows that the producer was still running when that epoch ended.
    return !finding.isAmbiguous || subject.producer !== undefined;
  };
  const all = related.filter((finding) => (finding.cause ?? finding.code) === cause);
  const isListed = (finding: Finding) => !finding.isHidden || isCertain(finding);
  const listed = dropRepeated(all.filter(isListed), (finding) => Number(isCertain(finding)));
  const [found, countMax] =
    listed.length > 0 || recorded.length > 0
      ? [listed, FINDINGS_PER_RULE_MAX]
      : [dropRepeated(all), ROUTINE_CLIENTS_MAX];
  return found.slice(0, countMax).map((finding, index) => ({
    cause,
    status: isCertain(finding) ? 'confirmed' : 'possible',
    finding,
    omittedCount: index === countMax - 1 ? found.length - countMax : 0,
  }));
}

function toOccurrenceView({ cause, status, finding, omittedCount }: Occurrence): CauseView {
  const observation = addOmitted(finding.observation, omittedCount);
  return toCauseView(cause, { ...toDetail(finding), observation, status, advice: finding.advice });
}

function toDetail({ observation, evidence, transactionalId, producerId, sinceMs }: Finding): DiagnosisDetail {
  return { observation, evidence, transactionalId, producerId, sinceMs };
}

/** Returns the last states of the transactional IDs that the error concerns. */
function listLastStates(evidence: Evidence, subject: ErrorSubject): DiagnosisDetail[] {
  return subject.transactionalIds.flatMap((transactionalId) => {
    const records = listRecords(evidence, transactionalId).slice(-LISTED_ITEMS_MAX);
    const last = records.at(-1);
    if (last === undefined) return [];
    const { producerId, producerEpoch: epoch, state, lastUpdateMs: sinceMs } = last;
    const observation = diagnosisMessage('diagnosis.lastState', {
      transactionalId,
      state,
      producerId,
      epoch,
    });
    return { transactionalId, producerId, sinceMs, observation, evidence: records.map(toStateLink) };
  });
}
