/**
 * View types for exporting and opening log snapshots (`.fence` archives). Sizes are in bytes and times in
 * milliseconds since the Unix epoch.
 */

import type { Message } from '#core/base/message.ts';
import type { Json } from '#core/events/events.ts';
import type { MissingReason } from '../experiment/experiment.ts';
import type { RecordedRun } from '../recorded-run.ts';
import type { RunName } from '../run-name.ts';
import type { Note, RunOrigin, StoryText } from './story-views.ts';

/**
 * The contents to include in a snapshot. Logs are included in full, because a record's status depends on earlier
 * records.
 */
export type SnapshotSelection = {
  /** Names, or the keys of deleted topics. If this and `transactionalIds` are both empty, all existing topics are included. */
  readonly topics: readonly string[];
  /** Also includes the deleted topics that the selection matches by name, by transactional ID or as a whole. */
  readonly includesDeleted?: boolean | undefined;
  /**
   * Also includes the patterns and records that no exported step sends: those that the producers have at the end, or all. Only a saved run
   * has `all`, since those include records that the user has removed. A changed run that sends such records cannot be exported without it.
   */
  readonly unsentRecords?: 'final' | 'all' | undefined;
  /** In a resolved selection, the keys of its deleted topics. */
  readonly deletedTopics?: readonly string[] | undefined;
  /** Adds the topics that their transactions wrote to. */
  readonly transactionalIds: readonly string[];
  /** Time range of the timeline and captured frames. Null is unbounded. */
  readonly fromMs: number | null;
  readonly toMs: number | null;
  /** Defaults to all parts. `scenario` includes the scenario's results. */
  readonly parts?: readonly SnapshotArchivePart[] | undefined;
};

/** The selection of all topics, without a time range. */
export const FULL_SELECTION = { topics: [], transactionalIds: [], fromMs: null, toMs: null };

/** Like `FULL_SELECTION`, with the deleted topics and the whole lists. */
export const SELECTION_WITH_DELETED = {
  ...FULL_SELECTION,
  includesDeleted: true,
  unsentRecords: 'all',
} as const;

/** The runs into which a visit is divided, each of which is saved in a file of its own: the demo's current run, and everything else. */
export const SAVED_RUN_KINDS = ['demo', 'sandbox'] as const;
export type SavedRunKind = (typeof SAVED_RUN_KINDS)[number];
/** A part of a lab that can be exported alone: one of those runs, or a recipe. */
export type ExportedRun = SavedRunKind | RecordedRun;

/** The files that a source can be exported as, named after their extensions: a log snapshot and a replay page. */
export const EXPORT_FORMATS = ['fence', 'html'] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

/** The optional parts of a snapshot. */
export const SNAPSHOT_ARCHIVE_PARTS = ['logs', 'timeline', 'frames', 'scenario'] as const;
export type SnapshotArchivePart = (typeof SNAPSHOT_ARCHIVE_PARTS)[number];

/** The parts that a redacted snapshot can have. */
export const REDACTABLE_PARTS: readonly SnapshotArchivePart[] = ['logs', 'timeline'];

/**
 * A check on a planned or open snapshot, translated under `snapshots.check.…`. Archives store most of these names, so they are
 * fixed. Each comment starts with the check's parameters.
 */
