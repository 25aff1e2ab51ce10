/** The text forms of a report: for the terminal, the replay page and JUnit XML. */
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { groupBy } from '#core/base/group-by.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { describeSchedule } from '#core/lab-api/verify-messages.ts';
import type { TrialView, VerifyReport, ViolationView } from '#core/lab-api/views/verify-views.ts';
import { isJudged } from './report.ts';

/** Returns a violation's schedule, the story of one record, and the cause. */
export function formatViolation(violation: ViolationView): string {
  const { anomaly, headline, schedule, story, cause, fix, lesson } = violation;
  return [
    `${anomaly.toUpperCase()}: ${headline.text}`,
    `  Fault:  ${describeSchedule(schedule).text}`,
    `  Seen:   ${formatFrequency(violation)}`,
    '',
    ...story.map(({ text }, index) => `  ${String(index + 1).padStart(2)}. ${text.text}`),
    '',
    `  Cause:  ${cause?.text ?? 'The recorded requests do not prove a cause.'}`,
    ...(fix ? [`  Fix:    ${fix.text}`] : []),
    `  Lesson: "${LESSONS.find(({ id }) => id === lesson)?.text.en.title ?? lesson}", in the Fencepost course`,
  ].join('\n');
}

/** Returns what was tried, what was not, and the notes. */
export function formatCoverage({ trialDetails, notTried, notes }: VerifyReport): string {
  const faults = trialDetails
    .filter((trial) => (trial.purpose === 'single' || trial.purpose === 'replay') && isJudged(trial))
    .flatMap(({ schedule }) => schedule);
  const tried = [...groupBy(faults, ({ kind }) => kind)].map(([kind, group]) => {
    const places = [...groupBy(group, ({ phase }) => phase)].flatMap(([phase, faults]) =>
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
export function formatOverview(report: VerifyReport): string {
  const lines = report.violations.map(
    (violation) =>
      `${violation.snapshot} (${violation.anomaly}): ${describeSchedule(violation.schedule).text}. Seen ${formatFrequency(violation)}. ${violation.cause?.text ?? ''}`,
  );
  return lines.join('\n') || formatCoverage(report) || report.summary.text;
}

/** Returns a JUnit XML document with one test case for the result and one for each trial. */
export function formatJUnit(report: VerifyReport): string {
  const elements = { running: 'error', inconclusive: 'error', failed: 'failure', passed: undefined };
  const cases = [
    {
      name: 'result',
      durationMs: 0,
      element: elements[report.result],
      message: report.summary.text,
      body: formatOverview(report),
    },
    ...report.trialDetails.map((trial) => toTestCase(trial, report)),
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
  { id, purpose, schedule, status, anomaly, note, durationMs }: TrialView,
  { violations }: VerifyReport,
) {
  const violation = violations.find(({ trialIds }) => trialIds.includes(id));
  const problem = status === 'failed' ? 'failure' : 'skipped';
  const prefix = purpose === 'single' || purpose === 'pair' ? '' : `${purpose} (trial ${id}): `;
  return {
    name: prefix + describeSchedule(schedule).text,
    durationMs: durationMs ?? 0,
    element: status === 'passed' ? undefined : problem,
    message: anomaly ?? note?.text ?? status,
    body: violation ? formatViolation(violation) : '',
  };
}

function formatFrequency({ trialIds, reproduced }: ViolationView): string {
  const { times, of } = reproduced;
  const replays =
    of === 0 ? 'the search ended before any replay' : `reproduced in ${times} of ${pluralize(of, 'replay')}`;
  return `in ${pluralize(trialIds.length, 'trial')}; ${replays}`;
}

function escapeXml(text: string): string {
  return text
    .split('\n')
    .map(escapeUnprintable)
    .join('\n')
    .replaceAll(/[<>&"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
