import type { Clock } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Random } from '#core/base/random.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { FileHolds } from './directory/file-holds.ts';
import type { LeaderEpochCache } from './leader-epoch-cache.ts';
import type { LogConfig, LogSettings } from './log-config.ts';
import type { ProducerSnapshotFiles } from './producer-state/producer-snapshot.ts';
import type { ProducerStateManager } from './producer-state/producer-state-manager.ts';
import { VerificationState } from './producer-state/verification-state.ts';
import { LogSegment } from './segment/log-segment.ts';
import { LogSegments } from './segment/log-segments.ts';
import type { OpenFileCache } from './segment/open-file-cache.ts';

/** The dependencies shared by all logs of a data directory. */
export interface LogEnvironment {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly random: Random;
  readonly openFiles: OpenFileCache;
  readonly settings: LogSettings;
  readonly holds: FileHolds;
  /** Deletes files after a delay. Files still pending at shutdown are deleted at the next startup. */
  removeLater(paths: readonly string[], delayMs: number): void;
}

export interface LogStateInit {
  readonly environment: LogEnvironment;
  readonly topicPartition: TopicPartition;
  readonly directory: string;
  readonly topicId: string;
  readonly config: LogConfig;
  readonly snapshots: ProducerSnapshotFiles;
  readonly producers: ProducerStateManager;
  readonly epochs: LeaderEpochCache;
}

/**
 * The mutable state of one partition's log, shared by the append, read, roll, recovery and retention functions. Other
 * layers use `PartitionLog`.
 */
export class LogState {
  readonly environment: LogEnvironment;
  readonly topicPartition: TopicPartition;
  readonly directory: string;
  readonly topicId: string;
  readonly segments = new LogSegments();
  readonly snapshots: ProducerSnapshotFiles;
  readonly producers: ProducerStateManager;
  readonly verification = new VerificationState();
  readonly epochs: LeaderEpochCache;
  config: LogConfig;
  logStartOffset = 0;
  highWatermark = 0;
  logEndOffset = 0;
  /** All data below this offset is indexed and flushed to disk. */
  recoveryPoint = 0;
  /** The current leader epoch, or −1 if none. */
  leaderEpoch = -1;
  /** Resolves when all queued background flushes have finished. Never rejects. */
  flushing: Promise<void> = Promise.resolve();
  isClosed = false;
  /** True while the log cleaner is rewriting segments, which suspends retention. */
  isBeingCleaned = false;
  /** True if other replicas exist. An append then does not advance the high watermark. */
  isReplicated = false;
  /** True from the start of a truncation until the producer state is rebuilt. Suspends retention and compaction. */
  isTruncating = false;
  /** Incremented when a truncation starts, which cancels a running cleaning round. */
  truncationCount = 0;

  constructor(init: LogStateInit) {
    this.environment = init.environment;
    this.topicPartition = init.topicPartition;
    this.directory = init.directory;
    this.topicId = init.topicId;
    this.config = init.config;
    this.snapshots = init.snapshots;
    this.producers = init.producers;
    this.epochs = init.epochs;
  }

  /** First offset of the oldest open transaction, or the high watermark when none is open. */
  get lastStableOffset(): number {
    const unstable = this.producers.firstUnstableOffset;
    if (unstable === undefined) return this.highWatermark;
    return Math.min(Math.max(unstable, this.logStartOffset), this.highWatermark);
  }

  /** Sets the log end offset and, if this is the only replica, the high watermark. */
  updateLogEndOffset(offset: number): void {
    this.logEndOffset = offset;
    if (!this.isReplicated) this.updateHighWatermark(offset);
  }

  /** Sets the high watermark, limited to the offsets in the log. */
  updateHighWatermark(offset: number): void {
    this.highWatermark = Math.min(Math.max(offset, this.logStartOffset), this.logEndOffset);
    this.producers.onHighWatermarkUpdated(this.highWatermark);
  }

  /**
   * Removes a segment and its producer snapshot from the log and schedules their files for deletion.
   * @throws On an I/O error.
   */
  deleteSegment(segment: LogSegment): void {
    const snapshot = this.snapshots.markDeleted(segment.baseOffset);
    const paths = [...segment.markDeleted(), ...(snapshot === undefined ? [] : [snapshot])];
    this.segments.remove(segment);
    this.environment.removeLater(paths, this.config['file.delete.delay.ms']);
  }

  /** Creates a `LogSegment` for `baseOffset` without creating or validating its files. */
  openSegment(baseOffset: number): LogSegment {
    const { disk, openFiles, clock, random } = this.environment;
    const jitterMs = Math.min(this.config['segment.jitter.ms'], this.config['segment.ms']);
    return new LogSegment(
      { disk, openFiles, directory: this.directory },
      {
        baseOffset,
        nowMs: clock.nowMs(),
        rollJitterMs: jitterMs > 0 ? Math.floor(random.nextFloat() * jitterMs) : 0,
      },
    );
  }
}
