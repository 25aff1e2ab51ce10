import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import type {
  CauseView,
  DiagnosisView,
  ErrorExplanationView,
  EvidenceLink,
  FindingView,
  SkippedChecks,
} from '#core/lab-api/views/diagnosis-views.ts';
import { ERRORS } from '#core/protocol/errors.ts';

/** Removes the shell line continuation from a suggested command. */
const joinLines = (command: string) => command.replace('\\\n  ', '');

const toLinkJson = (link: EvidenceLink) => ({ ...link, label: link.label.text });
const toSkippedJson = ({ codes, reason }: SkippedChecks) => ({ codes, reason: reason.text });

/** Returns the `explanation` field of `doctor --error --json`. */
export function toExplanationJson({ error, clientError, transactionalIds, causes }: ErrorExplanationView) {
  const { code, exception, description, hint } = ERRORS[error];
  return {
    error,
    code,
    exception,
    clientError,
    message: clientError
      ? diagnosisMessage(`diagnosis.client.${clientError}.description`).text
      : `${description} ${hint}`,
    transactionalIds,
    causes: causes.map(({ title, observation, advice, evidence, ...cause }) => ({
      ...cause,
      title: title.text,
      message: advice ? `${observation.text} ${advice.text}` : observation.text,
      evidence: evidence.map(toLinkJson),
    })),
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
    findings: findings.map(({ code, severity, observation, advice, evidence, command, ...subject }) => ({
      code,
      severity,
      message: `${observation.text} ${advice.text}`,
      ...subject,
      evidence: evidence.map(toLinkJson),
      command: command && joinLines(command),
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
export function formatExplanationText({
  error,
  clientError,
  transactionalIds,
  causes,
}: ErrorExplanationView): string {
  const { code, exception, description, hint } = ERRORS[error];
  const summary = clientError
    ? [
        `${diagnosisMessage(`diagnosis.client.${clientError}`).text} (${diagnosisMessage('diagnosis.client').text})`,
        `  ${diagnosisMessage(`diagnosis.client.${clientError}.description`).text}`,
      ]
    : [`${error} (error code ${code}, ${exception})`, `  ${description}`, `  ${hint}`];
  return [
    ...summary,
    ...(transactionalIds.length > 0 ? [`  Transactional ID: ${transactionalIds.join(', ')}`] : []),
    ...causes.flatMap((cause) => [
      '',
      `${diagnosisMessage(`diagnosis.status.${cause.status}`).text}: ${cause.title.text} [${cause.cause}]`,
      ...formatDetail(cause),
    ]),
    ...(causes.length === 0 ? ['', diagnosisMessage('diagnosis.noCauses').text] : []),
  ]
    .map((line) => escapeUnprintable(line))
    .join('\n');
}

function formatFinding(finding: FindingView): string[] {
  const { code, severity, command } = finding;
  return [
    `${severity}: ${diagnosisMessage(`diagnosis.title.${code}`).text} [${code}]`,
    ...formatDetail(finding),
    ...(command === null ? [] : [`  Command: ${joinLines(command)}`]),
    '',
  ];
}

function formatDetail({ observation, advice, sinceMs, evidence }: FindingView | CauseView): string[] {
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
