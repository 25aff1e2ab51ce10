/** Reads the KRaft metadata of a log directory, without modifying it: the latest snapshot, then the log after it. */

import type { Disk } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import type { YieldingTask } from '#core/base/task.ts';
import {
  BOOTSTRAP_SNAPSHOT_FILE,
  parseKraftSnapshotName,
  parseSegmentFileName,
} from '#core/format/file-names.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { readRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { readControlKey } from '#core/protocol/records/control-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { decodeMetadataRecord, type MetadataRecord } from '#core/protocol/stored/metadata-records.ts';
import { CLEAN_SHUTDOWN_FILE } from '../directory/log-directory.ts';
import { BatchWalker, CorruptBatchError } from '../segment/batch-walker.ts';
import { isIntact } from '../segment/stored-batch.ts';

/** Kafka's `ConfigResource.Type` IDs. */
const RESOURCE_TYPES = { topic: 2, broker: 4, group: 32 } as const;

type ConfigsByResource = Map<string, Map<string, string>>;

/**
 * The cluster state that results from replaying KRaft metadata records.
 *
 * @see Kafka's `MetadataDelta` and `MetadataBatchLoader`
 */
export class MetadataImage {
  /** Topics by ID. */
  readonly topics = new Map<string, { readonly name: string; partitionCount: number }>();
  readonly featureLevels = new Map<string, number>();
  nextProducerId = 0;
  readonly #configs = new Map<number, ConfigsByResource>();
  /** Records of the open metadata transaction. They take effect only when it ends. */
  #transaction: MetadataRecord[] | undefined;

  /** Returns dynamic configuration by resource name. The broker named '' holds the cluster-wide defaults. */
  getConfigs(type: keyof typeof RESOURCE_TYPES): ReadonlyMap<string, ReadonlyMap<string, string>> {
    return this.#configs.get(RESOURCE_TYPES[type]) ?? new Map();
  }

  /** Applies the next record of a snapshot or the log. */
  replay(record: MetadataRecord): void {
    switch (record.type) {
      case 'BeginTransactionRecord':
        this.#transaction = [];
        return;
      case 'EndTransactionRecord':
        for (const pending of this.#transaction ?? []) this.#apply(pending);
        this.#transaction = undefined;
        return;
      case 'AbortTransactionRecord':
        this.#transaction = undefined;
        return;
      default:
        if (this.#transaction === undefined) this.#apply(record);
        else this.#transaction.push(record);
    }
  }

  #apply({ type, data }: MetadataRecord): void {
    switch (type) {
      case 'TopicRecord':
        this.topics.set(data.topicId, { name: data.name, partitionCount: 0 });
        return;
      case 'PartitionRecord': {
        const topic = this.topics.get(data.topicId);
        // Partitions are numbered without gaps, but a snapshot lists them in any order.
        if (topic !== undefined) topic.partitionCount = Math.max(topic.partitionCount, data.partitionId + 1);
        return;
      }
      case 'RemoveTopicRecord': {
        const topic = this.topics.get(data.topicId);
        if (topic !== undefined) this.#configs.get(RESOURCE_TYPES.topic)?.delete(topic.name);
        this.topics.delete(data.topicId);
        return;
      }
      case 'ConfigRecord': {
        const resources: ConfigsByResource = this.#configs.get(data.resourceType) ?? new Map();
        const configs = resources.get(data.resourceName) ?? new Map<string, string>();
        if (data.value === null) configs.delete(data.name);
        else configs.set(data.name, data.value);
        this.#configs.set(data.resourceType, resources.set(data.resourceName, configs));
        return;
      }
      case 'FeatureLevelRecord':
        this.featureLevels.set(data.name, data.featureLevel);
        return;
      case 'ProducerIdsRecord':
        this.nextProducerId = data.nextProducerId;
    }
  }
}

const METADATA_DIRECTORY = '__cluster_metadata-0';
/** Twice KRaft's batch size limit. Limits the memory allocated for a batch with a corrupt length field. */
const BATCH_BYTES_MAX = 16 * 1024 * 1024;

/** The result of reading a directory's KRaft metadata. */
export interface KraftMetadata {
  /** Incomplete if `failure` is set. */
  readonly image: MetadataImage;
  /** The offset after the last record read; 0 if the directory has no metadata log. */
  readonly endOffset: number;
  /** The file at which reading stopped, and why. */
  readonly failure?: string;
}

/** Replays the metadata in a log directory. Corruption and disk errors are reported in the result. */
export function readKraftMetadata(disk: Disk, directory: string, task: YieldingTask): Promise<KraftMetadata> {
  return new MetadataLoader(disk, directory, task).load();
}

class MetadataLoader {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #task: YieldingTask;
  readonly #image = new MetadataImage();
  #endOffset = 0;
  #currentFile = METADATA_DIRECTORY;

