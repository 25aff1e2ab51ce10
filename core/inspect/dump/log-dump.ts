import type { Disk } from '#core/base/disk.ts';
import { codecName } from '#core/protocol/compression/compression.ts';
import { BASE_TIMESTAMP, MAX_TIMESTAMP, PRODUCER_ID } from '#core/protocol/records/batch-layout.ts';
import { BATCH_HEADER_SIZE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { DumpedRecord } from './batch-records.ts';
import { readDumpRecords } from './batch-records.ts';
import { FileBatch, openCursor } from './batch-stream.ts';
import type { LongPairs } from './dump-errors.ts';
import type { DumpFile, DumpOptions, DumpOutput } from './dump-options.ts';
import { DUMP_DEFAULTS, DumpFailure } from './dump-options.ts';
import { getPath, parseBaseOffset, withFile } from './files.ts';
import { formatControlRecord } from './format-control-record.ts';
import { formatOptionalLong, incrementSequence } from './java-compat.ts';
import { LegacyView, type TimestampType } from './legacy-view.ts';
import type { RecordParser } from './record-parser.ts';

/** The batch attributes that affect how its records are printed. */
interface BatchTraits {
  readonly timestampType: TimestampType;
  readonly isControl: boolean;
}

/**
 * Prints a `.log` segment or a KRaft snapshot, one line per batch and per record.
 * @see Kafka's `DumpLogSegments.dumpLog`
 */
export class LogDump {
  readonly #output: DumpOutput;
  readonly #options: DumpOptions;
  readonly #parser: RecordParser;
  readonly #gaps: () => LongPairs;
  #lastOffset = -1n;

  /** @param gaps Returns the list that collects non-consecutive offsets. */
  constructor(output: DumpOutput, options: DumpOptions, parser: RecordParser, gaps: () => LongPairs) {
    this.#output = output;
    this.#options = options;
    this.#parser = parser;
    this.#gaps = gaps;
  }

  /**
   * Prints the file.
   * @throws {DumpFailure | DecodeError} Where `kafka-dump-log` throws.
   */
  async print(disk: Disk, source: DumpFile): Promise<void> {
    const { name } = source;
    this.#output.print(`${formatTitle(name)}\n`);
    await withFile(disk, getPath(source), async (file) => {
      const cursor = openCursor(file);
      const { maxBytes } = this.#options;
      const end = Math.min(cursor.end, maxBytes);
      let position = 0;
      for (;;) {
        const entry = FileBatch.at(cursor, position, end);
        if (entry === undefined) break;
        const traits = this.#printBatch(entry);
        await this.#printRecords(await readDumpRecords(entry), traits);
        position += entry.size;
      }
      if (end > position && maxBytes === DUMP_DEFAULTS.maxBytes) {
        this.#output.print(`Found ${end - position} invalid bytes at the end of ${name}\n`);
      }
    });
  }

  #printBatch(entry: FileBatch): BatchTraits {
    if (entry.magic < 2) {
      this.#output.print(`offset: ${entry.offset}`);
      if (entry.magic < 0) {
        throw new DumpFailure(`the message at byte ${entry.position} has magic ${entry.magic}`);
      }
      const message = new LegacyView(entry.read());
      const { timestampType, timestamp, codec, crc, isValid } = message;
      this.#printCommonFields(entry, { timestampType, maxTimestamp: timestamp, codec, crc, isValid });
      return { timestampType, isControl: false };
    }
    const header = new RecordBatch(entry.read(BATCH_HEADER_SIZE));
    this.#output.print(formatBatchHeader(header, entry.readLastOffset()));
    const timestampType = header.isLogAppendTime ? 'LogAppendTime' : 'CreateTime';
    this.#printCommonFields(entry, {
      timestampType,
      maxTimestamp: header.bytes.readBigInt64BE(header.start + MAX_TIMESTAMP),
      codec: header.codec,
      crc: header.crc,
      isValid: entry.size >= BATCH_HEADER_SIZE && new RecordBatch(entry.read()).isCrcValid,
    });
    return { timestampType, isControl: header.isControl };
  }

  #printCommonFields(
    { position, size, magic }: FileBatch,
    batch: {
      readonly timestampType: TimestampType;
      readonly maxTimestamp: bigint;
      readonly codec: number;
      readonly crc: number;
      readonly isValid: boolean;
    },
  ): void {
    const codec = codecName(batch.codec);
    if (codec === undefined) {
      throw new DumpFailure(`the batch at byte ${position} has codec ${batch.codec}, which is not defined`);
    }
    this.#output.print(
      ` position: ${position} ${batch.timestampType}: ${batch.maxTimestamp} size: ${size} magic: ${magic}` +
        ` compresscodec: ${codec} crc: ${batch.crc} isvalid: ${batch.isValid}\n`,
    );
  }

  async #printRecords(records: Iterable<DumpedRecord>, traits: BatchTraits): Promise<void> {
    for (const record of records) {
      if (record.offset !== this.#lastOffset + 1n) this.#gaps().add(this.#lastOffset, record.offset);
      this.#lastOffset = record.offset;
      this.#printRecord(record, traits);
      if (this.#output.isFull) await this.#output.drain();
    }
  }

  #printRecord(record: DumpedRecord, { timestampType, isControl }: BatchTraits): void {
    const output = this.#output;
    let prefix = ' ';
    if (this.#options.skipRecordMetadata) {
      prefix = '| ';
    } else {
      output.print(
        `| offset: ${record.offset} ${timestampType}: ${record.timestamp} keySize: ${record.keySize} valueSize: ${record.valueSize}`,
      );
      output.print(` ${record.formatFields}`);
      if (isControl) output.print(formatControlRecord(record.key, record.value));
    }
    if (!isControl) {
      const { key, payload } = this.#parser(record);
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
}

function formatTitle(name: string): string {
  if (name.endsWith('.log')) return `Log starting offset: ${parseBaseOffset(name)}`;
  if (name === 'bootstrap.checkpoint') return 'KRaft bootstrap snapshot';
  const [, offset, epoch] = /^([0-9]{20})-([0-9]{10})\.checkpoint$/.exec(name) ?? [];
  if (offset === undefined || epoch === undefined) {
    throw new DumpFailure('its name is not that of a snapshot: 20 digits, "-", 10 digits, ".checkpoint"');
  }
  return `Snapshot end offset: ${BigInt(offset)}, epoch: ${BigInt(epoch)}`;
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
