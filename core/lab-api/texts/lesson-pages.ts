/** Turns the recording of a lesson into its pages, and into the story that is presented and exported. */

import { formatMessage } from '#core/base/format-message.ts';
import type {
  Excerpt,
  LessonAction,
  LessonRunView,
  LessonStep,
  LessonText,
  LessonView,
} from '../views/lesson-views.ts';
import type { Bilingual } from '../views/scenario-text.ts';
import { createStory, type Story } from '../views/story-views.ts';

/** One page of a lesson. `answer` is the step that settles the prediction. */
export interface LessonPage extends LessonStep {
  readonly kind: 'intro' | 'step' | 'prediction' | 'answer' | 'experiment' | 'takeaway';
  readonly text: Bilingual<{ readonly headline: string; readonly body: string }>;
  /** The code to show beside the figure. */
  readonly code?: Excerpt | undefined;
  /** The action that leads to the next page. */
  readonly action?: LessonAction | undefined;
}

/** Returns the pages of a run that the lesson's steps describe. */
export function listPages(lesson: LessonView, run: LessonRunView): readonly LessonPage[] {
  if (run.killPoint !== undefined) return listKillPages(lesson, run);
  const { steps, values } = run;
  const pages: LessonPage[] = [];
  for (const [index, step] of steps.entries()) {
    const next = steps[index + 1];
    const action = next && lesson.actions?.[next.id];
    const add = (kind: LessonPage['kind'], read: ReadText, details?: Pick<LessonPage, 'code' | 'action'>) =>
      pages.push({ ...step, kind, text: translate(lesson, read), ...details });
    const code = lesson.stepCode?.[step.id];
    const precedesAnswer = next?.id === lesson.prediction.step;
    const details = { code, action: precedesAnswer ? undefined : action };
    if (index === 0) add('intro', ({ question, intro }) => [question, intro], details);
    else if (step.id !== 'experiment' && step.id !== 'prediction')
      add(
        step.id === lesson.prediction.step ? 'answer' : 'step',
        (text) => formatAll(text.steps[step.id], values),
        details,
      );
    if (precedesAnswer) add('prediction', ({ prediction }) => [prediction.prompt], { code, action });
    if (next) continue;
    add('experiment', ({ experiment }) => experiment);
    add('takeaway', ({ takeaway }) => takeaway);
  }
  return pages;
}

/** Returns the question and the answer of a run in which the learner killed a process. */
function listKillPages(lesson: LessonView, { steps, values }: LessonRunView): readonly LessonPage[] {
  const [killed, result] = steps.slice(-2);
  if (killed === undefined || result === undefined) return [];
  const question = translate(lesson, ({ kill }) => formatAll(kill && [kill.prompt], values));
  const answer = translate(lesson, ({ kill }) => formatAll(kill?.result, values));
  return [
    { ...killed, kind: 'prediction', text: question, action: lesson.actions?.[result.id] },
    { ...result, kind: 'answer', text: answer },
  ];
}

function formatAll(messages: readonly string[] | undefined, values: LessonRunView['values']): string[] {
  return (messages ?? []).map((message) => formatMessage(message, values));
}

/** Returns the options of a run's prediction. */
export function listOptions({ prediction, kill }: LessonText, run: LessonRunView | null): readonly string[] {
  return ((run?.killPoint !== undefined && kill) || prediction).options;
}

/** Returns whether a lesson's steps describe the run with an option. */
export function isNarrated({ control }: LessonView, choice: string): boolean {
  return choice === control.initial || control.appliesToSteps === true;
}

/** Returns the control's label with an option, such as `retries: 0`. */
export function formatChoice({ control, options }: LessonText, choice: string): string {
  return `${control}: ${options?.[choice] ?? choice}`;
}

/** Returns the story of a run. If the steps do not describe it, the story is its outcome beside that of `original`. */
export function toLessonStory(lesson: LessonView, run: LessonRunView, original?: LessonRunView): Story {
  const ask = (page: LessonPage) =>
    translate(lesson, (text, language) => [
      page.text[language].headline,
      listOptions(text, run)
        .map((option, i) => `(${'ABCD'[i]}) ${option}`)
        .join('\u2003'),
    ]);
  const compare: ReadText = (text) => [
    `${text.title} (${formatChoice(text, run.choice)})`,
    formatMessage(text.outcome, run.values) +
      (original
        ? ` (${formatChoice(text, original.choice)} → ${formatMessage(text.outcome, original.values)})`
        : ''),
  ];
  const pages = isNarrated(lesson, run.choice)
    ? listPages(lesson, run)
        .filter(({ kind }) => kind !== 'experiment')
        .map((page) => (page.kind === 'prediction' ? { ...page, text: ask(page) } : page))
    : run.steps.slice(-1).map((step) => ({ ...step, text: translate(lesson, compare) }));
  return createStory(
    'lesson',
    pages.map(({ seq, figure, text }) => ({ seq, figure, narration: { kind: 'text', ...text } })),
  );
}

/** Selects a headline and a body. */
type ReadText = (text: LessonText, language: 'en' | 'ko') => readonly string[];

function translate({ text }: LessonView, read: ReadText): LessonPage['text'] {
  const toText = ([headline = '', body = '']: readonly string[]) => ({ headline, body });
  return { en: toText(read(text.en, 'en')), ko: toText(read(text.ko, 'ko')) };
}
