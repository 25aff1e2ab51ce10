import { formatMessage } from '#core/lab-api/format-message.ts';
import type { ScenarioText } from '#core/lab-api/views/scenario-text.ts';
import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
import {
  type Bilingual,
  createStory,
  type FigureSpec,
  type Story,
  type StoryStep,
} from '#core/lab-api/views/story-views.ts';
import type { Scenario } from './scenario.ts';

const PANELS_MAX = 2;

/** Returns the steps of a finished run, followed by its result. Prewritten text is included only where the run's checks confirm it. */
export function toLessonStory({ lesson, text }: Scenario, run: ScenarioRunView): Story {
  const { release = run.profile, textParams, clientIds, topics } = run;
  const fill = (message = '') => formatMessage(message, { release, ...textParams }, '…');
  const translate = <T>(read: (messages: ScenarioText) => T): Bilingual<T> => ({
    en: read(text.en),
    ko: read(text.ko),
  });
  const findPosition = (step: string, panel: string | null) =>
    run.positions.findLast((each) => each.step === step && each.panel === panel)?.untilSeq;
  // The replica diagram needs the full width, so its panels take turns.
  const isCompared = run.panels.length <= PANELS_MAX && lesson.diagram !== 'replicas';
  const toFigure = (step: string): FigureSpec => {
    const panels = run.panels
      .filter(({ steps }) => isCompared || steps.length === 0 || steps.includes(step))
      .slice(0, PANELS_MAX)
      .map(({ id, clientIds, topics }) => ({
        title: translate((messages) => messages.panels?.[id]?.title ?? ''),
        clientIds,
        topics,
        at: findPosition(step, id),
      }));
    const diagram = lesson.diagram === 'none' ? 'lanes' : lesson.diagram;
    return { diagram, panels: panels.length > 0 ? panels : [{ clientIds, topics }] };
  };
  const steps = run.steps.flatMap(({ id, state }): StoryStep[] => {
    const seq = findPosition(id, null);
    const isConfirmed = state === 'done' && run.edits === null;
    const narration = translate(({ stepLabels, steps }) => ({
      headline: stepLabels[id] ?? id,
      body: isConfirmed ? fill(steps[id]) : '',
    }));
    return seq === undefined
      ? []
      : [{ seq, narration: { kind: 'text', ...narration }, figure: toFigure(id) }];
  });
  const last = steps.at(-1);
  const isPassed =
    run.state === 'done' &&
    run.edits === null &&
    run.outcomes.every(({ result }) => result === 'passed' || result === 'observed');
  if (last === undefined || !isPassed) return createStory('lesson', steps);
  const result = translate(({ result, cause }) => ({ headline: fill(result), body: fill(cause) }));
  const shown = steps[run.steps.findIndex(({ id }) => id === run.resultStep)] ?? last;
  const panels = shown.figure.panels.map((panel) => ({ ...panel, at: panel.at ?? shown.seq }));
  return createStory('lesson', [
    ...steps,
    { seq: last.seq, narration: { kind: 'text', ...result }, figure: { ...shown.figure, panels } },
  ]);
}
