import type { Disk } from '#core/base/disk.ts';
import { decodeSegment, type InspectedBatch, loadRecords } from '#core/inspect/read/inspected-batch.ts';
import { findPartitions } from '#core/inspect/read/partition-files.ts';
import { readTransactionLog } from '#core/inspect/transactions/transaction-log.ts';
import { readControlKey } from '#core/protocol/records/control-record.ts';

/** Reads a data directory's segment files directly, so that it also works while the broker is down. */
export class DataDirectoryReader {
  readonly #disk: Disk;
  readonly #directory: string;

  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#directory = directory;
  }

  /** Returns the stored states of a transactional ID, such as `Empty Ongoing PrepareCommit`. */
  async readStates(transactionalId: string): Promise<string> {
    const partitions = findPartitions(this.#disk, this.#directory);
    const states: string[] = [];
    for await (const record of readTransactionLog(this.#disk, partitions, { yieldIfDue: () => undefined }))
      if (record.transactionalId === transactionalId) states.push(record.value?.state ?? 'null');
    return states.join(' ');
  }

  /** Returns the record keys and marker types of partition 0 in offset order, such as `o-1 COMMIT`. */
  async readContents(topic: string): Promise<string> {
    const batches = await this.#readBatches(`${topic}-0`);
    const labels = batches.flatMap(({ control, records }) =>
      records.map(({ key }) => {
        if (key === null) return 'null';
        return control ? readControlKey(key).name : key.toString('utf8');
      }),
    );
    return labels.join(' ');
  }

  async #readBatches(partitionDirectory: string): Promise<InspectedBatch[]> {
    const batches: InspectedBatch[] = [];
    for (const { segments } of findPartitions(this.#disk, `${this.#directory}/${partitionDirectory}`)) {
      for (const { path, baseOffset } of segments) {
        for await (const batch of decodeSegment(this.#disk.open(path, 'read'), baseOffset))
          batches.push(loadRecords(batch));
      }
    }
    return batches;
  }
}
