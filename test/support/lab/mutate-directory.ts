/** Generates hostile log directories from those that Kafka wrote. Checksums stay valid, so mutations reach the decoders. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'pathe';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { CODEC, compress, decompress } from '#core/protocol/compression/compression.ts';
import * as layout from '#core/protocol/records/batch-layout.ts';
import { crc32, crc32c } from '#core/protocol/records/checksum.ts';
import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD } from '#core/protocol/records/record-batch.ts';
import { copyRecursively, fixturePath, removeRecursively } from '../system/files.ts';

const FIXTURES = fixturePath();
const TEMPLATES = [
  ...['txn-basic', 'txn-basic', 'txn-tv1', 'old-formats', 'emptied-batches', 'idempotent', 'plain'].map(
    (name) => `log-dirs/${name}/data`,
  ),
  ...['framed-values', 'metadata-snapshot', 'topic-settings'].map((name) => `kafka-directories/${name}`),
];
/** Partitions are removed down to this number, to keep a case fast. */
const PARTITIONS_MAX = 4;

/** The position and size of each field of a v2 batch header, except the length, magic and CRC. */
const HEADER_FIELDS = [
  [0, 8],
  [layout.LEADER_EPOCH, 4],
  [layout.ATTRIBUTES, 2],
  [layout.LAST_OFFSET_DELTA, 4],
  [layout.BASE_TIMESTAMP, 8],
  [layout.MAX_TIMESTAMP, 8],
  [layout.PRODUCER_ID, 8],
  [layout.PRODUCER_EPOCH, 2],
  [layout.BASE_SEQUENCE, 4],
  [layout.RECORD_COUNT, 4],
] as const;
const INTEGERS = [
  0n,
  1n,
  2n,
  -1n,
  -2n,
  0x30n,
  0x7fffn,
  2n ** 31n - 1n,
  -(2n ** 31n),
  2n ** 53n,
  2n ** 63n - 1n,
  -(2n ** 63n),
];
const WORDS = [...INTEGERS.map(String), '', '1e99', 'NaN', '__proto__', 'constructor', '\0', '9'.repeat(400)];
const NAMES = [
  '.lock',
  '.kafka_cleanshutdown',
  'fencepost.json',
  'meta.properties',
  'leader-epoch-checkpoint',
  'notes.txt',
  'linked-0',
  '__transaction_state-7',
  '00000000000000000000.txnindex',
  '00000000000000000000.log.swap',
  '00000000000000000002.log',
  '00000000000000000001.snapshot',
  '09223372036854775807.log',
  '09223372036854775807.snapshot',
];

/** The inputs of one generated directory. */
export interface MutationOptions {
  readonly seed: number;
  /** The directory to create. */
  readonly directory: string;
  /** A directory outside the source, to which links point. It contains `00000000000000000000.log`. */
  readonly privateDirectory: string;
  /** Whether the system supports symbolic links and named pipes. */
  readonly hasSpecialFiles: boolean;
}

/** Creates a mutated log directory. Returns the path to open: the directory, one of its partitions or a file. */
export function createMutatedDirectory(options: MutationOptions): string {
  return new Mutator(options).run();
}

class Mutator {
  readonly #options: MutationOptions;
  readonly #random: SeededRandom;

  constructor(options: MutationOptions) {
    this.#options = options;
    this.#random = new SeededRandom(options.seed);
  }

