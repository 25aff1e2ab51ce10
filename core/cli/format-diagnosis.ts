import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import type {
  CauseView,
  DiagnosisDetail,
  DiagnosisView,
  ErrorExplanationView,
  FindingView,
  SkippedChecks,
} from '#core/lab-api/views/diagnosis-views.ts';
import { ERRORS } from '#core/protocol/errors.ts';

/** Removes the shell line continuation from a suggested command. */
const joinLines = (command: string) => command.replace('\\\n  ', '');

const toSkippedJson = ({ codes, reason }: SkippedChecks) => ({ codes, reason: reason.text });

type Detail = DiagnosisDetail & Partial<Pick<CauseView, 'title' | 'advice'>>;

function toDetailJson({ title, observation, advice, evidence, ...fields }: Detail) {
  return {
    ...fields,
    title: title?.text,
    message: advice ? `${observation.text} ${advice.text}` : observation.text,
    evidence: evidence.map((link) => ({ ...link, label: link.label.text })),
  };
}

/** Returns the `explanation` field of `doctor --error --json`. */
export function toExplanationJson(explanation: ErrorExplanationView) {
  const { error, clientError, description, note, transactionalIds, causes, facts } = explanation;
  return {
    error,
    code: error && ERRORS[error].code,
    exception: error && ERRORS[error].exception,
    clientError,
    message: description.text,
    note: note?.text ?? null,
    transactionalIds,
    causes: causes.map(toDetailJson),
    facts: facts.map(toDetailJson),
  };
}

/** Formats the output of `doctor --json`, with messages in English. */
export function formatDiagnosisJson({
  observedAtMs,
  findings,
  skipped,
  unobservable,
  explanation,
}: DiagnosisView): string {
  return JSON.stringify({
    findings: findings.map((each) => ({
      ...toDetailJson(each),
      command: each.command && joinLines(each.command),
    })),
    skipped: skipped.map(toSkippedJson),
    unobservable: unobservable.map(toSkippedJson),
    explanation: explanation && toExplanationJson(explanation),
    observedAtMs,
  });
}

/** Formats the findings, the incomplete checks and a summary line. */
export function formatDiagnosisText({ findings, skipped, unobservable }: DiagnosisView): string {
  const count = (severity: FindingView['severity']) =>
    findings.filter((each) => each.severity === severity).length;
  return [
    ...findings.flatMap(formatFinding),
    ...skipped.map(({ codes, reason }) => `Not fully checked (${codes.join(', ')}): ${reason.text}`),
    ...unobservable.map(({ reason }) => `Not visible: ${reason.text}`),
    `${pluralize(count('error'), 'error')}, ${pluralize(count('warning'), 'warning')}, ${count('info')} informational`,
  ]
    .map((line) => escapeUnprintable(line))
    .join('\n');
}

/** Formats an error's description and the status of each of its causes. */
export function formatExplanationText(explanation: ErrorExplanationView): string {
  const { error, clientError, title, description, note, transactionalIds, causes, facts } = explanation;
  const origin = error
    ? `error code ${ERRORS[error].code}, ${ERRORS[error].exception}`
    : diagnosisMessage(clientError === 'unexplained' ? 'diagnosis.client.unexplained' : 'diagnosis.client')
        .text;
  return [
    `${title.text} (${origin})`,
    `  ${description.text}`,
    ...(transactionalIds.length > 0 ? [`  Transactional ID: ${transactionalIds.join(', ')}`] : []),
    ...(note ? ['', note.text] : []),
    ...facts.flatMap((fact) => ['', `${diagnosisMessage('diagnosis.facts').text}:`, ...formatDetail(fact)]),
    ...causes.flatMap((cause) => [
      '',
      `${diagnosisMessage(`diagnosis.status.${cause.status}`).text}: ${cause.title.text} [${cause.cause}]`,
      ...formatDetail(cause),
    ]),
  ]
    .map((line) => escapeUnprintable(line))
    .join('\n');
}

function formatFinding(finding: FindingView): string[] {
  const { code, severity, title, command } = finding;
  return [
    `${severity}: ${title.text} [${code}]`,
    ...formatDetail(finding),
    ...(command === null ? [] : [`  Command: ${joinLines(command)}`]),
    '',
  ];
}

function formatDetail({ observation, advice, sinceMs, evidence }: Detail): string[] {
  // Null if the time is unknown or outside the range of `Date`.
  const time: string | null = new Date(sinceMs ?? Number.NaN).toJSON();
  return [
    `  ${observation.text}`,
    ...(advice ? [`  ${advice.text}`] : []),
    ...(time === null ? [] : [`  Since: ${time}`]),
    ...evidence.map(
      (link) =>
        `  Evidence: ${partitionName(link)}${link.offset === null ? '' : ` offset ${link.offset}`} (${link.label.text})`,
    ),
  ];
}