export type SnapshotCheckName =
  /** `partitions`, `sizeBytes`: all log end offsets were captured atomically, in one event-loop tick. */
  | 'oneTurn'
  /** The logs come from a remote cluster, where a transaction may have ended between the end offsets of two partitions. */
  | 'fetched'
  /** The logs come from a remote cluster, and no transaction ended while their end offsets were read. */
  | 'fetchedAtomically'
  /** `partition`, `offset`, `highWatermark`: the broker returned no valid batch from this offset on. */
  | 'fetchIncomplete'
  /** `count`, `first`: selected partitions of a remote cluster have no reachable leader, so an export would fail. */
  | 'partitionsOffline'
  /** `topic`: a remote cluster's internal topic is omitted because it is forbidden or offline. */
  | 'topicUnreadable'
  /** `topic`: a remote cluster's internal topic is omitted because of its size. */
  | 'topicTooLarge'
  /** `topic`: a saved run lacks this topic's log, to stay within its size limit. */
  | 'logOmitted'
  /** The broker shut down cleanly, so the directory's files are copied unchanged. */
  | 'closedInOrder'
  /** After an unclean shutdown, logs are copied up to their last valid batch. Kafka's recovery rebuilds the rest. */
  | 'notClosedInOrder'
  /** `count`: transactions were open at capture time and remain open in the snapshot. */
  | 'openTransactions'
  /** `count`, `ids`: transactions were prepared but not complete at capture time. See `PreparedTransactionView`. */
  | 'decidedTransactions'
  /** `transactionalId`: the transactional ID is unknown. */
  | 'unknownTransactionalId'
  /** `topic`: there is no such topic. */
  | 'unknownTopic'
  /** `file`, `reason`: a corrupt file was copied unchanged. Only older snapshots contain this check; newer ones use `damage`. */
  | 'damagedFile'
  /**
   * `file`, `position`, `expected`, `found`, `clean`, `unclean`: a corrupt region was copied unchanged. `expected` is
   * empty if no specific byte is wrong. `clean` and `unclean` are the `StartUpEffect` after each kind of shutdown.
   */
  | 'damage'
  /** `partition`, `count`: the partition has more corrupt regions than are listed. */
  | 'damageNotListed'
  /** Some segments lack index files, which Kafka rebuilds. */
  | 'indexesMissing'
  /** `topic`: the topic ID, which current brokers require, was missing and has been derived from the name. */
  | 'topicIdMade'
  /** `file`, `bytes`, `reason`: bytes after the last valid batch are omitted. */
  | 'cutTail'
  /** `partition`, `segments`: segments after a corrupt one are omitted, because Kafka's recovery deletes them. */
  | 'segmentsLeftOut'
  /** `file`, `position`, `reason`: records after a corrupt byte are omitted from the export. */
  | 'recordsEnd'
  /** `file`, `reason`: a file that a broker would not read is omitted. */
  | 'leftOut'
  /** `count`, `frames`: the bytes of these frames are no longer retained. */
  | 'framesForgotten'
  /** `count`, `topic`: Produce or Fetch requests in the capture also cover topics that are not selected, such as this one. Only in older snapshots. */
  | 'unfilteredRequests'
  /** `count`: requests are omitted from the capture, because they can contain names or records that are not selected. */
  | 'mixedRequestsOmitted'
  /** `count`: requests are omitted from the capture, because they can contain a password. */
  | 'sensitiveRequestsOmitted'
  /** `file`, `count`: events, checks or results in this entry of an opened snapshot are invalid, unknown or beyond a limit. */
  | 'itemsSkipped'
  /** `count`, `names`: entries of an opened snapshot were not extracted, because no export writes them. */
  | 'entriesSkipped'
  /** The event journal no longer covers the start of the selected time range. */
  | 'timelineForgotten'
  /** There are no frames and no timeline: the source has only logs. */
  | 'onlyLogs'
  /** `count`: notes are omitted, because their position, record or topic is not in the snapshot. */
  | 'notesOmitted'
  | 'questionsOmitted'
  /** The segments of the coordinators' topics were rewritten with only the records that belong to the selection. */
  | 'internalTopicsRewritten'
  /** `count`: these topics have no known creation time, so their internal records can be those of an earlier topic of the same name. */
  | 'selectedByName'
  /** Such topics are exported without a filter, so the internal topics can name deleted topics, with their IDs and groups. */
  | 'internalTopicsUnfiltered'
  /** `count`: deleted topics are omitted. It is an error, which also has `topic`, if a listed name has no other topic. */
  | 'deletedTopicsOmitted'
  /** `count`: these records of producers' lists were never sent, and are omitted. */
  | 'unsentRecordsOmitted'
  | 'unsentPatternsOmitted'
  /** `count`: these partitions stored records below their log start offset. Those are omitted, so one segment of each may be rewritten. */
  | 'deletedRecordsOmitted'
  /** `count`: requests are omitted from the capture, because they can contain records that DeleteRecords removed. */
  | 'deletedRequestsOmitted'
  /** `file`, `bytes`: data that cannot be decoded is omitted from a rewritten segment. */
  | 'notFilterable'
  /** Keys, values and header values are replaced with tokens. */
  | 'redacted'
  /** `file`, `bytes`: data that cannot be decoded is omitted from a redacted snapshot. */
  | 'notRedactable'
  /** `count`: files that a broker would not read are omitted from a redacted snapshot, which does not name them. */
  | 'filesOmitted'
  /** Folders with segments that are not partitions, such as `…-stray`. */
  | 'foldersOmitted'
  /** A replay page shows only the logs, because the selection has no steps. */
  | 'noSteps'
  /** `count`: selected partitions exceed the limits of a replay page, or are offline. */
  | 'partitionsOmitted'
  /** `files`: all checksums in the archive were verified. */
  | 'checksumsAgree';

export type SnapshotCheck = {
  readonly check: SnapshotCheckName;
  readonly outcome: 'good' | 'note' | 'bad';
  readonly params: { readonly [name: string]: string | number };
  /** Translatable forms of the English text in `params`. Archives do not store them. */
  readonly messages?: { readonly [name: string]: Message };
};

