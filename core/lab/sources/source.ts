import type { Task } from '#core/base/task.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { MissingExperiment } from '#core/lab-api/experiment/experiment.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ExportedRun } from '#core/lab-api/views/snapshot-views.ts';
import type { Note, Story, StorySubject } from '#core/lab-api/views/story-views.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ScriptSource } from '../result/script.ts';
import type { LabContext } from '../runs/lab-context.ts';
import type { DrawnSource } from '../views/drawn-source.ts';
import type { StepTopicFilter } from '../views/story/project-story.ts';
import type { ExportSource, SnapshotPlatform } from './capture/export-source.ts';

/** The part of a source that `Source.readStory` narrates. */
export interface StoryRequest {
  /** By default the most relevant one. */
  readonly subject?: StorySubject | undefined;
  /** The recipe to which the sandbox's story is limited. */
  readonly run?: RecordedRun | undefined;
  /** Set for an export, so that the steps of other topics do not use up `STORY_LIMITS.steps`. */
  readonly includesTopic?: StepTopicFilter | undefined;
  /** Replaces the stored notes. The story lacks the notes on the steps of other topics and runs. */
  readonly notes?: readonly Note[] | undefined;
}

/** A source's experiment, or why it has none. */
export type SourceExperiment = ScriptSource | MissingExperiment;

/**
 * Anything that the window can show: the lab's cluster, a lesson's cluster, a remote cluster, or an opened directory or log snapshot.
 * Every source has logs; the optional members are capabilities.
 */
export interface Source extends DrawnSource {
  /** The sequence number of its latest event, or 0 if it has only logs. */
  readonly lastSeq: Seq;
  /** The cluster itself, in the present, for what only a broker can answer. */
  readonly cluster?: Cluster;
  /** The time at which `cluster` stopped for good, if it has. */
  readonly stoppedAtMs?: number | undefined;
  /** The lab that runs on `cluster`, with its processes. */
  readonly lab?: LabContext;
  /** The keys of the topics that had been deleted when a log snapshot was written. Its events may not show that. */
  readonly deletedTopics?: readonly string[] | undefined;
  /** Returns a story, or null if there are only logs. */
  readStory(task: Task, request?: StoryRequest): Promise<Story | null>;
  /** Returns what the user did in the sandbox. A source without this has no experiment. */
  readExperiment?(task: Task): Promise<SourceExperiment>;
  /** Returns the latest `__transaction_state` records of a transactional ID, oldest first. */
  readTransactionRecords(transactionalId: string, task: Task): Promise<readonly TransactionRecordView[]>;
  /** Returns the data from which a log snapshot is written. Only the lab's own cluster has several runs. */
  prepareExport(host: SnapshotPlatform, run?: ExportedRun): Promise<ExportSource>;
}

/** Rejects a position, for a call that examines the files or the brokers as they are now. @throws {LabError} NO_HISTORY */
export function requirePresent({ at }: SourceRef): void {
  if (at !== undefined) throw labError('NO_HISTORY', labMessage('lab.presentOnly'), 'hint.showPresent');
}
