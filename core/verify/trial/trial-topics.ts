import { MessageError } from '#core/base/message.ts';
import { isSamePartition } from '#core/base/topic-partition.ts';
import { readStoredRecords, type StoredRecord } from '#core/checks/stored-records.ts';
import { type Cluster, type ClusterPartition, requireCapability } from '#core/lab/cluster/cluster.ts';
import { assignReplicas } from '#core/lab/runs/temporary-lab.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import type { GroupPartitionView } from '#core/lab-api/views/group-views.ts';
import type { RecordLocation } from '#core/lab-api/views/verify-views.ts';
import { readRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import type { Workload } from '../workload.ts';
import type { TrialOutput } from './ends.ts';

/** The most that an application may write in one trial. */
export const WRITE_LIMITS = { records: 20_000, mebibytes: 32 };

/** Creates a trial's topics, and reads the application's records and offsets from the leaders' logs. */
export class TrialTopics implements TrialOutput {
  /** The records of the application's topics, except the input. */
  records: readonly StoredRecord[] = [];
  /** Those that are committed and in an output topic. */
  output: readonly StoredRecord[] = [];
  /** Those that are committed and in a dead-letter topic. */
  deadLetters: readonly StoredRecord[] = [];
  observedMs = Number.NEGATIVE_INFINITY;
  readonly #cluster: Cluster;
  readonly #workload: Workload;
  #groupOffsets: readonly GroupPartitionView[] = [];
  #logEnds = '';

  constructor(cluster: Cluster, workload: Workload) {
    this.#cluster = cluster;
    this.#workload = workload;
  }

  async create(brokerCount: Workload['brokerCount']): Promise<void> {
    const { inputs, outputs, deadLetters } = this.#workload;
    for (const { name, partitions } of [...inputs, ...outputs, ...deadLetters]) {
      const replicas = assignReplicas(partitions, brokerCount, brokerCount);
      await this.#cluster.admin.createTopic({ name, partitions, replicas, overrides: {} });
    }
  }

  /** Returns the lowest offset that a group has committed for a record's partition, if any has. */
  findCommittedOffset(record: RecordLocation): number | undefined {
    const offsets = this.#groupOffsets
      .filter((each) => isSamePartition(each, record))
      .flatMap(({ committedOffset }) => committedOffset ?? []);
    return offsets.length === 0 ? undefined : Math.min(...offsets);
  }

  /** Returns whether a restarted application would skip a record. */
  isConsumed(record: RecordLocation): boolean {
    return (this.findCommittedOffset(record) ?? 0) > record.offset;
  }

  /** @throws {MessageError} If the application has written too much. */
  async refresh(): Promise<void> {
    const { metadata, clientPlatform } = this.#cluster;
    const { inputs, outputs, deadLetters } = this.#workload;
    const startedMs = clientPlatform.clock.monotonicMs();
    this.#groupOffsets = metadata.groups().flatMap(({ partitions }) => partitions);
    const logs = metadata
      .topics()
      .filter(({ isInternal }) => !isInternal)
      .flatMap(({ name }) => metadata.partitions(name));
    if (logs.some(({ leader }) => leader < 0)) return;
    const logEnds = logs.map(({ highWatermark, leaderEpoch }) => [highWatermark, leaderEpoch]).join();
    if (logEnds !== this.#logEnds) {
      const sum = (field: 'logEndOffset' | 'sizeBytes') => logs.reduce((total, log) => total + log[field], 0);
      if (sum('logEndOffset') > WRITE_LIMITS.records || sum('sizeBytes') > WRITE_LIMITS.mebibytes * 2 ** 20)
        throw new MessageError(verifyMessage('verify.error.flood', WRITE_LIMITS));
      const written = logs.filter(({ topicPartition }) => !isIn(inputs, topicPartition));
      this.records = (await Promise.all(written.map((log) => this.#read(log)))).flat();
      this.output = this.records.filter((record) => record.isCommitted && isIn(outputs, record));
      this.deadLetters = this.records.filter((record) => record.isCommitted && isIn(deadLetters, record));
      this.#logEnds = logEnds;
    }
    this.observedMs = startedMs;
  }

  async #read({ topicPartition, highWatermark, logStartOffset }: ClusterPartition): Promise<StoredRecord[]> {
    const batches = requireCapability(this.#cluster, 'files')
      .readBatches(topicPartition, logStartOffset)
      .filter(({ baseOffset }) => baseOffset < highWatermark);
    const decoded = new Map(
      await Promise.all(batches.map(async (batch) => [batch, await readRecordsAsync(batch)] as const)),
    );
    return readStoredRecords(topicPartition, batches, (batch) => decoded.get(batch) ?? []);
  }
}

function isIn(topics: Workload['inputs'], { topic }: { readonly topic: string }): boolean {
  return topics.some(({ name }) => name === topic);
}
