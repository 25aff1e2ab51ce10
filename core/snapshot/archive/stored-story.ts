/** Selects and reads `story.json`: the author's title, description and notes, and the narrated steps. */

import * as v from 'valibot';
import type { Disk } from '#core/base/disk.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { RecordDeletion } from '#core/events/cleanup-fields.ts';
import type { ResultFigure } from '#core/lab-api/experiment/result-figure.ts';
import { KEPT_QUESTIONS_MAX, WHAT_IF } from '#core/lab-api/experiment/what-if.ts';
import { listDrawnTopics } from '#core/lab-api/run-name.ts';
import { STORY, STORY_STEP } from '#core/lab-api/story-schema.ts';
import { type NarrationValues, omitTransactionTopics } from '#core/lab-api/views/moment-views.ts';
import type { SnapshotCheck, SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import {
  findPinPosition,
  findStepIndex,
  hasText,
  isStepWithin,
  type Story,
  type StoryStep,
  selectSteps,
} from '#core/lab-api/views/story-views.ts';
import { listNames, type NameScope } from '../scope/names.ts';
import { isCoordinatorTopic } from '../source/log-snapshot.ts';
import { ARCHIVE_FILES } from './entries.ts';
import { checkSkipped } from './stored-checks.ts';
import { tryParseJson } from './text-entry.ts';
import { createExportScope } from './timeline.ts';
import { upgradeResultStep } from './upgrade-result-step.ts';

const WITH_STEPS = v.looseObject({
  steps: v.array(v.unknown()),
  questions: v.optional(v.array(v.unknown())),
});
const DERIVED_STEP = v.object({ narration: v.object({ kind: v.literal('moment') }) });
/** A derived step of version 0.4.0 or earlier, which can be wrong, or one of 0.5.0 whose text no longer exists. */
const OUTDATED_STEP = v.object({
  narration: v.union([
    v.object({ kind: v.literal('moment'), condition: v.optional(v.object({ name: v.literal('waiting') })) }),
    v.object({ kind: v.literal('moment'), name: v.literal('released') }),
  ]),
});

/** The first and last position of an exported history. */
export interface PositionRange {
  readonly first: number;
  readonly last: number;
}

/**
 * Returns a story without the steps, notes and record contents that a resolved selection excludes, or null if nothing is left.
 * @param range The positions that the export contains; null if it has no timeline.
 */
export function selectStory(
  story: Story,
  {
    selection,
    scope: names,
    history,
  }: {
    readonly selection: SnapshotSelection;
    readonly scope?: NameScope | undefined;
    readonly history?: { readonly deletions: readonly RecordDeletion[] } | null;
  },
  range: PositionRange | null,
): Story | null {
  const isSelected = (topic: string) =>
    names === undefined || names.isWhole(topic) || isCoordinatorTopic(topic);
  const isSelectedAt = (topic: string, seq: number) =>
    names === undefined || isCoordinatorTopic(topic) || names.at({ seq }).isWhole(topic);
  const narrowed = story.steps.map((step) => narrowStep(step, isSelected, names));
  // A result has records of the whole run, and its text cannot be narrowed. The original's IDs need not exist in this run.
  const isResultKept = ({ quotedTopics, quotesDeletedRecords }: ResultFigure) =>
    selection.fromMs === null &&
    !quotesDeletedRecords &&
    quotedTopics.every(
      ({ topic, seq }) =>
        isSelectedAt(topic, seq) && !history?.deletions.some((each) => each.topic === topic),
    );
  const isKept = (step: StoryStep) =>
    range !== null &&
    isStepWithin(step, range.first, range.last) &&
    listTopics(step).every(isSelected) &&
    (step.figure.results
      ? isResultKept(step.figure.results)
      : names === undefined || listNames(step).every(names.allows));
  const notes = story.notes.filter((note) => {
    if (!('seq' in note)) return isSelectedAt(note.topic, findPinPosition(note));
    const step = narrowed[findStepIndex(story, note.seq)];
    const isInRange = range !== null && range.first <= note.seq && note.seq <= range.last;
    return (isInRange || note.isStepLost === true) && (!step || isKept(step));
  });
  const { steps, ...rest } = selectSteps({ ...story, steps: narrowed }, isKept);
  if (steps.length === 0 && !hasText({ ...story, notes })) return null;
  const scope = createExportScope(selection);
  const exported = steps.map((step) => STORY_STEP.toExported(step, { ...scope, topic: listTopics(step)[0] }));
  const recipes = story.recipes
    ?.map((recipe) => ({
      ...recipe,
      topics: recipe.topics.filter((topic) => isSelectedAt(topic, recipe.endSeq ?? Infinity)),
    }))
    .filter(({ topics }) => topics.length > 0);
  return { ...rest, notes, steps: exported, recipes };
}

/** Removes excluded names from a projected step's text and, if it also draws a selected topic, from its figure. */
function narrowStep(
  step: StoryStep,
  isSelected: (topic: string) => boolean,
  names: NameScope | undefined,
): StoryStep {
  if (step.narration.kind !== 'moment') return step;
  const panels = step.figure.panels.map((panel) => {
    const topics = panel.topics.filter(isSelected);
    const partitions = panel.partitions?.filter((name) =>
      isSelected(parsePartitionName(name)?.topic ?? name),
    );
    return topics.length === 0 ? panel : { ...panel, topics, partitions };
  });
  const isAllowed = names === undefined || listNames(step.narration.condition).every(names.allows);
  const values = omitTransactionTopics(step.narration.values, isSelected);
  const narration = { ...step.narration, values, ...(!isAllowed && { condition: null }) };
  return { ...step, narration, figure: { ...step.figure, panels } };
}

/** Returns the topics that a step draws or names. */
function listTopics(step: StoryStep): readonly string[] {
  const { narration } = step;
  const { topic, partition }: NarrationValues = narration.kind === 'text' ? {} : narration.values;
  const named = [topic, parsePartitionName(String(partition))?.topic].filter(
    (name) => typeof name === 'string',
  );
  return [...listDrawnTopics(step), ...named];
}

/**
 * Returns the story of the snapshot extracted to `folder`, or null if it has no valid one, and a check that reports what was skipped.
 * Steps and questions are validated one by one, because a later version can write kinds that this one lacks.
 */
export function readStory(
  disk: Disk,
  folder: string,
): { readonly story: Story | null; readonly checks: readonly SnapshotCheck[] } {
  const path = `${folder}/${ARCHIVE_FILES.story}`;
  if (!disk.stat(path)?.isFile) return { story: null, checks: [] };
  return parseStory(disk.readFile(path));
}

/** Like `readStory`, for the contents of the entry. */
export function parseStory(bytes: Buffer): ReturnType<typeof readStory> {
  const stored = tryParseJson(bytes);
  const invalid = { story: null, checks: checkSkipped(ARCHIVE_FILES.story, 1) };
  if (!v.is(WITH_STEPS, stored)) return invalid;
  // A story without steps is derived again from its events.
  const isOutdated = stored.steps.some((step) => v.is(OUTDATED_STEP, step));
  const all = stored.steps.filter((step) => !(isOutdated && v.is(DERIVED_STEP, step)));
  const steps = all
    .slice(0, STORY_LIMITS.steps)
    .map(upgradeResultStep)
    .filter((step) => v.is(STORY_STEP, step));
  const { questions: asked = [] } = stored;
  const questions = asked.slice(0, KEPT_QUESTIONS_MAX).filter((question) => v.is(WHAT_IF, question));
  const kept = { ...stored, steps, ...(stored.questions && { questions }) };
  const parsed = v.safeParse(STORY, kept, { abortEarly: true });
  if (!parsed.success) return invalid;
  const skipped = all.length - steps.length;
  const story = { ...parsed.output, isPartial: parsed.output.isPartial || skipped > 0 };
  return { story, checks: checkSkipped(ARCHIVE_FILES.story, skipped + asked.length - questions.length) };
}
