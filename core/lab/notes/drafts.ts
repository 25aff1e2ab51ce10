/**
 * Stores the titles, descriptions and notes that the user writes for exports. A browser's storage would lose them with its origin.
 * There is one draft per file or visit, one per run of a recipe or the demo, and one per topic ID for the notes on a cluster's records.
 *
 * | Text                          | Its draft        | The files that contain it              |
 * | ----------------------------- | ---------------- | -------------------------------------- |
 * | A run's title and description | That run's       | The exports of that run                |
 * | Any other of those            | The visit's      | The other exports of the visit         |
 * | A note on a position          | The visit's      | Every file that has the note's step    |
 * | A kept question               | The visit's      | Every file that has its steps          |
 * | A note on a record            | Its topic ID's   | Every file that has the record's topic |
 */

import * as v from 'valibot';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import { DRAFT } from '#core/lab-api/story-schema.ts';
import type { SnapshotCopyView } from '#core/lab-api/views/lab-views.ts';
import type { SavedRunKind } from '#core/lab-api/views/snapshot-views.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import {
  type Draft,
  hasUnexportedNotes,
  listTopicNotes,
  type Note,
  type NoteTopic,
  type Story,
  type StoryText,
  toRunDraftKey,
  toVisitDraftKey,
} from '#core/lab-api/views/story-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { listHistories } from '../recording/recording.ts';
import { listTopicLifetimes } from '../recording/topic-lifetimes.ts';
import type { Demo } from '../runs/demo/demo.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { readOtherState, type StateStore } from '../storage/state-store.ts';
import { createDemoRunFinder } from '../views/story/noted-moment.ts';

const STATE_KEY = 'drafts';
/** Older drafts are deleted, unless they have unexported notes, belong to the current visit, or belong to a log snapshot. */
export const RECENT_DRAFTS_MAX = 20;
/** The notes on records are kept for longer, because the records may still exist in the cluster of either broker count. */
const TOPIC_DRAFTS_MAX = 200;
/** Precedes the topic ID in the key of a topic's draft. */
export const TOPIC_KEY_PREFIX = 'topic ';
/** Matches `toArchiveDraftKey`. Such a draft is kept, because it can be the title of a saved run. */
const ARCHIVE_KEY = /^[\d.]+ \d+$/;

/**
 * Returns the recorded topics, including the deleted ones, because a file can still show their records. Those of the demo's earlier runs
 * are left out once their name is used again, because each of those runs has its own file.
 */
export function listNoteTopics(lab: LabContext): readonly NoteTopic[] {
  lab.stateReporter.flush();
  // A copy of a log snapshot has the topic IDs of its original, but its own cluster ID, and other records from then on.
  const suffix = lab.copy && !lab.cluster.fetcher ? ` ${lab.cluster.metadata.clusterId()}` : '';
  return listTopicLifetimes(lab).flatMap(({ name, id, workspace, sinceSeq, endSeq }) => {
    const isOfDemo = workspace === 'demo';
    if (id === ZERO_UUID || (isOfDemo && endSeq !== undefined)) return [];
    return { topic: name, key: TOPIC_KEY_PREFIX + id + suffix, isOfDemo, sinceSeq, endSeq };
  });
}

/** Returns the drafts, most recently saved first. */
export function listDrafts(state: StateStore): readonly Draft[] {
  return state.read(STATE_KEY, v.array(DRAFT)) ?? [];
}

/** Returns a draft of this lab, or else of the lab in one of `directories`. */
export function findDraft(
  { state, platform }: LabContext,
  key: string,
  directories: readonly string[],
): Draft | undefined {
  const others = directories.flatMap(
    (directory) => readOtherState(platform.disk, directory, STATE_KEY, v.array(DRAFT)) ?? [],
  );
  return [...listDrafts(state), ...others].find((draft) => draft.key === key);
}

/** The text of a saved run. The sandbox's also has the title and the description of each recipe. */
export type RunText = StoryText & Pick<Story, 'recipes' | 'origin'>;

/** Returns the text of the sandbox's run or of the demo's current run. */
export function readRunText(
  lab: LabContext,
  kind: SavedRunKind,
  { currentRun, runStarts }: Pick<Demo, 'currentRun' | 'runStarts'>,
): RunText {
  const drafts = listDrafts(lab.state);
  const isDemo = kind === 'demo';
  const run = isDemo ? currentRun : undefined;
  // Both runs have records in the internal topics. The export keeps the notes on its own.
  const topics = listNoteTopics(lab).filter(
    (each) => each.isOfDemo === isDemo || isInternalTopic(each.topic),
  );
  const histories = listHistories(lab);
  const findDemoRun = createDemoRunFinder(histories, runStarts);
  // The events around the notes are kept only up to a limit.
  const isEvicted = (seq: number) =>
    seq < lab.history.first && !histories.some(({ first, last }) => first <= seq && seq <= last);
  const notes = [
    ...listPositionNotes(lab, drafts)
      .filter(({ seq }) => findDemoRun(seq) === run?.sinceSeq)
      .map((note) => (isEvicted(note.seq) ? { ...note, isStepLost: true } : note)),
    ...topics.flatMap((topic) => listTopicNotes(drafts, topic)),
  ];
  return {
    ...readTitle(lab, drafts, run),
    notes: notes.slice(0, STORY_LIMITS.notes),
    ...(!isDemo && {
      recipes: listTitledRecipes(lab, drafts),
      questions: drafts.find(({ key }) => key === getVisitKey(lab))?.questions,
    }),
  };
}

