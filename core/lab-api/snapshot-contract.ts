/** The part of the RPC contract that covers log snapshots. */
import {
  array,
  boolean,
  type GenericSchema,
  literal,
  maxLength,
  minLength,
  null_,
  nullable,
  object,
  optional,
  picklist,
  pipe,
  readonly,
  string,
  union,
  unknown,
  variant,
} from 'valibot';
import type { Json } from '#core/events/events.ts';
import { command, query } from './call.ts';
import {
  integerBetween,
  OFFSET_MAX,
  partitionNumber,
  presentSourceRef,
  restartOptions,
  sourceId,
  topic,
  transactionalId,
} from './common-schemas.ts';
import { RECORDED_RUN } from './recorded-run-schema.ts';
import { DRAFT, STORY_TEXT } from './story-schema.ts';
import {
  type CopyPlanView,
  EXPORT_FORMATS,
  type ExportedFileView,
  type ExportedNamesView,
  type ExportTopicView,
  SAVED_RUN_KINDS,
  type SavedRunsView,
  SNAPSHOT_ARCHIVE_PARTS,
  type SnapshotArchiveView,
  type SnapshotPlanView,
  type TransferChunk,
} from './views/snapshot-views.ts';
import { type Draft, type NoteTopic, STORY_SUBJECTS } from './views/story-views.ts';

/** 256 KiB as base64. */
const CHUNK_CHARACTERS_MAX = 349_528;
const LIST_ITEMS_MAX = 10_000;
/** A topic's name and ID. */
const TOPIC_KEY_LENGTH_MAX = 300;

const path = pipe(string(), minLength(1), maxLength(4096));
const name = pipe(string(), minLength(1), maxLength(64));
/** An output path, or null to download the file in chunks, as a browser must. */
const target = { path: nullable(path) };
const selection = {
  ...presentSourceRef,
  /** Leaves out the events before a run, and its topics are the default. Selected topics and IDs are included whichever run they belong to. */
  run: optional(union([picklist(SAVED_RUN_KINDS), RECORDED_RUN])),
  topics: pipe(
    array(pipe(string(), minLength(1), maxLength(TOPIC_KEY_LENGTH_MAX))),
    maxLength(LIST_ITEMS_MAX),
    readonly(),
  ),
  includesDeleted: optional(boolean()),
  unsentRecords: optional(picklist(['final', 'all'])),
  transactionalIds: pipe(array(transactionalId), maxLength(LIST_ITEMS_MAX), readonly()),
  fromMs: nullable(integerBetween(0, OFFSET_MAX)),
  toMs: nullable(integerBetween(0, OFFSET_MAX)),
  parts: optional(
    pipe(array(picklist(SNAPSHOT_ARCHIVE_PARTS)), maxLength(SNAPSHOT_ARCHIVE_PARTS.length), readonly()),
  ),
};
const json = unknown() as unknown as GenericSchema<unknown, Json>;

