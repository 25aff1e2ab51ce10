/**
 * Stores the titles, descriptions and notes that the user writes for exports. A browser's storage would lose them with its origin.
 * There is one draft per source or run, and one per topic ID for the notes on a cluster's records.
 */
import * as v from 'valibot';
import { DRAFT } from '#core/lab-api/story-schema.ts';
import {
  type Draft,
  hasText,
  hasUnexportedNotes,
  type NoteTopic,
  STORY_LIMITS,
  type StoryText,
  toDemoDraftKey,
  toRunDraftKey,
} from '#core/lab-api/views/story-views.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { LabContext } from '../runs/lab-context.ts';
import type { StateStore } from '../state-store.ts';

const STATE_KEY = 'drafts';
/** Older drafts are deleted, unless they have unexported notes, or belong to a log snapshot and have text. */
export const RECENT_DRAFTS_MAX = 20;
/** The notes on records are kept for longer, because the records may still exist in the cluster of either broker count. */
const TOPIC_DRAFTS_MAX = 200;
const TOPIC_KEY_PREFIX = 'topic ';
/** Matches `toArchiveDraftKey`. Such a draft is kept, because it can be the title of a saved run. */
const ARCHIVE_KEY = /^[\d.]+ \d+$/;

/** Returns the recorded topics that have an ID, which is also possible while the brokers are down. */
export function listNoteTopics({ history, stateReporter }: LabContext): readonly NoteTopic[] {
  stateReporter.flush();
  return history.cluster
    .listTopics(history.last)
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

/** Returns the title, the description and the notes of a run of the demo, or by default of the sandbox. */
export function readRunText(lab: LabContext, demo?: { readonly startedAtMs: number }): StoryText {
  const runKey = toRunDraftKey('lab', lab.startedAtMs);
  const demoKey = demo && toDemoDraftKey(runKey, demo.startedAtMs);
  const drafts = listDrafts(lab.state);
  const { title = '', description = '' } = drafts.find(({ key }) => key === (demoKey ?? runKey)) ?? {};
  const topicKeys = listNoteTopics(lab).flatMap(({ key, isOfDemo }) =>
    isOfDemo === Boolean(demo) ? key : [],
  );
  const keys = [demoKey ?? runKey, ...topicKeys];
  const notes = drafts.flatMap((draft) => (keys.includes(draft.key) ? draft.notes : []));
  return { title, description, notes: notes.slice(0, STORY_LIMITS.notes) };
}

/** Returns the positions of the lab's current history that have a note. */
export function listNotedPositions({ state, startedAtMs }: LabContext): readonly number[] {
  const { notes = [] } = listDrafts(state).find(({ key }) => key === toRunDraftKey('lab', startedAtMs)) ?? {};
  return notes.flatMap((note) => ('seq' in note ? note.seq : []));
}

/** Adds a draft, or replaces the one with its key. @throws The disk's error. */
export function saveDraft(state: StateStore, draft: Draft): void {
  const drafts = [draft, ...listDrafts(state).filter(({ key }) => key !== draft.key)];
  state.write(
    STATE_KEY,
    drafts.filter(
      (each, index) =>
        index < (each.key.startsWith(TOPIC_KEY_PREFIX) ? TOPIC_DRAFTS_MAX : RECENT_DRAFTS_MAX) ||
        hasUnexportedNotes(each) ||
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