/** The state of a partition at capture time. */
export type SnapshotPartitionView = {
  readonly topic: string;
  readonly partition: number;
  readonly isInternal: boolean;
  readonly logStartOffset: number;
  readonly lastStableOffset: number;
  readonly highWatermark: number;
  /** Exclusive upper bound of the offsets in the snapshot. */
  readonly logEndOffset: number;
  readonly sizeBytes: number;
};

/**
 * A transaction in PrepareCommit or PrepareAbort at capture time. Its records count as open in the snapshot, and a
 * broker started on the logs completes it.
 */
export type PreparedTransactionView = {
  readonly transactionalId: string;
  readonly producerId: number;
  /** The epoch that the markers will carry. */
  readonly epoch: number;
  readonly outcome: 'committed' | 'aborted';
  /**
   * The snapshot's partitions that lack a marker, such as `orders-0`. Empty if only the final state record is missing.
   */
  readonly partitions: readonly string[];
};

/** The contents of a planned snapshot and the results of the checks that precede writing it. */
export type SnapshotPlanView = {
  readonly selection: SnapshotSelection;
  /** The keys of the selected topics. */
  readonly topicKeys: readonly string[];
  readonly partitions: readonly SnapshotPartitionView[];
  /** The name of the selection, and the number of steps that it keeps. */
  readonly name: RunName;
  readonly stepCount: number;
  /** The number of kept questions whose steps it has. */
  readonly questionCount: number;
  /** The number of different records that its steps send from lists. A log snapshot has them even if its logs no longer do. */
  readonly sentRecordCount: number;
  /** The numbers of records of lists and of patterns that no exported step sends, and that `unsentRecords` adds to a log snapshot. */
  readonly unsentRecordCount: number;
  readonly unsentPatternCount: number;
  /** True for a changed run that sends records which the user never sent. Its export needs `unsentRecords` or redaction. */
  readonly needsUnsentRecords: boolean;
  /** How much of the experiment a log snapshot has unless it is redacted, or why it has none. */
  readonly experiment: 'whole' | 'partial' | MissingReason;
  /** The notes whose step or record it does not have. */
  readonly omittedNotes: readonly Note[];
  /** The lab's recipe, if the selection has only its topics. Null for an opened file, which has a single draft. */
  readonly recipe: RecordedRun | null;
  /** For an opened file, the text of the only selected recipe that has any. Otherwise both are empty. */
  readonly recipeText: Pick<StoryText, 'title' | 'description'>;
  readonly checks: readonly SnapshotCheck[];
};

/** A topic that an export can include. */
export type ExportTopicView = {
  /** Selects it in `SnapshotSelection.topics`. It is the name, unless the topic is deleted. */
  readonly key: string;
  readonly name: string;
  /** The run that includes it by default. Null in a file or a lesson, and for a topic of an earlier demo or of a remote cluster's applications. */
  readonly run: SavedRunKind | null;
  /** True for another application's topic on a remote cluster. */
  readonly isForeign: boolean;
  /** True if it is deleted. Another topic can have its name. */
  readonly isDeleted: boolean;
  /** The time of its deletion, if that was recorded. */
  readonly deletedAtMs: number | null;
  /** True if an external program used it, also before this launch. */
  readonly isExternal: boolean;
  /** The transactional ID, or else the client ID, of each recorded external program that used it. */
  readonly programs: readonly string[];
  /** The size of its logs, or −1 if unknown. Null if only its requests remain, as after its deletion. */
  readonly sizeBytes: number | null;
  /** Null if counting would be slow. */
  readonly counts: { readonly records: number; readonly markers: number } | null;
};

/** The kinds of names that are listed before an export. */
export const EXPORTED_NAME_KINDS = ['topic', 'transactionalId', 'group', 'clientId'] as const;
export type ExportedNameKind = (typeof EXPORTED_NAME_KINDS)[number];

/** The names in a planned snapshot, without the internal topics. `count` also includes those beyond the limit of `names`. */
export type ExportedNamesView = readonly {
  readonly kind: ExportedNameKind;
  readonly names: readonly string[];
  readonly count: number;
}[];

/** A scenario and its results, stored in the archive verbatim. */
export type SnapshotScenario = {
  readonly id: string;
  readonly definition: Json;
  /** The outcome of each claim; see `parseStoredOutcomes`. */
  readonly verdicts: readonly Json[];
};

/** An exported file that has been read back and verified. */
export type ExportedFileView = {
  /** Null if the file is a pending download. */
  readonly path: string | null;
  /** The download ID for `snapshots.downloadChunk`, or null if the file was written to a path. */
  readonly download: string | null;
  readonly name: string;
  readonly sizeBytes: number;
  readonly checks: readonly SnapshotCheck[];
};

