/** Derives the default name of a run. The name is data instead of text, so that the window can show it in either language. */

import type { RecordedRun } from './recorded-run.ts';
import type { MomentName, MomentText } from './views/moment-views.ts';
import type { Story, StoryStep } from './views/story-views.ts';

/** The last result of a demo: none yet, a commit after an abort, a zombie's rejected write, or the run without fencing after that. */
export const DEMO_ENDINGS = ['unfinished', 'recovered', 'rejected', 'compared'] as const;

/** A run is named by its title, otherwise by its ending if it is only a demo, otherwise by its recipes, otherwise by its main moment. */
export type RunName = {
  readonly title: string;
  readonly ending: (typeof DEMO_ENDINGS)[number] | null;
  /** True if the run contains both demo steps and other steps. */
  readonly isMixed: boolean;
  /** The IDs of the recipes without a title. */
  readonly recipes: readonly string[];
  /** The titles of the other recipes. Absent in names that version 0.7.0 stored. */
  readonly recipeTitles?: readonly string[] | undefined;
  readonly moment: MomentText | null;
};

/**
 * The moments that can name a run, in order of preference: results of faults, faults, aborts, changes of a log, commits and ordinary work. Their headlines contain
 * no record contents, so the name is safe in a redacted export.
 */
const NAMING_MOMENTS: readonly (readonly MomentName[])[] = [
  [
    ...(['fenced', 'groupFenced', 'lateApplied', 'lateRejected', 'commitSurvived', 'decisionLost'] as const),
    ...(['duplicated', 'deduplicated', 'outputDuplicated', 'recordsLost', 'lostInFailover'] as const),
    'sequenceReused',
  ],
  [
    ...([
      'zombie',
      'replaced',
      'restarted',
      'process',
      'connection',
      'broker',
      'outlived',
      'overtook',
    ] as const),
    ...(['fault', 'ackLost', 'requestLost', 'messageLost', 'gaveUp', 'storedLate', 'lateIgnored'] as const),
    ...(['rejected', 'markersRejected', 'sendFailed'] as const),
  ],
  ['aborted', 'keyMoved', 'truncated', 'compacted'],
  ['committed', 'processed', 'endReported', 'completed'],
  ['stored', 'offsetsCommitted'],
];
const HARMLESS_CHANGES: readonly unknown[] = [
  'starting',
  'started',
  'restarted',
  'resumed',
  'reconnected',
  'exited',
];

/** Returns the name of a story, which must already be limited to the exported topics. */
export function nameRun(story: Story | null): RunName {
  const { title = '', steps = [], recipes = [] } = story ?? {};
  const moments = steps
    .flatMap(({ narration }) => (narration.kind === 'moment' ? narration : []))
    .filter(({ name, values }) => name === 'zombie' || values['abortEpoch'] !== 'none')
    // The background cleaner also compacts what an earlier visit, or the author of a continued log snapshot, has left.
    .filter(({ name, values }) => name !== 'compacted' || values['isRequested'] === 'true')
    .filter(({ values }) => values['workspace'] !== 'demo' && !HARMLESS_CHANGES.includes(values['change']));
  const [main] = NAMING_MOMENTS.flatMap(
    (names) => moments.findLast(({ name }) => names.includes(name)) ?? [],
  );
  const situations = steps.flatMap(({ narration }): string[] =>
    narration.kind === 'demo' ? [narration.situation] : [],
  );
  const isMixed = situations.length > 0 && situations.length < steps.length;
  return {
    title: title.trim(),
    ending:
      situations.length === 0 || isMixed
        ? null
        : (DEMO_ENDINGS.findLast((each) => situations.includes(each)) ?? 'unfinished'),
    isMixed,
    recipes: [...new Set(recipes.flatMap(({ id, title }) => (title ? [] : id)))],
    recipeTitles: recipes.flatMap(({ title }) => title || []),
    // The effect on the LSO is a detail that a name does not need.
    moment: main ? { name: main.name, values: { ...main.values, unblocks: 'nothing' } } : null,
  };
}

/** Returns the name of an exported story. A default title is dropped, because it is in the exporter's language. */
export function nameExportedRun(story: Story | null): RunName {
  return nameRun(story?.hasDefaultTitle ? { ...story, title: '' } : story);
}

/** Returns the run of a recipe to which a step belongs. */
export function findStepRecipe(step: StoryStep, recipes: Story['recipes']): RecordedRun | undefined {
  if (step.isOutsideRecipe) return undefined;
  return findRecipe(recipes ?? [], listDrawnTopics(step), step.seq);
}

/** Returns the latest run of a recipe that had started on one of the topics by a position. */
export function findRecipe(
  recipes: readonly RecordedRun[],
  topics: readonly string[],
  seq: number,
): RecordedRun | undefined {
  return recipes.findLast((run) => run.sinceSeq < seq && topics.some((topic) => run.topics.includes(topic)));
}

/** Returns the topics in a step's figure. */
export function listDrawnTopics({ figure }: StoryStep): readonly string[] {
  return figure.panels.flatMap(({ topics }) => topics);
}
