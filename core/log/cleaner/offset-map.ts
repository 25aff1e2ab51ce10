import type { Task } from '#core/base/task.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { AbortedTxn } from '../indexes/transaction-index.ts';
import type { LogState } from '../log-state.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { getLastOffset, isLegacyFormat } from '../segment/stored-batch.ts';
import type { CleanableRange } from './cleanable-range.ts';
import { CleanedTransactionMetadata } from './cleaned-transaction-metadata.ts';
import { visitRecords } from './stored-records.ts';

/** Maximum number of keys. The rest of the dirty range is left for the next round. */
const KEYS_MAX = 1_000_000;
/** Maximum total size of the keys. */
const KEY_BYTES_MAX = 67_108_864;

/**
 * Maps each key in the dirty range to its latest offset. Kafka stores key hashes in a fixed-size buffer; this map
 * stores the keys and limits their count and total size.
 * @see Kafka's `SkimpyOffsetMap`
 */
export class OffsetMap {
  readonly #keysMax: number;
  readonly #offsets = new Map<string, number>();
  #keyBytes = 0;
  #latestOffset = -1;

  /** @param keysMax The capacity, at least 1. */
  constructor(keysMax = KEYS_MAX) {
    this.#keysMax = keysMax;
  }

  /** The last offset that the map covers, or −1 if none. */
  get latestOffset(): number {
    return this.#latestOffset;
  }

  /** Whether the map is full. As in Kafka, a full map accepts no updates to existing keys either. */
  get isFull(): boolean {
    return this.#offsets.size >= this.#keysMax || this.#keyBytes >= KEY_BYTES_MAX;
  }

  /** Returns the latest offset of `key`, or −1 if it is absent. */
  get(key: Buffer): number {
    return this.#offsets.get(key.toString('latin1')) ?? -1;
  }

  /** Sets the offset of `key`. The map must not be full. */
  put(key: Buffer, offset: number): void {
    const text = key.toString('latin1');
    const before = this.#offsets.size;
    this.#offsets.set(text, offset);
    if (this.#offsets.size > before) this.#keyBytes += key.length;
  }

  updateLatestOffset(offset: number): void {
    this.#latestOffset = offset;
  }
}

export interface OffsetMapOptions {
  readonly range: CleanableRange;
  readonly aborted: readonly AbortedTxn[];
  readonly offsetMap: OffsetMap;
  readonly task: Task;
  /** Returns true once cleaning is cancelled. */
  readonly isCancelled: () => boolean;
}

/**
 * Fills the offset map until the dirty range ends or the map is full, skipping control and aborted records. The map's
 * `latestOffset` is then the last offset covered.
 * @throws {DecodeError | CorruptBatchError} If a batch is malformed.
 * @see Kafka's `Cleaner.buildOffsetMap`
 */
export async function buildOffsetMap(state: LogState, options: OffsetMapOptions): Promise<void> {
  const { firstDirtyOffset, firstUncleanableOffset } = options.range;
  const segments = state.segments.between(firstDirtyOffset, firstUncleanableOffset);
  // Skip transactions that ended before the dirty range, because the scan would never reach their markers.
  const aborted = options.aborted.filter((txn) => txn.lastOffset >= firstDirtyOffset);
  const transactions = new CleanedTransactionMetadata(aborted);
  for (const [index, segment] of segments.entries()) {
    if (!(await buildOffsetMapForSegment(segment, transactions, options)) || options.isCancelled()) return;
    // Earlier compaction may have left an offset gap at the end of the segment.
    options.offsetMap.updateLatestOffset((segments[index + 1]?.baseOffset ?? firstUncleanableOffset) - 1);
  }
}

/** Adds a segment's keys to the map. Resolves to false if the map is full or cleaning is cancelled. */
async function buildOffsetMapForSegment(
  segment: LogSegment,
  transactions: CleanedTransactionMetadata,
  options: OffsetMapOptions,
): Promise<boolean> {
  const { offsetMap, task, isCancelled } = options;
  const { firstDirtyOffset } = options.range;
  const { position } = segment.indexes.offsets.lookup(firstDirtyOffset);
  const walker = segment.walk({ position, mode: 'contents', reusesBuffer: true });
  for (let batch = walker.next(); batch !== undefined; batch = walker.next()) {
    if (!isLegacyFormat(batch) && batch.isControl) transactions.onControlBatchRead(batch);
    else if (isLegacyFormat(batch) || !transactions.onBatchRead(batch)) {
      if (!(await addBatchKeys(batch, options))) return false;
    }
    if (getLastOffset(batch) >= firstDirtyOffset) offsetMap.updateLatestOffset(getLastOffset(batch));
    const pause = task.yieldIfDue();
    if (pause !== undefined) await pause;
    if (isCancelled()) return false;
  }
  return true;
}

/** Adds a batch's keys to the map. Resolves to false if the map is full. */
async function addBatchKeys(
  batch: RecordBatch,
  { range, offsetMap, task }: OffsetMapOptions,
): Promise<boolean> {
  let hasRoom = true;
  await visitRecords(batch, task, ({ key, offset }) => {
    if (key === null || offset < range.firstDirtyOffset) return true;
    hasRoom = !offsetMap.isFull;
    if (hasRoom) offsetMap.put(key, offset);
    return hasRoom;
  });
  return hasRoom;
}