/** A chunk of an upload or download, at most 256 KiB before base64 encoding. */
export type TransferChunk = {
  readonly position: number;
  readonly base64: string;
  readonly sizeBytes: number;
  readonly isLast: boolean;
};

/** The part of a log to export. `toOffset` is exclusive; null means the log end. */
export type ExportScope =
  | { readonly kind: 'partition' }
  | { readonly kind: 'segment'; readonly baseOffset: number }
  | {
      readonly kind: 'records';
      readonly format: 'csv' | 'json';
      readonly fromOffset: number;
      readonly toOffset: number | null;
    };

/** A partition's record counts by transaction status. */
export type RecordStatusCounts = { readonly [status: string]: number };

/**
 * A verified snapshot archive that is open read-only. Its extracted files are deleted on `opened.close` or when the
 * lab stops.
 */
export type SnapshotArchiveView = {
  /** The ID of its log source. */
  readonly archiveId: string;
  readonly name: string;
  readonly sizeBytes: number;
  /** The extracted log directory, used for inspection. */
  readonly directory: string;
  readonly writtenBy: string;
  readonly createdAtMs: number;
  readonly clusterId: string;
  /**
   * The origin, as stored in the manifest: a running lab (`turn`), a remote cluster (`fetched`), or a directory after a clean
   * (`closed`) or unclean (`crashed`) shutdown.
   */
  readonly point: 'turn' | 'closed' | 'crashed' | 'fetched';
  readonly selection: SnapshotSelection;
  readonly partitions: readonly (SnapshotPartitionView & { readonly verdicts: RecordStatusCounts })[];
  readonly timeline: {
    readonly events: number;
    readonly firstMs: number | null;
    readonly lastMs: number | null;
    /** The time from which the exporting window counted. */
    readonly originMs?: number | undefined;
    readonly byType: { readonly [type: string]: number };
  };
  readonly frames: { readonly count: number; readonly byApi: { readonly [api: string]: number } };
  readonly scenario: SnapshotScenario | null;
  readonly checks: readonly SnapshotCheck[];
  /** The transactions in PrepareCommit or PrepareAbort at capture time. */
  readonly decided: readonly PreparedTransactionView[];
  /** Why it has no steps to run again, if it has none. */
  readonly missingExperiment?: MissingReason | undefined;
};

/** The names of the topics and clients with which the sandbox would continue from a snapshot. */
export type CopyPlanView = {
  readonly topics: readonly string[];
  readonly clients: readonly string[];
  readonly omittedClients: number;
};

/** Returns whether a snapshot was taken from a running cluster rather than from a directory. */
export function isFromRunningCluster({ point }: Pick<SnapshotArchiveView, 'point'>): boolean {
  return point === 'turn' || point === 'fetched';
}

/** The space for all saved runs. */
export const SAVED_BYTES_MAX = 128 * 1024 * 1024;

/** The first names of a list, and the number of the others. */
export type NameSample = { readonly names: readonly string[]; readonly more: number };

/** The log snapshot of an earlier run. */
export type SavedRunView = {
  readonly path: string;
  readonly sizeBytes: number;
  readonly name: RunName;
  /** Set if it ran an experiment again. */
  readonly origin?: RunOrigin | undefined;
  readonly savedAtMs: number;
  /** The run's topics, beginning with the topics that its steps draw. */
  readonly topics: NameSample;
  /** The topics whose logs did not fit. */
  readonly omittedLogs: NameSample;
  /** True if it has a title, a description or a note. Only the user deletes such a run. */
  readonly hasText: boolean;
  /** True if the file cannot be read, in which case its name and topics are empty. */
  readonly isCorrupt: boolean;
  /** True if it has steps that can be run again. */
  readonly hasExperiment?: boolean | undefined;
  /** True if it continued a log snapshot or ran an experiment again. */
  readonly isFromTemporaryLab?: boolean;
};

/** The file to which a fault search's results or an oversized copy were written, because Fencepost was ended from outside. */
export type KeptWorkNotice = { readonly kind: 'keptSearch' | 'keptCopy'; readonly path: string };

/** Kept work, or a loss: the last steps were not saved, a client's settings are unreadable, a run was deleted for space or is corrupt, or a copy's logs did not fit. */
export type SavedRunNotice =
  | KeptWorkNotice
  | { readonly kind: 'notSaved' | 'clients' }
  | { readonly kind: 'removed' | 'corrupt'; readonly run: SavedRunView }
  | { readonly kind: 'logsOmitted'; readonly topics: NameSample };

/** The saved runs, latest first. */
export type SavedRunsView = {
  readonly runs: readonly SavedRunView[];
  /** The run that left the logs on which the lab started, until the user or a client acts. */
  readonly lastVisit: SavedRunView | null;
  readonly notices: readonly SavedRunNotice[];
};
