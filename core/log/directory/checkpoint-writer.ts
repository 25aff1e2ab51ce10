import type { Disk } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import { comparePartitions } from '#core/base/topic-partition.ts';
import type { PartitionLog } from '../partition-log.ts';
import type { PartitionOffset } from './checkpoint-file.ts';
import {
  formatOffsetCheckpoint,
  HIGH_WATERMARK_CHECKPOINT,
  LOG_START_CHECKPOINT,
  RECOVERY_POINT_CHECKPOINT,
} from './checkpoint-file.ts';

/** The offset that each file stores for a log. A log start offset is stored only if it is above the first segment's base offset. */
const OFFSET_GETTERS = {
  [RECOVERY_POINT_CHECKPOINT]: (log: PartitionLog) => log.recoveryPoint,
  [HIGH_WATERMARK_CHECKPOINT]: (log: PartitionLog) => log.highWatermark,
  [LOG_START_CHECKPOINT]: (log: PartitionLog) =>
    log.logStartOffset > log.firstSegmentOffset ? log.logStartOffset : undefined,
};

type CheckpointName = keyof typeof OFFSET_GETTERS;

/** Writes the recovery point, log start offset and high watermark checkpoints, skipping files that are unchanged. */
export class CheckpointWriter {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #logs: () => Iterable<PartitionLog>;
  /** The durable contents of each file, if known. */
  readonly #durableContents = new Map<CheckpointName, string>();
  readonly #backgroundWrites = new Map<CheckpointName, { isCancelled: boolean }>();

  constructor(disk: Disk, directory: string, logs: () => Iterable<PartitionLog>) {
    this.#disk = disk;
    this.#directory = directory;
    this.#logs = logs;
  }

  /**
   * Durably replaces a checkpoint file if its contents changed, cancelling any background write to it.
   * @throws On an I/O error.
   */
  write(name: CheckpointName): void {
    const text = this.#format(name);
    if (this.#durableContents.get(name) === text) return;
    const pending = this.#backgroundWrites.get(name);
    if (pending !== undefined) pending.isCancelled = true;
    this.#disk.replace(`${this.#directory}/${name}`, text);
    this.#durableContents.set(name, text);
  }

  /**
   * Like `write`, but fsyncs in the thread pool, because an fsync after heavy appends would delay many requests. Does nothing while
   * an earlier call for the same file is running. An I/O error is ignored, and the next call retries.
   */
  async writeInBackground(name: CheckpointName): Promise<void> {
    const text = this.#format(name);
    if (this.#durableContents.get(name) === text || this.#backgroundWrites.has(name)) return;
    const path = `${this.#directory}/${name}`;
    const pending = { isCancelled: false };
    this.#backgroundWrites.set(name, pending);
    this.#durableContents.delete(name);
    try {
      await this.#writeAndSync(`${path}.tmp`, text);
      if (pending.isCancelled) return;
      this.#disk.rename(`${path}.tmp`, path);
      await this.#disk.syncDirectory(this.#directory);
      if (!pending.isCancelled) this.#durableContents.set(name, text);
    } catch (error) {
      if (!isDiskError(error)) throw error;
    } finally {
      this.#backgroundWrites.delete(name);
    }
  }

  /** Prevents the running background writes from replacing their files. */
  cancelBackgroundWrites(): void {
    for (const pending of this.#backgroundWrites.values()) pending.isCancelled = true;
  }

  async #writeAndSync(path: string, text: string): Promise<void> {
    using file = this.#disk.open(path, 'write');
    file.truncate(0);
    file.write(0, Buffer.from(text));
    await file.sync();
  }

  #format(name: CheckpointName): string {
    const offsets: PartitionOffset[] = [];
    for (const log of this.#logs()) {
      const offset = OFFSET_GETTERS[name](log);
      if (offset !== undefined) offsets.push({ partition: log.topicPartition, offset });
    }
    offsets.sort((a, b) => comparePartitions(a.partition, b.partition));
    return formatOffsetCheckpoint(offsets);
  }
}