/** The `snapshots.*` calls of `labContract`. */
export const snapshotContract = {
  /** Lists the saved runs of the sandbox and the demo. `snapshots.open` opens one. */
  'snapshots.listSavedRuns': query(null_()).returns<SavedRunsView>(),
  /** Changes the title of a saved run, which its exports start with. An empty title restores the default name. */
  'snapshots.renameSavedRun': command(object({ path, title: STORY_TEXT.title })).returns<null>(),
  /** Closes and deletes a saved run. The caller must have obtained confirmation. */
  'snapshots.deleteSavedRun': command(object({ path })).returns<null>(),
  /** Returns every topic of which an export can hold data, including the deleted ones, in order of their names. */
  'snapshots.listTopics': query(object(presentSourceRef)).returns<readonly ExportTopicView[]>(),
  /** Returns the topics of a source that the user has unticked in the Export dialog. */
  'snapshots.listUnticked': query(object(presentSourceRef)).returns<readonly string[]>(),
  /** Adds topics to that list, or removes them from it. */
  'snapshots.setTicked': command(
    object({ ...presentSourceRef, topics: pipe(array(string()), readonly()), isTicked: boolean() }),
  ).returns<null>(),
  /** Returns the text that the user has written for exports, of every source. */
  'snapshots.listDrafts': query(null_()).returns<readonly Draft[]>(),
  /** Returns the cluster's topics, by whose IDs the notes on records are stored. */
  'snapshots.listNoteTopics': query(null_()).returns<readonly NoteTopic[]>(),
  /** Stores a draft durably, in place of the one with its key. */
  'snapshots.saveDraft': command(DRAFT).returns<null>(),
  /** Returns the drafts with notes that no export, saved run or lab has, each with only those notes. */
  'snapshots.listLeftovers': query(null_()).returns<readonly Draft[]>(),
  /** Deletes a draft that `snapshots.listLeftovers` returns, and ignores any other. */
  'snapshots.deleteDraft': command(object({ key: DRAFT.entries.key })).returns<null>(),
  /** Returns the name, contents and checks of a planned snapshot without writing it. */
  'snapshots.plan': query(
    object({ ...selection, notes: optional(STORY_TEXT.notes), questions: STORY_TEXT.questions }),
  ).returns<SnapshotPlanView>(),
  /** Returns the names in a planned snapshot, or null if that needs too large a download. Unlike the plan, it reads the logs. */
  'snapshots.listNames': query(object(selection)).returns<ExportedNamesView | null>(),
  /** Writes and verifies a snapshot of a source, and responds when done. */
  'snapshots.export': command(
    object({
      ...selection,
      ...target,
      /** Defaults to `fence`. `html` writes a replay page, which ignores `parts` and `scenario`. */
      format: optional(picklist(EXPORT_FORMATS)),
      /** Replaces record contents with tokens, and omits the parts that are not in `REDACTABLE_PARTS`. */
      redact: optional(boolean()),
      /** The time from which the window counts. By default the start of the lab, or the origin of an opened log snapshot. */
      originMs: optional(integerBetween(0, OFFSET_MAX)),
      /** The author's text, and the subject as in `story.read`. Without it, the export keeps the text of an opened log snapshot. */
      story: optional(
        object({
          ...STORY_TEXT,
          hasDefaultTitle: optional(boolean()),
          subject: optional(picklist(STORY_SUBJECTS)),
        }),
      ),
      scenario: nullable(
        object({
          id: pipe(string(), maxLength(200)),
          definition: json,
          verdicts: pipe(array(json), maxLength(LIST_ITEMS_MAX), readonly()),
        }),
      ),
    }),
  ).returns<ExportedFileView>(),
  /** Exports a partition, a segment or a range of records. */
  'snapshots.save': command(
    object({
      topic,
      partition: partitionNumber,
      ...presentSourceRef,
      ...target,
      unsentRecords: selection.unsentRecords,
      part: variant('kind', [
        object({ kind: literal('partition') }),
        object({ kind: literal('segment'), baseOffset: integerBetween(0, OFFSET_MAX) }),
        object({
          kind: literal('records'),
          format: picklist(['csv', 'json']),
          fromOffset: integerBetween(0, OFFSET_MAX),
          toOffset: nullable(integerBetween(0, OFFSET_MAX)),
        }),
      ]),
    }),
  ).returns<ExportedFileView>(),

  /** Returns one chunk of a pending download. */
  'snapshots.downloadChunk': query(
    object({ download: name, position: integerBetween(0, OFFSET_MAX) }),
  ).returns<TransferChunk>(),
  /** Releases a download or upload. Any that remain are released when the lab stops. */
  'snapshots.releaseTransfer': command(object({ download: name })).returns<null>(),
  /** Starts an upload. The chunks must follow in order through `snapshots.uploadChunk`. */
  'snapshots.startUpload': command(
    object({ name: pipe(string(), minLength(1), maxLength(255)), sizeBytes: integerBetween(0, OFFSET_MAX) }),
  ).returns<{ readonly upload: string }>(),
  'snapshots.uploadChunk': command(
    object({
      upload: name,
      position: integerBetween(0, OFFSET_MAX),
      base64: pipe(string(), maxLength(CHUNK_CHARACTERS_MAX)),
    }),
  ).returns<{ readonly receivedBytes: number }>(),

  /**
   * Verifies a snapshot archive from a path or an upload, extracts it to a temporary directory and opens it read-only.
   */
  'snapshots.open': command(
    object({ path: nullable(path), upload: nullable(name) }),
  ).returns<SnapshotArchiveView>(),

  /** Returns the contents that `snapshots.startCopy` would copy, or fails with the reason why it cannot. */
  'snapshots.planCopy': query(object({ source: sourceId })).returns<CopyPlanView>(),
  /**
   * Restarts the lab on a temporary copy of an opened snapshot, with its clients stopped. The lab is unchanged if the call
   * fails or is cancelled.
   */
  'snapshots.startCopy': command(object({ source: sourceId, ...restartOptions })).returns<null>(),
  /** Saves the work on the copy as a run, deletes the copy and restarts the lab on the user's data. */
  'snapshots.discardCopy': command(object(restartOptions)).returns<null>(),
} as const;
