import type { Cancel } from '#core/base/clock.ts';
import { ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { comparePartitions, partitionName } from '#core/base/topic-partition.ts';
import { CLEANER_CHECKPOINT, formatOffsetCheckpoint } from '../directory/checkpoint-file.ts';
import type { LogEnvironment } from '../log-state.ts';
import type { PartitionLog } from '../partition-log.ts';
import type { CleanableRange } from './cleanable-range.ts';

export interface LogCleanerOptions {
  readonly environment: LogEnvironment;
  /** The data directory. */
  readonly directory: string;
  /** The checkpointed first dirty offsets, by partition name. */
  readonly firstDirtyOffsets: ReadonlyMap<string, number>;
  readonly logs: () => Iterable<PartitionLog>;
}

interface LogToClean {
  readonly log: PartitionLog;
  readonly range: CleanableRange;
}

/**
 * Compacts logs one at a time, dirtiest first. When no log is due, it applies retention to the compacted logs
 * and backs off. Progress is stored in `cleaner-offset-checkpoint`.
 * @see Kafka's `LogCleaner`, `LogCleanerManager`
 */
export class LogCleaner {
  readonly #options: LogCleanerOptions;
  readonly #firstDirtyOffsets: Map<string, number>;
  /** Logs that could not be cleaned. */
  readonly #uncleanable = new WeakSet<PartitionLog>();
  #cancelNext: Cancel = () => undefined;
  readonly #abort = new AbortController();
  /** True while waiting for the next run. False if the cleaner is disabled. */
  #isBackingOff = false;
  #currentRun: Promise<void> = Promise.resolve();

  constructor(options: LogCleanerOptions) {
    this.#options = options;
    this.#firstDirtyOffsets = new Map(options.firstDirtyOffsets);
  }

  /** Schedules the next run after `log.cleaner.backoff.ms`. */
  start(): void {
    this.#isBackingOff = true;
    this.#cancelNext = this.#options.environment.clock.schedule(
      this.#options.environment.settings.cleanerBackoffMs,
      () => {
        this.#isBackingOff = false;
        this.#currentRun = this.#cleanDueLogs();
        this.#currentRun.then(
          () => {
            if (!this.#abort.signal.aborted) this.start();
          },
          (error: unknown) => {
            // `#cleanDueLogs` handles the expected errors, so this is a bug. Rethrow it as an unhandled
            // rejection.
            throw error;
          },
        );
      },
    );
  }

  /**
   * Restarts a pending backoff with the current `log.cleaner.backoff.ms`.
   * @see Kafka's `LogCleaner.reconfigure`
   */
  reconfigure(): void {
    if (!this.#isBackingOff) return;
    this.#cancelNext();
    this.start();
  }

  /** Resolves when no cleaning round is running. No new round starts while `FileHolds` prevents deletions. */
  whenIdle(): Promise<void> {
    return this.#currentRun;
  }

  /**
   * Stops the cleaner. A running round is cancelled at its next yield; its output is deleted then or at the
   * next startup.
   */
  close(): void {
    this.#abort.abort();
    this.#isBackingOff = false;
    this.#cancelNext();
  }

  /**
   * Removes a deleted partition's checkpoint, so that a new partition with the same name is cleaned from the
   * start.
   */
  removeCheckpoint(partition: TopicPartition): void {
    if (this.#firstDirtyOffsets.delete(partitionName(partition)))
      ignoreDiskError(() => this.#writeCheckpoint());
  }

  /**
   * Moves a truncated log's checkpoint back to its active segment, so that the records appended next count as
   * dirty.
   */
  onTruncated(log: PartitionLog): void {
    const checkpointed = this.#firstDirtyOffsets.get(partitionName(log.topicPartition)) ?? 0;
    if (checkpointed > log.activeSegmentOffset) this.#updateCheckpoint(log, log.activeSegmentOffset);
  }

  /** Cleans logs until none is due, then applies retention. */
  async #cleanDueLogs(): Promise<void> {
    for (let due = this.#findDirtiestLog(); due !== undefined; due = this.#findDirtiestLog()) {
      const canContinue = await this.#clean(due);
      if (this.#abort.signal.aborted) return;
      if (!canContinue) break;
    }
    for (const log of this.#listCompactedLogs()) ignoreDiskError(() => log.applyRetention());
  }

  #findDirtiestLog(): LogToClean | undefined {
    let dirtiest: LogToClean | undefined;
    if (this.#options.environment.holds.isAnyActive) return undefined;
    for (const log of this.#listCompactedLogs()) {
      const range = log.cleanableRange(this.#firstDirtyOffsets.get(partitionName(log.topicPartition)));
      if (range.resetsCheckpoint) this.#updateCheckpoint(log, range.firstDirtyOffset);
      if (!range.isDue) continue;
      if (dirtiest === undefined || range.dirtyRatio > dirtiest.range.dirtyRatio) dirtiest = { log, range };
    }
    return dirtiest;
  }

  *#listCompactedLogs(): Generator<PartitionLog, void> {
    for (const log of this.#options.logs()) {
      if (log.isTruncating || this.#uncleanable.has(log)) continue;
      if (log.config['cleanup.policy'].includes('compact')) yield log;
    }
  }

  /**
   * Cleans one log. Resolves to false after an I/O error so that the cleaner backs off. Other errors mark the
   * log uncleanable.
   */
  async #clean({ log, range }: LogToClean): Promise<boolean> {
    try {
      const result = await log.clean({ range, signal: this.#abort.signal });
      if (result === undefined) return true;
      const { firstDirtyOffset } = range;
      this.#options.environment.bus.publish('log.cleaned', {
        ...log.topicPartition,
        firstDirtyOffset,
        ...result,
      });
      this.#updateCheckpoint(log, result.endOffset);
      return true;
    } catch (error) {
      if (isDiskError(error)) return false;
      this.#uncleanable.add(log);
      const reason = error instanceof Error ? error.message : String(error);
      this.#options.environment.bus.publish('log.cleanFailed', { ...log.topicPartition, reason });
      return true;
    }
  }

  #updateCheckpoint(log: PartitionLog, offset: number): void {
    this.#firstDirtyOffsets.set(partitionName(log.topicPartition), offset);
    ignoreDiskError(() => this.#writeCheckpoint());
  }

  /** Writes the cleaner checkpoint. Losing it only causes logs to be cleaned again. */
  #writeCheckpoint(): void {
    const { environment, directory, logs } = this.#options;
    const offsets = [];
    for (const { topicPartition: partition } of logs()) {
      const offset = this.#firstDirtyOffsets.get(partitionName(partition));
      if (offset !== undefined) offsets.push({ partition, offset });
    }
    offsets.sort((a, b) => comparePartitions(a.partition, b.partition));
    environment.disk.replace(`${directory}/${CLEANER_CHECKPOINT}`, formatOffsetCheckpoint(offsets));
  }
}
