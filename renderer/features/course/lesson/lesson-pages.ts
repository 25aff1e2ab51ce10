/** Divides a run into the pages of a lesson, and selects what each page draws. */

import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type {
  LessonChart,
  LessonDiagram,
  LessonPanel,
  LessonSettings,
} from '#core/lab-api/views/lesson-views.ts';
import type { ScenarioRunView, StepView } from '#core/lab-api/views/scenario-views.ts';

/** One entry of a lesson's stepper. */
export interface LessonPage {
  readonly kind: 'setup' | 'step' | 'predict' | 'result';
  /** The page shows the state at the end of this step. Undefined before the first step. */
  readonly step: StepView | undefined;
}

/** Returns the pages in order. Steps that an ended run did not reach are left out. */
export function listPages(run: ScenarioRunView): readonly LessonPage[] {
  const steps = run.steps.filter(({ id }) => run.endedAtMs === null || findPosition(run, id) !== undefined);
  const pages: LessonPage[] = steps.map((step) => ({ kind: 'step', step }));
  if (run.question !== null && run.state !== 'failed') {
    const { stepsBefore } = run.question;
    pages.splice(stepsBefore, 0, { kind: 'predict', step: steps[stepsBefore - 1] });
  }
  const resultStep = steps.find(({ id }) => id === run.resultStep) ?? steps.at(-1);
  return [{ kind: 'setup', step: undefined }, ...pages, { kind: 'result', step: resultStep }];
}

/** Returns true for the page of a step that failed or did not finish. */
export function isIncompleteStep(page: LessonPage | undefined): boolean {
  return page?.kind === 'step' && page.step?.state !== 'done';
}

function findPosition(run: ScenarioRunView, step: string | undefined, panel?: string): number | undefined {
  const positions = run.positions.filter((position) => position.step === step);
  const find = (id?: string | null) => positions.findLast((position) => position.panel === id)?.untilSeq;
  return find(panel) ?? find(null);
}

/**
 * Returns the last event that a page shows, and the event after which its step began. A compared panel can have its own range,
 * because the script runs the panels in turn.
 */
export function getEventRange(run: ScenarioRunView, { kind, step }: LessonPage, panel?: string) {
  const previous = run.steps[run.steps.findIndex(({ id }) => id === step?.id) - 1];
  // The result page can show an earlier step (`resultStep`). A panel that has no part in that step shows its own last
  // step.
  const panelSteps = run.panels.find(({ id }) => id === panel)?.steps ?? [];
  const isOtherPanel =
    kind === 'result' && run.resultStep !== undefined && !panelSteps.includes(run.resultStep);
  const shownStep = (isOtherPanel ? panelSteps.at(-1) : undefined) ?? step?.id;
  return {
    // With edited settings, more events can follow the script's last step, so the result page shows all of them.
    untilSeq:
      kind === 'result' && run.edits !== null ? run.endSeq : (findPosition(run, shownStep, panel) ?? 0),
    afterSeq: kind === 'step' ? (findPosition(run, previous?.id, panel) ?? null) : null,
  };
}

/** Returns the run's panels, or one panel with the whole run if it has none. */
export function listPanels({ panels, clientIds, topics }: ScenarioRunView): readonly LessonPanel[] {
  return panels.length > 0 ? panels : [{ id: '', clientIds, topics, settings: {}, steps: [] }];
}

/** Groups panels into tabs. Two panels that belong to the same steps share a tab if there is room. */
export function groupPanels(
  panels: readonly LessonPanel[],
  isWide: boolean,
): readonly (readonly LessonPanel[])[] {
  const getKey = ({ steps }: LessonPanel): string => (panels.length === 2 ? '' : steps.join());
  const groups = [...new Set(panels.map(getKey))].map((key) =>
    panels.filter((panel) => getKey(panel) === key),
  );
  return groups.flatMap((group) => (isWide && group.length === 2 ? [group] : group.map((panel) => [panel])));
}

/**
 * Returns the lesson's settings that hold for all visible panels. Without panels the page shows charts, whose bars name
 * their own settings.
 */
export function selectSharedSettings(
  settings: LessonSettings,
  panels: readonly LessonPanel[],
): LessonSettings {
  if (panels.length === 0 || panels.some(({ usesDefaults }) => usesDefaults)) return {};
  return Object.fromEntries(
    Object.entries(settings).filter(([name, value]) =>
      panels.every((panel) => (panel.settings[name] ?? value) === value),
    ),
  );
}

/** Returns the charts that were measured up to a page. */
export function listCharts({ charts, steps }: ScenarioRunView, { step }: LessonPage): readonly LessonChart[] {
  const indexOf = (id?: string): number => steps.findIndex((candidate) => candidate.id === id);
  return charts.filter((chart) => indexOf(chart.step) <= indexOf(step?.id));
}

/** Returns the diagram on screen. Lessons with lanes or replicas also have a Sequence tab. */
export function getShownDiagram(diagram: LessonDiagram, tab: 'lanes' | 'sequence'): LessonDiagram {
  return tab === 'sequence' && (diagram === 'lanes' || diagram === 'replicas') ? tab : diagram;
}

/**
 * Marks the non-transactional batches that only repeat earlier records. A scenario gives each of its records a different key or
 * value, so equal contents prove a duplicate, even if the application rather than the producer sent it again.
 */
export function markDuplicates(lane: LaneView): LaneView {
  const seen = new Set<string>();
  const duplicates: Record<number, 'certain'> = {};
  for (const { baseOffset, records } of lane.batches.filter(({ verdict }) => verdict === 'plain')) {
    const contents = records.map(({ key, value }) => JSON.stringify([key, value]));
    if (contents.length > 0 && contents.every((content) => seen.has(content)))
      duplicates[baseOffset] = 'certain';
    for (const content of contents) seen.add(content);
  }
  return { ...lane, duplicates };
}
