/** Writes the recovery point, log start offset and high watermark checkpoints, skipping files that are unchanged. */
import type { Disk } from '#core/base/disk.ts';
import { comparePartitions } from '#core/base/topic-partition.ts';
import type { PartitionLog } from '../partition-log.ts';
import type { PartitionOffset } from './checkpoint-file.ts';
import {
  formatOffsetCheckpoint,
  HIGH_WATERMARK_CHECKPOINT,
  LOG_START_CHECKPOINT,
  RECOVERY_POINT_CHECKPOINT,
} from './checkpoint-file.ts';

export class CheckpointWriter {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #written = new Map<string, string>();

  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#directory = directory;
  }

  writeRecoveryPoints(logs: Iterable<PartitionLog>): void {
    this.#write(RECOVERY_POINT_CHECKPOINT, logs, (log) => log.recoveryPoint);
  }

  /** Checkpoints the log start offsets that are above the base offset of the first segment. */
  writeLogStartOffsets(logs: Iterable<PartitionLog>): void {
    this.#write(LOG_START_CHECKPOINT, logs, (log) =>
      log.logStartOffset > log.firstSegmentOffset ? log.logStartOffset : undefined,
    );
  }

  writeHighWatermarks(logs: Iterable<PartitionLog>): void {
    this.#write(HIGH_WATERMARK_CHECKPOINT, logs, (log) => log.highWatermark);
  }

  #write(
    name: string,
    logs: Iterable<PartitionLog>,
    getOffset: (log: PartitionLog) => number | undefined,
  ): void {
    const offsets: PartitionOffset[] = [];
    for (const log of logs) {
      const offset = getOffset(log);
      if (offset !== undefined) offsets.push({ partition: log.topicPartition, offset });
    }
    offsets.sort((a, b) => comparePartitions(a.partition, b.partition));
    const text = formatOffsetCheckpoint(offsets);
    if (this.#written.get(name) === text) return;
    this.#disk.replace(`${this.#directory}/${name}`, text);
    this.#written.set(name, text);
  }
}