/** Returns the recipes of the visit, each with the title and the description of its draft. */
export function listTitledRecipes(lab: LabContext, drafts: readonly Draft[]): readonly RecordedRun[] {
  return lab.recipes.map((run) => ({ ...run, ...readTitle(lab, drafts, run) }));
}

/** Returns the title and the description of a run, or by default of the visit. */
function readTitle(lab: LabContext, drafts: readonly Draft[], run: RecordedRun | undefined) {
  const key = getTitleKey(lab, run);
  const { title = '', description = '' } = drafts.find((draft) => draft.key === key) ?? {};
  return { title: title.trim(), description };
}

/** Returns the key of the draft with the title of a run, or by default of the visit. */
export function getTitleKey(lab: LabContext, run: RecordedRun | undefined): string {
  return run ? toRunDraftKey(getVisitKey(lab), run) : getVisitKey(lab);
}

/**
 * Changes the title of a draft, and keeps its other text.
 * @param original The text of a file, from which its draft starts. The draft then counts as exported.
 * @throws The disk's error.
 */
export function setTitle(lab: LabContext, key: string, title: string, original?: StoryText | null): void {
  const { description = '', notes = [], questions } = original ?? {};
  const draft = listDrafts(lab.state).find((each) => each.key === key);
  saveDraft(lab, { key, description, notes, questions, editedAtMs: 0, isExported: true, ...draft, title });
}

/** Returns the notes on the positions of the lab's current history. */
export function listPositionNotes(
  lab: LabContext,
  drafts = listDrafts(lab.state),
): readonly Extract<Note, { seq: number }>[] {
  const { notes = [] } = drafts.find(({ key }) => key === getVisitKey(lab)) ?? {};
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
        ARCHIVE_KEY.test(each.key),
    ),
  );
}

/**
 * Gives a new copy of a log snapshot the text that its sender wrote, and a run that is played again the title, the description and the kept
 * questions of its original. The drafts count as exported, because the original has that text.
 * @throws The disk's error.
 */
export function inheritNotes(
  lab: LabContext & { readonly copy: { readonly view: SnapshotCopyView } | undefined },
  { notes, questions }: Pick<StoryText, 'notes' | 'questions'>,
): void {
  const save = (key: string, text: Partial<StoryText>) =>
    saveDraft(lab, { key, title: '', description: '', notes: [], ...text, editedAtMs: 0, isExported: true });
  for (const { topic, key } of listNoteTopics(lab)) {
    // A note with an end is on an earlier topic of the same name.
    const own = notes.filter((note) => 'topic' in note && note.topic === topic && note.endSeq === undefined);
    if (own.length > 0) save(key, { notes: own });
  }
  const view = lab.copy?.view;
  const text = view?.isRerun
    ? { title: view.title, description: view.description }
    : { title: '', description: joinStepNotes(notes) };
  if (text.title || text.description || questions?.length)
    save(getVisitKey(lab), { ...text, questions, description: text.description.slice(0, STORY_LIMITS.text) });
}

/** Adds a note of its original to a run that is played again, after any text at that position. @throws The disk's error. */
export function inheritStepNote(lab: LabContext, { seq, text }: Extract<Note, { seq: number }>): void {
  const key = getVisitKey(lab);
  const empty = { key, title: '', description: '', notes: [], editedAtMs: 0, isExported: true };
  const draft: Draft = listDrafts(lab.state).find((each) => each.key === key) ?? empty;
  const earlier = draft.notes.find((note) => 'seq' in note && note.seq === seq);
  const joined = (earlier ? `${earlier.text}\n\n${text}` : text).slice(0, STORY_LIMITS.text);
  const notes = [...draft.notes.filter((note) => note !== earlier), { seq, text: joined }];
  saveDraft(lab, { ...draft, notes: notes.slice(0, STORY_LIMITS.notes) });
}

/** Returns the notes on a snapshot's steps as paragraphs. A copy has none of those steps, so it shows these notes as a description. */
export function joinStepNotes(notes: readonly Note[]): string {
  return notes
    .flatMap((note) => ('seq' in note ? note : []))
    .sort((a, b) => a.seq - b.seq)
    .map(({ text }) => text)
    .join('\n\n');
}

/** Deletes a draft, if it exists. @throws The disk's error. */
export function deleteDraft(state: StateStore, key: string): void {
  state.write(
    STATE_KEY,
    listDrafts(state).filter((draft) => draft.key !== key),
  );
}
