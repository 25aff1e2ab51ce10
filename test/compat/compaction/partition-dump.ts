/** Dumps a partition directory as comparable text, omitting timestamps and values that depend on them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { iterateBatches, readRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';

export interface PartitionDumpOptions {
  readonly nameOf: (producerId: number) => string;
  readonly isCompressed: boolean;
}

/** Returns the sorted names of the `.log` files. */
export function listLogFiles(directory: string): string[] {
  return readdirSync(directory)
    .filter((name) => name.endsWith('.log'))
    .sort();
}

/** Returns one line per segment, batch and record. */
export async function dumpPartition(directory: string, options: PartitionDumpOptions): Promise<string[]> {
  const lines: string[] = [];
  for (const name of listLogFiles(directory)) {
    lines.push(`segment ${name} ${[...listAuxiliarySuffixes(directory, name)].join(' ')}`);
    for (const batch of iterateBatches(readFileSync(join(directory, name)))) {
      lines.push(formatBatch(batch, options), ...(await formatRecords(batch)));
    }
  }
  return lines;
}

function listAuxiliarySuffixes(directory: string, log: string): string[] {
  const base = log.slice(0, -4);
  return readdirSync(directory)
    .filter((name) => name.startsWith(base) && /\.(txnindex|snapshot)$/.test(name))
    .map((name) => name.slice(base.length))
    .sort();
}

function formatBatch(batch: RecordBatch, { nameOf, isCompressed }: PartitionDumpOptions): string {
  return [
    `  ${batch.baseOffset}–${batch.lastOffset}`,
    // The delete horizon depends on the clock, so the timestamp deltas relative to it vary in size.
    isCompressed || batch.hasDeleteHorizon ? '' : `size ${batch.size}`,
    `epoch ${batch.partitionLeaderEpoch}`,
    `codec ${batch.codec}`,
    batch.isLogAppendTime ? 'LogAppendTime' : 'CreateTime',
    batch.isTransactional ? 'transactional' : '',
    batch.isControl ? 'control' : '',
    batch.hasDeleteHorizon ? 'horizon' : '',
    `of ${batch.hasProducerId ? nameOf(batch.producerId) : 'no producer'}`,
    `epoch ${batch.producerEpoch} sequence ${batch.baseSequence}`,
    `count ${batch.recordCount}`,
    batch.isCrcValid ? '' : 'CHECKSUM',
  ]
    .filter((part) => part !== '')
    .join(' ');
}

async function formatRecords(batch: RecordBatch): Promise<string[]> {
  return (await readRecordsAsync(batch)).map(({ offsetDelta, key, value, headers }) => {
    const shown = batch.isControl ? value?.toString('hex') : value?.toString('utf8').slice(0, 40);
    const tail = headers.map((header) => `${header.key}=${header.value?.toString('utf8')}`).join(' ');
    return `    ${batch.baseOffset + offsetDelta} ${key?.toString(batch.isControl ? 'hex' : 'utf8')} → ${shown ?? 'null'} ${tail}`;
  });
}

/** Removes timestamps, sizes, positions and CRCs from a line of `kafka-dump-log` output. */
export function maskTimestamps(line: string): string {
  return line
    .replace(/(CreateTime|LogAppendTime|baseTimestamp|maxTimestamp|deleteHorizonMs): \S+/g, '$1')
    .replace(/(size|position|crc|compresscodec|isvalid): ?\d+/gi, '$1');
}
