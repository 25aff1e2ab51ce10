import type { AnyEvent } from '#core/events/event-bus.ts';
import type { Journal } from '#core/events/journal.ts';
import type { Experiment } from '#core/lab-api/experiment/experiment.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import type { BrokerCount, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import type { PartitionedRecord } from '../clients/lab-clients.ts';
import type { Rerun } from '../result/rerun.ts';
import type { SandboxLab } from '../sandbox/sandbox-lab.ts';
import type { LaneViews } from '../views/lane-views.ts';

/** The cluster of a temporary lab. */
export interface TemporaryLabOptions {
  /** Defaults to 1. */
  readonly brokerCount?: BrokerCount | undefined;
  /** Defaults to the latest. */
  readonly transactionVersion?: TransactionVersion;
  /** Overrides the brokers' configs. */
  readonly brokerConfig?: { readonly [key: string]: string };
  /** See `LabOptions`. */
  readonly frameBytesMax?: number;
}

/** A lab that exists for one run. */
export interface TemporaryLab {
  readonly lab: LabContext;
  /** Kills its processes and shuts its brokers down. Its logs and history stay readable. Idempotent. */
  stop(): Promise<void>;
  /** Stops the lab and deletes its data. */
  remove(): Promise<void>;
}

/** The parts of `Lab` that the demo, lessons and scenarios use. */
export interface LabContext extends SandboxLab {
  readonly isStopped: boolean;
  readonly journal: Journal;
  /** What the user has done in the sandbox since the launch or the last reset. */
  readonly recorder: { read(): Experiment };
  /** Set if the lab plays an experiment. */
  readonly rerun: Rerun | undefined;
  /** Those of the log snapshot that the lab continues, until it is emptied. See `Experiment`. */
  readonly unsentTopics: readonly string[] | undefined;
  readonly lanes: LaneViews;
  /** Starts another lab with a cluster of its own. */
  readonly startTemporaryLab: (options: TemporaryLabOptions) => Promise<TemporaryLab>;
  /** @throws {LabError} READ_ONLY on a remote cluster, unless the user has enabled writing. */
  requireWritable(): void;
  /** Writes records with a non-idempotent, non-transactional producer. */
  writeSeedRecords(topic: string, records: readonly PartitionedRecord[]): Promise<void>;
  /** Returns the retained events, including the latest idle exchanges, oldest first. */
  listEvents(): readonly AnyEvent[];
  /** Set while the lab runs on a copy of a log snapshot. */
  readonly copy: { readonly path: string } | undefined;
  /** The recipes that were started since the launch or the last reset, oldest first. */
  readonly recipes: readonly RecordedRun[];
  /** Starts reading a topic with the lab's consumers. */
  watch(topic: string): void;
}
