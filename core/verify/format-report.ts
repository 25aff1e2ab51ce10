/** The text forms of a report: for the terminal, the replay page and JUnit XML. */
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { type Message, translateMessage } from '#core/base/message.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { listReplayOptions } from '#core/lab-api/replay-options.ts';
import { describeSchedule, verifyMessage, verifyMessagesKo } from '#core/lab-api/texts/verify-messages.ts';
import { violationMessagesKo } from '#core/lab-api/texts/violation-messages.ts';
import { isJudged, isReplayOnly, listCountedTrials } from '#core/lab-api/trial-attempts.ts';
import type { ReplayReport, ReportSection } from '#core/lab-api/views/replay-views.ts';
import type { TrialView, VerifyReport, ViolationView } from '#core/lab-api/views/verify-views.ts';
import type { UserCommands } from './trial/user-commands.ts';

const TEMPLATES = { en: {}, ko: { ...verifyMessagesKo, ...violationMessagesKo } };

/** A language of the report page. */
export type ReportLanguage = ReplayReport['language'];

/** The settings of a search that its report page depends on. */
export interface PageOptions {
  /** The page only names the options that have a command, because a command can contain a password. */
  readonly commands: UserCommands;
  readonly port: number;
  readonly settleMs: number;
  readonly allowsRestart: boolean;
  /** The page does not reveal this address. */
  readonly database?: object | undefined;
  /** True for the bundled example, whose command the reader does not have, so that the page offers no replay. */
  readonly isExample?: boolean;
  /** Defaults to English. */
  readonly language?: ReportLanguage | undefined;
}

/** Returns the text of a search's message in a language. */
export function translate(message: Message, language: ReportLanguage): string {
  return translateMessage(message, TEMPLATES[language]);
}

/** Returns the top of the report page: the first violation's cause, fix and replay command, then the others and the limits. */
export function describePage(report: VerifyReport, options: PageOptions): ReplayReport {
  const [violation] = report.violations;
  const toText = (language: ReportLanguage) => ({
    title: translate(
      violation?.headline ??
        verifyMessage(`verify.page.${report.result === 'passed' ? 'passed' : 'inconclusive'}`),
      language,
    ),
    sections: listSections(report, options, language).filter(({ lines }) => lines.length > 0),
  });
  return { language: options.language ?? 'en', en: toText('en'), ko: toText('ko') };
}

function listSections(report: VerifyReport, options: PageOptions, language: ReportLanguage): ReportSection[] {
  const [violation, ...others] = report.violations;
  const section = (
    name:
      | 'result'
      | 'risks'
      | 'fault'
      | 'cause'
      | 'fix'
      | 'replay'
      | 'around'
      | 'lastLines'
      | 'others'
      | 'notTried'
      | 'notes',
    kind: ReportSection['kind'],
    lines: readonly (Message | string | null)[],
  ): ReportSection => ({
    heading: translate(verifyMessage(`verify.page.${name}`), language),
    kind,
    lines: lines
      .filter((line) => line !== null)
      .map((line) => (typeof line === 'string' ? line : translate(line, language))),
  });
  const output = (violation ?? report).applicationOutput.map(
    ({ instance, text }) => `instance-${instance}: ${escapeUnprintable(text)}`,
  );
  const findings =
    violation === undefined
      ? [
          section('result', 'text', [report.summary]),
          section('risks', 'list', report.risks),
          section('lastLines', 'log', output),
        ]
      : [
          section('fault', 'text', [describeOccurrence(violation, report)]),
          section('cause', 'text', [violation.cause ?? verifyMessage('verify.page.noCause')]),
          section('fix', 'text', [violation.fix]),
          section('replay', 'command', options.isExample ? [] : [formatReplayTemplate(violation, options)]),
          section('around', 'log', output),
          section(
            'others',
            'text',
            others.map((other) => describeOther(other, report)),
          ),
        ];
  return [
    ...findings,
    section('notTried', 'details', report.notTried),
    section('notes', 'details', report.notes),
  ];
}

/** Returns the number of trials that found a violation. It is 0 for `--replay`. */
function countFailures({ trialIds }: ViolationView, { trialDetails }: VerifyReport): number {
  return listCountedTrials(trialDetails).filter(({ id }) => trialIds.includes(id)).length;
}

function describeOccurrence(violation: ViolationView, report: VerifyReport): Message {
  const { schedule, reproduced } = violation;
  const values = {
    schedule: describeSchedule(schedule),
    trials: countFailures(violation, report),
    ...reproduced,
  };
  if (values.trials === 0) return verifyMessage('verify.page.replayed', values);
  return verifyMessage(reproduced.of === 0 ? 'verify.page.seen' : 'verify.page.reproduced', values);
}

function describeOther(violation: ViolationView, report: VerifyReport): Message {
  const { snapshot, headline, cause, fix } = violation;
  const first = verifyMessage('verify.page.other', {
    snapshot,
    headline,
    occurrence: describeOccurrence(violation, report),
  });
  return [cause, fix].reduce<Message>(
    (text, second) => (second ? verifyMessage('verify.sentences', { first: text, second }) : text),
    first,
  );
}

function formatReplayTemplate(
  { snapshot }: ViolationView,
  { commands, port, settleMs, allowsRestart, database }: PageOptions,
): string {
  const options = listReplayOptions((name) => {
    if (name === 'port') return String(port);
    if (name === 'settle') return String(settleMs / 1000);
    if (name === 'allow-restart') return allowsRestart;
    if (name === 'database') return database && '<host:port>';
    return commands[name] && `"<${name} command>"`;
  });
  return ['fencepost verify --replay', snapshot, ...options, '-- <application command>'].join(' ');
}