  constructor(disk: Disk, directory: string, task: YieldingTask) {
    this.#disk = disk;
    this.#directory = directory;
    this.#task = task;
  }

  async load(): Promise<KraftMetadata> {
    const image = this.#image;
    try {
      if (this.#exists(METADATA_DIRECTORY)) await this.#replayLog();
      // The controller copies the bootstrap records into the log when it first starts.
      if (image.featureLevels.size === 0 && this.#exists(BOOTSTRAP_SNAPSHOT_FILE))
        await this.#replaySnapshot(BOOTSTRAP_SNAPSHOT_FILE);
      return { image, endOffset: this.#endOffset };
    } catch (error) {
      if (!(error instanceof CorruptBatchError || error instanceof DecodeError || isDiskError(error)))
        throw error;
      return { image, endOffset: this.#endOffset, failure: `${this.#currentFile}: ${error.message}` };
    }
  }

  #exists(name: string): boolean {
    return this.#disk.exists(`${this.#directory}/${name}`);
  }

  async #replayLog(): Promise<void> {
    const names = this.#disk.list(`${this.#directory}/${METADATA_DIRECTORY}`).map(({ name }) => name);
    const snapshot = names.findLast((name) => parseKraftSnapshotName(name) !== undefined);
    if (snapshot !== undefined) {
      await this.#replaySnapshot(`${METADATA_DIRECTORY}/${snapshot}`);
      this.#endOffset = Number.parseInt(snapshot, 10);
    }
    const segments = names.flatMap((name) => {
      const parsed = parseSegmentFileName(name);
      return parsed?.kind === 'log' && parsed.temporary === '' ? [{ name, ...parsed }] : [];
    });
    for (const [i, { name, baseOffset }] of segments.entries()) {
      const next = segments[i + 1];
      if (next !== undefined && next.baseOffset <= this.#endOffset) continue;
      this.#requireNoGap(baseOffset, 0);
      // Allow a partial last batch after a crash: it was never committed, and Kafka's recovery truncates it.
      const allowsPartialBatch = next === undefined && !this.#exists(CLEAN_SHUTDOWN_FILE);
      for (const { batch, position } of this.#readBatches(
        `${METADATA_DIRECTORY}/${name}`,
        allowsPartialBatch,
      )) {
        this.#requireNoGap(batch.baseOffset, position);
        await this.#replayBatch(batch, this.#endOffset);
        this.#endOffset = Math.max(this.#endOffset, batch.lastOffset + 1);
      }
    }
  }

  #requireNoGap(offset: number, position: number): void {
    if (offset <= this.#endOffset) return;
    throw new CorruptBatchError(position, `offsets ${this.#endOffset} to ${offset - 1} are missing`);
  }

  async #replaySnapshot(name: string): Promise<void> {
    let end = 0;
    for (const { batch, position } of this.#readBatches(name, false)) {
      const [control] = batch.isControl ? await readRecordsAsync(batch) : [];
      if (control !== undefined && readControlKey(control.key).name === 'SNAPSHOT_FOOTER') return;
      await this.#replayBatch(batch, 0);
      end = position + batch.size;
    }
    // Early Kafka versions wrote the bootstrap file without a footer.
    if (name !== BOOTSTRAP_SNAPSHOT_FILE) throw new CorruptBatchError(end, 'the snapshot footer is missing');
  }

  async #replayBatch(batch: RecordBatch, fromOffset: number): Promise<void> {
    await this.#task.yieldIfDue();
    if (batch.isControl || batch.lastOffset < fromOffset) return;
    for (const { offsetDelta, value } of await readRecordsAsync(batch)) {
      if (value === null || batch.baseOffset + offsetDelta < fromOffset) continue;
      const record = decodeMetadataRecord(value);
      if (record !== undefined) this.#image.replay(record);
    }
  }

  *#readBatches(
    name: string,
    allowsPartialBatch: boolean,
  ): Generator<{ batch: RecordBatch; position: number }> {
    this.#currentFile = name;
    using file = this.#disk.open(`${this.#directory}/${name}`, 'read');
    const end = file.size();
    const walker = new BatchWalker((position, target, length) => file.read(position, target, 0, length), {
      position: 0,
      end,
      mode: 'contents',
      contentsBytesMax: BATCH_BYTES_MAX,
      reusesBuffer: true,
    });
    for (let batch = walker.next(); batch !== undefined; batch = walker.next()) {
      const position = walker.getPosition(batch);
      if (batch.size > BATCH_BYTES_MAX || !isIntact(batch))
        throw new CorruptBatchError(position, 'corrupt batch');
      yield { batch, position };
    }
    if (walker.nextPosition < end && !allowsPartialBatch)
      throw new CorruptBatchError(walker.nextPosition, 'truncated batch');
  }
}
