import type { Disk } from '#core/base/disk.ts';
import { LEADER_EPOCH_FILE } from '#core/format/file-names.ts';
import { parseEpochCheckpoint } from '#core/protocol/stored/text-files.ts';
import { CheckpointError, formatCheckpoint, readCheckpoint } from './directory/checkpoint-file.ts';
import type { EpochEndOffset } from './log-types.ts';
import { syncFile } from './sync-file.ts';

export interface EpochEntry {
  readonly epoch: number;
  readonly startOffset: number;
}

const UNDEFINED_EPOCH_END: EpochEndOffset = { leaderEpoch: -1, endOffset: -1 };

/**
 * The start offset of each leader epoch, stored in `leader-epoch-checkpoint` as ascending `epoch startOffset` lines.
 *
 * As in Kafka, the file is created when the first epoch is assigned. Later changes are deferred until `store`, which
 * keeps startup fast with thousands of logs. After a crash, they are recovered from the batch headers.
 * @see Kafka's `LeaderEpochFileCache`
 */
export class LeaderEpochCache {
  /** True if an OS crash emptied or tore the file, so that recovery must read the epochs from every segment. */
  readonly wasLost: boolean;
  readonly #disk: Disk;
  readonly #path: string;
  readonly #entries: EpochEntry[] = [];
  #isStored = true;
  /** False for a new log, until its first epoch begins. */
  #hasFile = false;
  /** True if the file was written since the last fsync. */
  #isDirty = false;

  /** @throws {CheckpointError} If the file is malformed after a clean shutdown. */
  constructor(disk: Disk, directory: string, hadCleanShutdown = true) {
    this.#disk = disk;
    this.#path = `${directory}/${LEADER_EPOCH_FILE}`;
    // `store` renames the file before it is synced.
    this.wasLost = !hadCleanShutdown && disk.stat(this.#path)?.size === 0;
    try {
      for (const { epoch, startOffset } of readCheckpoint(disk, this.#path, parseEpochCheckpoint))
        this.#put({ epoch, startOffset: Number(startOffset) });
    } catch (error) {
      if (hadCleanShutdown || !(error instanceof CheckpointError)) throw error;
      this.wasLost = true;
    }
    // A lost file stays until the next `store`, so that an interrupted recovery starts from the first segment again.
    this.#hasFile = this.wasLost || this.#entries.length > 0;
    this.#isStored = !this.wasLost;
  }

  get entries(): readonly EpochEntry[] {
    return this.#entries;
  }

  /** −1 when no epoch is known. */
  get latestEpoch(): number {
    return this.#entries.at(-1)?.epoch ?? -1;
  }

  /**
   * Records the start offset of an epoch, removing conflicting entries.
   * @throws On an I/O error.
   */
  assign(epoch: number, startOffset: number): void {
    const latest = this.#entries.at(-1);
    if (latest !== undefined && epoch === latest.epoch && startOffset >= latest.startOffset) return;
    this.#put({ epoch, startOffset });
    if (!this.#hasFile) this.store();
  }

  /**
   * Returns the largest known epoch at or below `epoch` and its end offset. The latest epoch ends at `logEndOffset`.
   */
  endOffsetFor(epoch: number, logEndOffset: number): EpochEndOffset {
    if (epoch < 0) return UNDEFINED_EPOCH_END;
    if (epoch === this.latestEpoch) return { leaderEpoch: epoch, endOffset: logEndOffset };
    const next = this.#entries.find((entry) => entry.epoch > epoch);
    if (next === undefined) return UNDEFINED_EPOCH_END;
    const floor = this.#entries.findLast((entry) => entry.epoch <= epoch);
    return { leaderEpoch: floor?.epoch ?? epoch, endOffset: next.startOffset };
  }

  /** Drops epochs that start at `endOffset` or later. */
  truncateFromEnd(endOffset: number): void {
    while ((this.#entries.at(-1)?.startOffset ?? -1) >= endOffset) {
      this.#entries.pop();
      this.#isStored = false;
    }
  }

  /** Drops epochs that end before `startOffset` and moves the start of the epoch that contains it to `startOffset`. */
  truncateFromStart(startOffset: number): void {
    const firstOffset = this.#entries[0]?.startOffset;
    let covered: EpochEntry | undefined;
    while ((this.#entries[0]?.startOffset ?? Number.POSITIVE_INFINITY) <= startOffset) {
      covered = this.#entries.shift();
    }
    if (covered === undefined) return;
    this.#entries.unshift({ epoch: covered.epoch, startOffset });
    if (firstOffset !== startOffset) this.#isStored = false;
  }

  clear(): void {
    this.#entries.length = 0;
    this.#isStored = false;
  }

  /** Writes the file if it is out of date. It survives an OS crash only after `sync`. */
  store(): void {
    if (this.#isStored) return;
    const text = formatCheckpoint(this.#entries.map(({ epoch, startOffset }) => `${epoch} ${startOffset}`));
    const temporary = `${this.#path}.tmp`;
    const file = this.#disk.open(temporary, 'write');
    try {
      file.truncate(0);
      file.write(0, Buffer.from(text));
    } finally {
      file.close();
    }
    this.#disk.rename(temporary, this.#path);
    this.#isStored = true;
    this.#hasFile = true;
    this.#isDirty = true;
  }

  /** Fsyncs the file if it has changed. */
  async sync(): Promise<void> {
    if (!this.#isDirty) return;
    this.#isDirty = false;
    await syncFile(this.#disk, this.#path);
  }

  #put(entry: EpochEntry): void {
    for (let last = this.#entries.at(-1); last !== undefined; last = this.#entries.at(-1)) {
      if (last.epoch < entry.epoch && last.startOffset < entry.startOffset) break;
      this.#entries.pop();
    }
    this.#entries.push(entry);
    this.#isStored = false;
  }
}