/** Returns a violation's schedule, the story of one record, and the cause. */
export function formatViolation(violation: ViolationView, report: VerifyReport): string {
  const { anomaly, headline, schedule, story, cause, fix, lesson } = violation;
  return [
    `${anomaly.toUpperCase()}: ${headline.text}`,
    `  Fault:  ${describeSchedule(schedule).text}`,
    `  Seen:   ${formatFrequency(violation, report)}`,
    '',
    ...story.map(({ text }, index) => `  ${String(index + 1).padStart(2)}. ${text.text}`),
    '',
    `  Cause:  ${cause?.text ?? 'The recorded requests do not prove a cause.'}`,
    ...(fix ? [`  Fix:    ${fix.text}`] : []),
    `  Lesson: "${LESSONS.find(({ id }) => id === lesson)?.text.en.title ?? lesson}", in the Fencepost course`,
  ].join('\n');
}

/** Returns the summary and, for a pass, the risks that it leaves untested. */
export function formatSummary({ summary, risks }: VerifyReport): string {
  if (risks.length === 0) return summary.text;
  const lines = [`${verifyMessage('verify.page.risks').text}:`, ...risks.map(({ text }) => text)];
  return `${summary.text}\n${lines.join('\n  - ')}`;
}

/** Returns what was tried, what was not, and the notes. */
export function formatCoverage({ trialDetails, notTried, notes }: VerifyReport): string {
  const faults = trialDetails
    .filter((trial) => (trial.purpose === 'single' || trial.purpose === 'replay') && isJudged(trial))
    .flatMap(({ schedule }) => schedule);
  const tried = [...Map.groupBy(faults, ({ kind }) => kind)].map(([kind, group]) => {
    const places = [...Map.groupBy(group, ({ phase }) => phase)].flatMap(([phase, faults]) =>
      phase === undefined ? [] : `${phase} ${[...new Set(faults.map(({ api }) => api))].join(', ')}`,
    );
    return places.length === 0 ? kind : `${kind}: ${places.join('; ')}`;
  });
  return Object.entries({
    Tried: tried,
    'Not tried': notTried.map(({ text }) => text),
    Notes: notes.map(({ text }) => text),
  })
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => [`${title}:`, ...lines].join('\n  - '))
    .join('\n\n');
}

/** Returns one line for each violation or, if there is none, the coverage. */
function formatOverview(report: VerifyReport): string {
  const lines = report.violations.map(
    (violation) =>
      `${violation.snapshot} (${violation.anomaly}): ${describeSchedule(violation.schedule).text}. Seen ${formatFrequency(violation, report)}. ${violation.cause?.text ?? ''}`,
  );
  return lines.join('\n') || formatCoverage(report) || report.summary.text;
}

/** Returns a JUnit XML document with one test case for the result and one for each trial, except the replays within a search. */
export function formatJUnit(report: VerifyReport): string {
  const elements = { running: 'error', inconclusive: 'error', failed: 'failure', passed: undefined };
  const { trialDetails } = report;
  const trials = isReplayOnly(trialDetails) ? trialDetails : listCountedTrials(trialDetails);
  const cases = [
    {
      name: 'result',
      durationMs: 0,
      element: elements[report.result],
      message: report.summary.text,
      body: formatOverview(report),
    },
    ...trials.map((trial) => toTestCase(trial, report)),
  ];
  const count = (name: string) => cases.filter(({ element }) => element === name).length;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuite name="fencepost verify" tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="${report.elapsedMs / 1000}">`,
    ...cases.map(({ name, durationMs, element, message, body }) => {
      const child = element
        ? `<${element} message="${escapeXml(message)}">${escapeXml(body)}</${element}>`
        : '';
      return `  <testcase classname="fencepost.verify" name="${escapeXml(name)}" time="${durationMs / 1000}">${child}</testcase>`;
    }),
    '</testsuite>\n',
  ].join('\n');
}

function toTestCase(
  { id, purpose, schedule, retryOf, status, anomaly, note, durationMs }: TrialView,
  report: VerifyReport,
) {
  const violation = report.violations.find(({ trialIds }) => trialIds.includes(id));
  const problem = status === 'failed' ? 'failure' : 'skipped';
  const role = retryOf === null ? purpose : 'retry';
  const prefix = role === 'single' || role === 'pair' ? '' : `${role} (trial ${id}): `;
  const round = schedule[0]?.round;
  return {
    name: prefix + describeSchedule(schedule).text + (round === undefined ? '' : ` (round ${round})`),
    durationMs: durationMs ?? 0,
    element: status === 'passed' ? undefined : problem,
    message: anomaly ?? note?.text ?? status,
    body: violation ? formatViolation(violation, report) : '',
  };
}

function formatFrequency(violation: ViolationView, report: VerifyReport): string {
  const { times, of } = violation.reproduced;
  const failures = countFailures(violation, report);
  const share = `in ${times} of ${pluralize(of, 'replay')}`;
  if (failures === 0) return share;
  const replays = of === 0 ? 'the search ended before any replay' : `reproduced ${share}`;
  return `in ${pluralize(failures, 'trial')}; ${replays}`;
}

function escapeXml(text: string): string {
  return text
    .split('\n')
    .map(escapeUnprintable)
    .join('\n')
    .replaceAll(/[<>&"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