  run(): string {
    const { directory, hasSpecialFiles } = this.#options;
    copyRecursively(path.join(FIXTURES, this.#pick(TEMPLATES)), directory);
    const partitions = listPaths(directory).filter((each) => fs.statSync(each).isDirectory());
    while (partitions.length > PARTITIONS_MAX)
      for (const removed of partitions.splice(this.#below(partitions.length), 1)) removeRecursively(removed);
    if (this.#below(2) === 0) fs.writeFileSync(path.join(directory, '.kafka_cleanshutdown'), '');
    const folders = [directory, ...partitions];
    const files = folders.flatMap(listPaths).filter((each) => fs.statSync(each).isFile());
    const logs = files.filter((file) => /\.(log|checkpoint)$/.test(file));
    for (let count = 1 + this.#below(8); count > 0; count--) {
      const file = this.#pick(this.#below(3) > 0 ? logs : files);
      fs.writeFileSync(file, this.#mutateFile(file, fs.readFileSync(file)));
    }
    const opened = this.#pick([directory, directory, directory, this.#pick(partitions), this.#pick(files)]);
    for (let count = this.#below(3); count > 0; count--) {
      const target = this.#pick([this.#pick(files), path.join(this.#pick(folders), this.#pick(NAMES))]);
      // The opened path is followed even if it is a link.
      if (target !== opened) this.#replaceEntry(target, hasSpecialFiles);
    }
    return opened;
  }

  #below(limit: number): number {
    return this.#random.nextInt(limit);
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#below(items.length)] as T;
  }

  #replaceEntry(target: string, hasSpecialFiles: boolean): void {
    const { privateDirectory } = this.#options;
    const link = (to: string) => () => fs.symlinkSync(to, target);
    const ordinary = [
      () => undefined,
      () => fs.mkdirSync(target),
      () => fs.writeFileSync(target, this.#pick(WORDS)),
    ];
    const special = [
      link(privateDirectory),
      link(path.join(privateDirectory, '00000000000000000000.log')),
      link(path.relative(path.dirname(target), path.join(privateDirectory, '00000000000000000000.log'))),
      link(this.#pick(['/dev/zero', target, '/nowhere', '..'])),
      () => execFileSync('mkfifo', [target]),
    ];
    removeRecursively(target);
    this.#pick(hasSpecialFiles ? [...ordinary, ...special] : ordinary)();
  }

  #mutateFile(file: string, bytes: Buffer): Buffer {
    if (this.#below(12) === 0) return bytes.subarray(0, this.#below(bytes.length + 1));
    if (/\.(log|checkpoint)$/.test(file)) return this.#mutateLog(bytes);
    if (file.endsWith('index')) return this.#overwrite(Buffer.concat([bytes], Math.max(bytes.length, 408)));
    if (!file.endsWith('.snapshot')) {
      const words = bytes.toString().split(/([\s=]+)/);
      words[this.#below(words.length)] = this.#pick(WORDS);
      return Buffer.from(words.join(''));
    }
    // A producer snapshot's CRC follows its version and covers the rest.
    if (bytes.length > 6) bytes.writeUInt32BE(crc32c(this.#overwrite(bytes.subarray(6))), 2);
    return bytes;
  }

  #mutateLog(bytes: Buffer): Buffer {
    const batches: Buffer[] = [];
    for (let at = 0; at + BATCH_LOG_OVERHEAD < bytes.length;) {
      const end = at + BATCH_LOG_OVERHEAD + Math.max(0, bytes.readInt32BE(at + layout.LENGTH));
      batches.push(bytes.subarray(at, end));
      at = end;
    }
    if (batches.length === 0) return bytes;
    const index = this.#below(batches.length);
    const batch = Buffer.from(batches[index] as Buffer);
    const move = this.#below(12);
    if (move === 0) batches.splice(index, 1);
    else if (move === 1) batches.splice(this.#below(batches.length), 0, batch);
    else batches[index] = this.#mutateBatch(batch);
    return Buffer.concat(batches);
  }

  #mutateBatch(original: Buffer): Buffer {
    if (original.length <= layout.ATTRIBUTES) return original;
    if (original[layout.MAGIC] !== 2 || original.length < BATCH_HEADER_SIZE) {
      this.#overwrite(this.#below(4) === 0 ? original.subarray(0, 8) : original.subarray(layout.MAGIC + 1));
      original.writeUInt32BE(crc32(original.subarray(layout.MAGIC)), BATCH_LOG_OVERHEAD);
      return original;
    }
    const mutatesHeader = this.#below(2) === 0;
    const batch = mutatesHeader ? original : this.#mutateRecords(original);
    if (mutatesHeader) {
      const [position, size] = this.#pick(HEADER_FIELDS);
      this.#writeInteger(batch, position, size);
    }
    batch.writeInt32BE(batch.length - BATCH_LOG_OVERHEAD, layout.LENGTH);
    batch.writeUInt32BE(crc32c(batch.subarray(layout.ATTRIBUTES)), layout.CRC);
    return batch;
  }

  /** Overwrites bytes inside the records, which keeps most lengths valid and so reaches control and coordinator records. */
  #mutateRecords(batch: Buffer): Buffer {
    const header = batch.subarray(0, BATCH_HEADER_SIZE);
    const payload = batch.subarray(BATCH_HEADER_SIZE);
    const codec = header.readInt16BE(layout.ATTRIBUTES) & layout.CODEC_MASK;
    try {
      if (codec < CODEC.zstd && this.#below(4) > 0)
        return Buffer.concat([header, compress(codec, this.#overwrite(decompress(codec, payload)))]);
    } catch {
      // An earlier mutation has corrupted the compressed data.
    }
    return Buffer.concat([header, this.#overwrite(payload)]);
  }

  /** Writes a boundary value, a maximal varint or a random byte at a random position, in place. */
  #overwrite(bytes: Buffer): Buffer {
    if (bytes.length === 0) return bytes;
    const position = this.#below(bytes.length);
    const kind = this.#below(4);
    if (kind === 0) bytes[position] = this.#below(256);
    else if (kind === 1) Buffer.from([0xfe, 0xff, 0xff, 0xff, 0x07]).copy(bytes, position);
    else this.#writeInteger(bytes, position, this.#pick([1, 2, 4, 8]));
    return bytes;
  }

  #writeInteger(bytes: Buffer, position: number, size: number): void {
    const value = Buffer.alloc(8);
    value.writeBigInt64BE(this.#pick(INTEGERS));
    value.copy(bytes, position, 8 - size);
  }
}

function listPaths(directory: string): string[] {
  return fs
    .readdirSync(directory)
    .sort()
    .map((name) => path.join(directory, name));
}
