/** The headline above a lesson's diagram. A scenario's prewritten text is shown only if the run's checks confirm it. */

import { formatMessage } from '#core/lab-api/format-message.ts';
import { AWAITED_DELAY_MAX_MS, type TopicTotals } from '#core/lab-api/views/lesson-views.ts';
import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import { type LessonPage, listPanels } from './lesson-pages.ts';

interface Headline {
  readonly title: string;
  readonly detail?: string;
}

/** A run with its scenario's text and the UI's translator. */
export interface LessonSource {
  readonly run: ScenarioRunView;
  readonly messages: ScenarioText;
  readonly text: Translator;
}

/** Returns a page's label in the stepper. */
export function formatPageLabel({ messages, text }: LessonSource, { kind, step }: LessonPage): string {
  return kind === 'step' ? (messages.stepLabels[step?.id ?? ''] ?? '') : text.t(`lesson.page.${kind}`);
}

/** Returns a page's headline. */
export function formatHeadline(source: LessonSource, page: LessonPage): Headline {
  const { run, messages, text } = source;
  const { kind, step } = page;
  const title = formatPageLabel(source, page);
  if (kind === 'result') return run.edits === null ? formatResult(source) : formatObservation(source);
  if (run.edits !== null)
    return {
      title: text.t('lesson.customRun.step', { label: title }),
      detail: step?.state === 'inconclusive' ? formatEarlyEnd(source) : text.t('lesson.customRun.note'),
    };
  if (kind === 'predict') return { title: formatScript(run, messages.question?.prompt) };
  if (step === undefined) return { title, detail: text.t('lesson.setup.note') };
  if (step.state === 'done') return { title: formatScript(run, messages.steps[step.id]) };
  return {
    title,
    detail: text.t(step.state === 'failed' ? 'lesson.step.failed' : 'lesson.step.inconclusive'),
  };
}

/** Fills in a scenario's message with the run's client release and recorded values. */
export function formatScript(
  { textParams, profile, release = profile }: ScenarioRunView,
  message = '',
): string {
  return formatMessage(message, { release, ...textParams }, '…');
}

function formatResult({ run, messages, text }: LessonSource): Headline {
  const results = run.outcomes.map(({ result }) => result);
  if (run.state !== 'done') return { title: text.t('scenarios.failed'), detail: text.t('lesson.unfinished') };
  if (results.includes('failed'))
    return { title: text.t('lesson.failed'), detail: text.t('lesson.step.failed') };
  if (results.includes('inconclusive'))
    return { title: text.t('lesson.inconclusive'), detail: text.t('scenarios.timingOutOfRange') };
  return {
    title: formatScript(run, messages.result),
    detail: formatScript(run, messages.cause),
  };
}

function formatObservation(source: LessonSource): Headline {
  const { run, messages, text } = source;
  const topics = listPanels(run).flatMap((panel) => (panel.topics.length > 0 ? panel.topics : run.topics));
  return {
    title:
      run.state === 'done' && messages.observation !== undefined
        ? formatScript(run, messages.observation)
        : text.t('lesson.customRun.result', sumTotals(run, topics)),
    detail: run.state === 'done' ? text.t('lesson.customRun.note') : formatEarlyEnd(source),
  };
}

function formatEarlyEnd({ run: { unawaitedSetting: name }, text }: LessonSource): string {
  return name === undefined
    ? text.t('lesson.customRun.stopped')
    : text.t('lesson.customRun.delayTooLong', { name, maxMs: AWAITED_DELAY_MAX_MS });
}

/** Adds up the run's writes to some topics. */
export function sumTotals(run: ScenarioRunView, topics: readonly string[]): Omit<TopicTotals, 'topic'> {
  const sum = (field: Exclude<keyof TopicTotals, 'topic'>): number =>
    run.totals.reduce((count, totals) => count + (topics.includes(totals.topic) ? totals[field] : 0), 0);
  return {
    records: sum('records'),
    batches: sum('batches'),
    openRecords: sum('openRecords'),
    truncatedRecords: sum('truncatedRecords'),
    deduplicated: sum('deduplicated'),
    abortMarkers: sum('abortMarkers'),
    failed: sum('failed'),
  };
}
