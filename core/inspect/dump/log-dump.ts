import { BOOTSTRAP_SNAPSHOT_FILE, parseKraftSnapshotName } from '#core/format/file-names.ts';
import { codecName } from '#core/protocol/compression/compression.ts';
import { BASE_TIMESTAMP, MAX_TIMESTAMP, PRODUCER_ID } from '#core/protocol/records/batch-layout.ts';
import { BATCH_HEADER_SIZE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import {
  DUMP_DEFAULTS,
  type DumpContext,
  DumpFailure,
  type DumpOptions,
  type DumpOutput,
  getPath,
  parseBaseOffset,
  withFile,
} from './dump-context.ts';
import { type DumpedRecord, FileBatch, openCursor, readDumpRecords } from './file-batch.ts';
import { formatOptionalLong, incrementSequence } from './java-compat.ts';
import { LegacyView, type TimestampType } from './legacy-view.ts';
import { formatControlRecord, parseRecord } from './record-parser.ts';

/** The batch attributes that affect how its records are printed. */
interface BatchTraits {
  readonly timestampType: TimestampType;
  readonly isControl: boolean;
}

/**
 * Prints a `.log` segment or a KRaft snapshot, one line per batch and per record.
 * @throws {DumpFailure | DecodeError} Where `kafka-dump-log` throws.
 * @see Kafka's `DumpLogSegments.dumpLog`
 */
export async function dumpLog({ disk, source, options, output, errors }: DumpContext): Promise<void> {
  output.print(`${formatTitle(source.name)}\n`);
  await withFile(disk, getPath(source), async (file) => {
    const cursor = openCursor(file);
    const end = Math.min(cursor.end, options.maxBytes);
    let position = 0;
    let lastOffset = -1n;
    for (let batch = FileBatch.at(cursor, 0, end); batch; batch = FileBatch.at(cursor, position, end)) {
      const traits = printBatch(output, batch);
      for (const record of await readDumpRecords(batch)) {
        if (record.offset !== lastOffset + 1n)
          errors.nonConsecutive.getOrCreate(source.absolute).add(lastOffset, record.offset);
        lastOffset = record.offset;
        printRecord(output, options, record, traits);
        if (output.isFull) await output.drain();
      }
      position += batch.size;
    }
    if (end > position && options.maxBytes === DUMP_DEFAULTS.maxBytes) {
      output.print(`Found ${end - position} invalid bytes at the end of ${source.name}\n`);
    }
  });
}

function printBatch(output: DumpOutput, entry: FileBatch): BatchTraits {
  if (entry.magic < 2) {
    output.print(`offset: ${entry.offset}`);
    if (entry.magic < 0) {
      throw new DumpFailure(`the message at byte ${entry.position} has magic ${entry.magic}`);
    }
    const message = new LegacyView(entry.read());
    printCommonFields(output, entry, message);
    return { timestampType: message.timestampType, isControl: false };
  }
  const header = new RecordBatch(entry.read(BATCH_HEADER_SIZE));
  output.print(formatBatchHeader(header, entry.readLastOffset()));
  const timestampType = header.isLogAppendTime ? 'LogAppendTime' : 'CreateTime';
  printCommonFields(output, entry, {
    timestampType,
    timestamp: header.bytes.readBigInt64BE(header.start + MAX_TIMESTAMP),
    codec: header.codec,
    crc: header.crc,
    isValid: entry.size >= BATCH_HEADER_SIZE && new RecordBatch(entry.read()).isCrcValid,
  });
  return { timestampType, isControl: header.isControl };
}

function printCommonFields(
  output: DumpOutput,
  { position, size, magic }: FileBatch,
  batch: Pick<LegacyView, 'timestampType' | 'timestamp' | 'codec' | 'crc' | 'isValid'>,
): void {
  const codec = codecName(batch.codec);
  if (codec === undefined) {
    throw new DumpFailure(`the batch at byte ${position} has codec ${batch.codec}, which is not defined`);
  }
  output.print(
    ` position: ${position} ${batch.timestampType}: ${batch.timestamp} size: ${size} magic: ${magic}` +
      ` compresscodec: ${codec} crc: ${batch.crc} isvalid: ${batch.isValid}\n`,
  );
}

function printRecord(
  output: DumpOutput,
  options: DumpOptions,
  record: DumpedRecord,
  { timestampType, isControl }: BatchTraits,
): void {
  let prefix = ' ';
  if (options.skipRecordMetadata) {
    prefix = '| ';
  } else {
    output.print(
      `| offset: ${record.offset} ${timestampType}: ${record.timestamp} keySize: ${record.keySize} valueSize: ${record.valueSize}`,
    );
    output.print(` ${record.formatSpecificText}`);
    if (isControl) output.print(formatControlRecord(record.key, record.value));
  }
  if (!isControl) {
    const { key, payload } = parseRecord(options.decoder, record);
    if (key !== undefined) {
      output.print(`${prefix}key: `);
      output.print(key);
      prefix = ' ';
    }
    if (payload !== undefined) {
      output.print(`${prefix}payload: `);
      output.print(payload);
    }
  }
  output.print('\n');
}

function formatTitle(name: string): string {
  if (name.endsWith('.log')) return `Log starting offset: ${parseBaseOffset(name)}`;
  if (name === BOOTSTRAP_SNAPSHOT_FILE) return 'KRaft bootstrap snapshot';
  const snapshot = parseKraftSnapshotName(name);
  if (snapshot === undefined) {
    throw new DumpFailure(
      'its name is not a KRaft snapshot name: expected 20 digits, "-", 10 digits, ".checkpoint"',
    );
  }
  return `Snapshot end offset: ${snapshot.endOffset}, epoch: ${snapshot.epoch}`;
}

function formatBatchHeader(header: RecordBatch, lastOffset: bigint): string {
  const { bytes, start, baseSequence, lastOffsetDelta } = header;
  const lastSequence = baseSequence === -1 ? -1 : incrementSequence(baseSequence, lastOffsetDelta);
  const deleteHorizon = header.hasDeleteHorizon ? bytes.readBigInt64BE(start + BASE_TIMESTAMP) : undefined;
  return (
    `baseOffset: ${bytes.readBigInt64BE(start)} lastOffset: ${lastOffset} count: ${header.recordCount}` +
    ` baseSequence: ${baseSequence} lastSequence: ${lastSequence}` +
    ` producerId: ${bytes.readBigInt64BE(start + PRODUCER_ID)} producerEpoch: ${header.producerEpoch}` +
    ` partitionLeaderEpoch: ${header.partitionLeaderEpoch} isTransactional: ${header.isTransactional}` +
    ` isControl: ${header.isControl} deleteHorizonMs: ${formatOptionalLong(deleteHorizon)}`
  );
}
