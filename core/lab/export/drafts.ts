/**
 * Stores the titles, descriptions and notes that the user writes for exports. A browser's storage would lose them with its origin.
 * There is one draft per file or visit, one per run of a recipe or the demo, and one per topic ID for the notes on a cluster's records.
 */
import * as v from 'valibot';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import { DRAFT } from '#core/lab-api/story-schema.ts';
import type { SavedRunKind } from '#core/lab-api/views/snapshot-views.ts';
import {
  type Draft,
  hasText,
  hasUnexportedNotes,
  type Note,
  type NoteTopic,
  STORY_LIMITS,
  type Story,
  type StoryText,
  toRunDraftKey,
  toVisitDraftKey,
} from '#core/lab-api/views/story-views.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { listHistories } from '../sources/recording.ts';
import type { StateStore } from '../state-store.ts';
import { listMoments } from '../views/moments/list-moments.ts';
import { isDemoPosition } from '../views/story/noted-moment.ts';
import { listLastTopicStates } from './run-scope.ts';

const STATE_KEY = 'drafts';
/** Older drafts are deleted, unless they have unexported notes, belong to the current visit, or belong to a log snapshot and have text. */
export const RECENT_DRAFTS_MAX = 20;
/** The notes on records are kept for longer, because the records may still exist in the cluster of either broker count. */
const TOPIC_DRAFTS_MAX = 200;
const TOPIC_KEY_PREFIX = 'topic ';
/** Matches `toArchiveDraftKey`. Such a draft is kept, because it can be the title of a saved run. */
const ARCHIVE_KEY = /^[\d.]+ \d+$/;

/** Returns the latest recorded topic of each name. It can be deleted, because a file can still show its records. */
export function listNoteTopics(lab: LabContext): readonly NoteTopic[] {
  lab.stateReporter.flush();
  return [...listLastTopicStates(lab).values()]
    .filter(({ id }) => id !== ZERO_UUID)
    .map(({ name, id, workspace }) => ({
      topic: name,
      key: TOPIC_KEY_PREFIX + id,
      isOfDemo: workspace === 'demo',
    }));
}

/** Returns the drafts, most recently saved first. */
export function listDrafts(state: StateStore): readonly Draft[] {
  return state.read(STATE_KEY, v.array(DRAFT)) ?? [];
}

/**
 * Returns the text of a saved run. The sandbox's also has the title and the description of each recipe.
 * @param demo The demo's current run, if there is one.
 */
export function readRunText(
  lab: LabContext,
  kind: SavedRunKind,
  demo: RecordedRun | undefined,
): StoryText & Pick<Story, 'recipes'> {
  const drafts = listDrafts(lab.state);
  const isDemo = kind === 'demo';
  const moments = listHistories(lab).flatMap((history) => listMoments(history));
  const topicKeys = listNoteTopics(lab).flatMap(({ key, isOfDemo }) => (isOfDemo === isDemo ? key : []));
  const notes = [
    ...listPositionNotes(lab).filter(({ seq }) => isDemoPosition(moments, demo, seq) === isDemo),
    ...drafts.flatMap((draft) => (topicKeys.includes(draft.key) ? draft.notes : [])),
  ];
  return {
    ...readTitle(lab, drafts, isDemo ? demo : undefined),
    notes: notes.slice(0, STORY_LIMITS.notes),
    ...(!isDemo && { recipes: listTitledRecipes(lab) }),
  };
}

/** Returns the recipes of the visit, each with the title and the description of its draft. */
export function listTitledRecipes(lab: LabContext): readonly RecordedRun[] {
  const drafts = listDrafts(lab.state);
  return lab.recipes.map((run) => ({ ...run, ...readTitle(lab, drafts, run) }));
}

/** Returns the title and the description of a run, or by default of the visit. */
function readTitle(lab: LabContext, drafts: readonly Draft[], run: RecordedRun | undefined) {
  const key = run ? toRunDraftKey(getVisitKey(lab), run) : getVisitKey(lab);
  const { title = '', description = '' } = drafts.find((draft) => draft.key === key) ?? {};
  return { title: title.trim(), description };
}

/** Returns the notes on the positions of the lab's current history. */
export function listPositionNotes(lab: LabContext): readonly Extract<Note, { seq: number }>[] {
  const { notes = [] } = listDrafts(lab.state).find(({ key }) => key === getVisitKey(lab)) ?? {};
  return notes.filter((note) => 'seq' in note);
}

function getVisitKey({ startedAtMs }: LabContext): string {
  return toVisitDraftKey('lab', startedAtMs);
}

/** Adds a draft, or replaces the one with its key. @throws The disk's error. */
export function saveDraft(lab: LabContext, draft: Draft): void {
  const { state } = lab;
  const drafts = [draft, ...listDrafts(state).filter(({ key }) => key !== draft.key)];
  state.write(
    STATE_KEY,
    drafts.filter(
      (each, index) =>
        index < (each.key.startsWith(TOPIC_KEY_PREFIX) ? TOPIC_DRAFTS_MAX : RECENT_DRAFTS_MAX) ||
        hasUnexportedNotes(each) ||
        each.key.startsWith(getVisitKey(lab)) ||
        (ARCHIVE_KEY.test(each.key) && hasText(each)),
    ),
  );
}

/** Deletes a draft, if it exists. @throws The disk's error. */
export function deleteDraft(state: StateStore, key: string): void {
  state.write(
    STATE_KEY,
    listDrafts(state).filter((draft) => draft.key !== key),
  );
}
