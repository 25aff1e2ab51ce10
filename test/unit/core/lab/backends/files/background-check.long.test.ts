import fs from 'node:fs';
import zlib from 'node:zlib';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { SourcePartitionView } from '#core/inspect/views/log-views.ts';
import { DirectoryLogSource } from '#core/lab/backends/files/directory-log-source.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { crc32c } from '#core/protocol/records/checksum.ts';
import { BATCH_HEADER_SIZE } from '#core/protocol/records/record-batch.ts';
import { RecordingScanWorker } from '../../../../../support/fakes/recording-scan-worker.ts';
import { buildTestBatch } from '../../../../../support/log-harness.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
} from '../../../../../support/system/files.ts';
import { requireFeature } from '../../../../../support/system/system-features.ts';

const { disk, clock } = createNodePlatform();
let folder: string;
let directory: string;
let sources: DirectoryLogSource[];
let scanWorker: RecordingScanWorker;

beforeEach(() => {
  folder = createTestDirectory();
  directory = path.join(folder, 'orders-0');
  copyRecursively(fixturePath('intact/orders-0'), directory);
  sources = [];
  scanWorker = new RecordingScanWorker({ disk, clock });
});
afterEach(() => {
  for (const source of sources) source.close();
  removeRecursively(folder);
});

async function open(sourcePath = folder): Promise<DirectoryLogSource> {
  const onChange = (): void => undefined;
  const options = { id: 'o1', disk, clock, scanWorker, onChange, onProgress: onChange };
  const source = await DirectoryLogSource.open(options, sourcePath);
  sources.push(source);
  return source;
}

const resolveSegmentFile = (name: string): string => {
  const [base = '', ...rest] = name.split('.');
  return path.join(directory, [base.padStart(20, '0'), ...rest].join('.'));
};

/** Rewrites a file. `edit` either modifies the buffer in place or returns a replacement. */
function editFile(name: string, edit: (bytes: Buffer) => Buffer | undefined): void {
  const bytes = fs.readFileSync(resolveSegmentFile(name));
  fs.writeFileSync(resolveSegmentFile(name), edit(bytes) ?? bytes);
}

function flipBits(name: string, at: number, mask: number): void {
  editFile(name, (bytes) => {
    bytes.writeUInt8(bytes.readUInt8(at) ^ mask, at);
    return undefined;
  });
}

const truncate = (name: string, size: number): void => fs.truncateSync(resolveSegmentFile(name), size);
const append = (name: string, bytes: Uint8Array): void => fs.appendFileSync(resolveSegmentFile(name), bytes);
const remove = (...names: readonly string[]): void => {
  for (const name of names) removeRecursively(resolveSegmentFile(name));
};

/** Swaps the first and last of the leading `entries` index entries. */
function swapEntries(
  name: string,
  { entrySize, entries }: { readonly entrySize: number; readonly entries: number },
): void {
  editFile(name, (bytes) => {
    const all = Array.from({ length: entries }, (_, i) => bytes.subarray(i * entrySize, (i + 1) * entrySize));
    const [first, last] = [all[0] as Buffer, all.at(-1) as Buffer];
    return Buffer.concat([last, ...all.slice(1, -1), first, bytes.subarray(entries * entrySize)]);
  });
}

async function waitForCheck(source: DirectoryLogSource): Promise<SourcePartitionView> {
  await expect.poll(() => source.view().check.state).toBe('done');
  const [view] = await source.listPartitions();
  expect(view?.isChecked).toBe(true);
  return view as SourcePartitionView;
}

const shortName = (file: string): string => file.replace(/^0+(?=[0-9])/, '');

const formatCorruptions = ({ corruptions }: SourcePartitionView): readonly string[] =>
  corruptions.map(({ file, kind, position, cleanStart, uncleanStart }) => {
    const detail = kind === 'side-file' ? '' : ` ${kind} at ${position}`;
    return `${shortName(file)}${detail}: ${cleanStart}, ${uncleanStart}`;
  });

/** Builds a batch of a few hundred KB that decompresses to more than 256 MiB. */
function buildCompressionBomb(baseOffset: number): Buffer {
  const member = zlib.gzipSync(Buffer.alloc(16 << 20));
  const bytes = Buffer.concat([
    buildTestBatch({ codec: CODEC.gzip }).subarray(0, BATCH_HEADER_SIZE),
    ...Array.from({ length: 17 }, () => member),
  ]);
  bytes.writeBigInt64BE(BigInt(baseOffset), 0);
  bytes.writeInt32BE(bytes.length - 12, 8);
  bytes.writeUInt32BE(crc32c(bytes.subarray(21)), 17);
  return bytes;
}

const INDEX = { entrySize: 8, entries: 7 };
const TIME_INDEX = { entrySize: 12, entries: 7 };

/** Corruption cases, each with the behaviour observed in Kafka 4.3.1 after a clean shutdown and after a crash. */
const CORRUPTION_CASES: {
  readonly [name: string]: readonly [corruption: () => void, expected: readonly string[]];
} = {
  'the last batch is truncated': [
    () => truncate('27.log', 225),
    ['27.log cut at 175: end-falls, truncates', '27.index: unnoticed, rebuilt'],
  ],
  'the last batch header is truncated': [
    () => truncate('27.log', 180),
    ['27.log cut at 175: end-falls, truncates', '27.index: unnoticed, rebuilt'],
  ],
  'a middle segment is truncated': [
    () => truncate('9.log', 1235),
    ['9.log cut at 1185: readers-skip, truncates', '9.index: unnoticed, rebuilt'],
  ],
  'a bit of a record, in the last segment': [
    () => flipBits('27.log', 255, 0x10),
    ['27.log crc at 175: readers-fail, truncates'],
  ],
  'a bit of a record, in a segment in the middle': [
    () => flipBits('9.log', 423, 0x10),
    ['9.log crc at 343: readers-fail, truncates'],
  ],
  'a bit of a checksum': [() => flipBits('27.log', 193, 1), ['27.log crc at 175: readers-fail, truncates']],
  'a bit of a base offset': [
    () => flipBits('27.log', 178, 1),
    ['27.log outside-segment at 175: unnoticed, unnoticed', '27.index: unnoticed, rebuilt'],
  ],
  'a high bit of a length': [
    () => flipBits('27.log', 184, 8),
    ['27.log cut at 175: end-falls, truncates', '27.index: unnoticed, rebuilt'],
  ],
  'a low bit of a length': [
    () => flipBits('27.log', 186, 4),
    ['27.log cut at 175: end-falls, truncates', '27.index: unnoticed, rebuilt'],
  ],
  'a format version that is not supported': [
    () => flipBits('27.log', 191, 1),
    ['27.log magic at 175: readers-fail, readers-fail', '27.index: unnoticed, rebuilt'],
  ],
  'trailing zeros': [
    () => append('27.log', Buffer.alloc(4096)),
    ['27.log zeros at 350: does-not-start, truncates'],
  ],
  'trailing zeros shorter than a header': [
    () => append('27.log', Buffer.alloc(17)),
    ['27.log cut at 350: end-falls, truncates'],
  ],
  'trailing garbage': [
    () => append('27.log', Buffer.alloc(300, 0x9b)),
    ['27.log length at 350: does-not-start, truncates'],
  ],
  'the last batch is duplicated': [
    () => editFile('27.log', (bytes) => Buffer.concat([bytes, bytes.subarray(175)])),
    ['27.log order at 350: unnoticed, unnoticed'],
  ],
  'the last segment is empty': [() => truncate('27.log', 0), ['27.index: end-falls, rebuilt']],
  'a segment is gone': [
    () => remove('9.log', '9.index', '9.timeindex', '9.txnindex', '9.snapshot'),
    ['18.log missing-segment at 0: unnoticed, unnoticed'],
  ],
  'an index leads past the end': [
    () => editFile('27.index', (bytes) => void bytes.writeInt32BE(999_999, 4)),
    ['27.index: end-falls, rebuilt'],
  ],
  'an index in the middle leads past the end': [
    () => editFile('9.index', (bytes) => void bytes.writeInt32BE(999_999, 52)),
    ['9.index: seekers-miss, rebuilt'],
  ],
  'an index leads into a batch': [
    () => editFile('9.index', (bytes) => void bytes.writeInt32BE(179, 4)),
    ['9.index: seekers-miss, rebuilt'],
  ],
  'an index is not sorted': [() => swapEntries('9.index', INDEX), ['9.index: seekers-miss, rebuilt']],
  'an index has an odd size': [() => append('9.index', Buffer.alloc(3)), ['9.index: rebuilt, rebuilt']],
  'a time index is not sorted': [
    () => swapEntries('9.timeindex', TIME_INDEX),
    ['9.timeindex: unnoticed, rebuilt'],
  ],
  'an index is missing': [() => remove('9.index'), ['9.index: rebuilt, rebuilt']],
  'a time index is missing': [() => remove('9.timeindex'), ['9.timeindex: rebuilt, rebuilt']],
  'the newest producer snapshot is corrupt': [
    () => flipBits('29.snapshot', 20, 1),
    ['29.snapshot: older-snapshot, rebuilt'],
  ],
  'the newest snapshot has another version': [
    () => flipBits('29.snapshot', 1, 2),
    ['29.snapshot: older-snapshot, rebuilt'],
  ],
  'a transaction index is truncated': [
    () => truncate('0.txnindex', 20),
    ['0.txnindex: aborted-delivered, rebuilt'],
  ],
  'a transaction index has another version': [
    () => flipBits('0.txnindex', 1, 1),
    ['0.txnindex: unnoticed, rebuilt'],
  ],
  'the transaction indexes are gone': [
    () => remove('0.txnindex', '9.txnindex', '18.txnindex'),
    [
      '0.txnindex: aborted-delivered, rebuilt',
      '9.txnindex: aborted-delivered, rebuilt',
      '18.txnindex: aborted-delivered, rebuilt',
    ],
  ],
};

describe('the background integrity check', () => {
  test('reports nothing for an intact partition', async () => {
    expect(formatCorruptions(await waitForCheck(await open()))).toEqual([]);
  });

  test.each(Object.entries(CORRUPTION_CASES))('reports corruption: %s', async (_, [corrupt, expected]) => {
    corrupt();
    expect(formatCorruptions(await waitForCheck(await open()))).toEqual(expected);
  });

  test('identifies the ABORT marker that requires a missing transaction index', async () => {
    remove('0.txnindex');
    const { corruptions } = await waitForCheck(await open());
    expect(corruptions[0]?.messages.found).toMatchObject({
      key: 'lab.side.missingAborted',
      params: { producerId: '1', offset: '4' },
    });
  });

  test.each([
    ['stopped in order', true, ['*.snapshot: producers-forgotten, rebuilt']],
    ['not stopped in order, which may have written none', false, []],
  ])('requires a producer snapshot only after a clean shutdown (%s)', async (_, isClean, expected) => {
    if (isClean)
      fs.writeFileSync(path.join(folder, '.kafka_cleanshutdown'), '{"version":0,"brokerEpoch":-1}');
    remove('9.snapshot', '18.snapshot', '27.snapshot', '29.snapshot');
    expect(formatCorruptions(await waitForCheck(await open()))).toEqual(expected);
  });

  test('does not require a producer snapshot if all records were deleted', async () => {
    fs.writeFileSync(path.join(folder, '.kafka_cleanshutdown'), '{"version":0,"brokerEpoch":-1}');
    fs.writeFileSync(path.join(folder, 'log-start-offset-checkpoint'), '0\n1\norders 0 29\n');
    remove('9.snapshot', '18.snapshot', '27.snapshot', '29.snapshot');
    expect(formatCorruptions(await waitForCheck(await open()))).toEqual([]);
  });

  test('reports a base offset above 2^53 without rounding', async () => {
    editFile('27.log', (bytes) => void bytes.writeBigInt64BE(2n ** 63n - 1n, 175));
    const { corruptions } = await waitForCheck(await open());
    expect(corruptions[0]?.messages.found.params).toEqual({ offset: '9223372036854775807' });
    expect(corruptions[1]?.messages.found.params).toMatchObject({ first: '9223372036854775807' });
  });

  test('reports a batch that exceeds the decompression limit, and the limit', async () => {
    append('27.log', buildCompressionBomb(29));
    const { corruptions, logEndOffset } = await waitForCheck(await open());
    expect(logEndOffset).toBe(30);
    expect(corruptions).toMatchObject([
      {
        kind: 'too-large',
        position: 350,
        cleanStart: 'unnoticed',
        messages: { found: { key: 'lab.decode.tooLarge', params: { codec: 'gzip', most: '33554432' } } },
      },
    ]);
  });
});

/** File name, function that corrupts the file, and expected message key. */
const SINGLE_FILE_CASES: readonly (readonly [
  file: string,
  corruption: () => void,
  key: string | undefined,
])[] = [
  ['9.index', () => swapEntries('9.index', INDEX), 'lab.side.indexUnsorted'],
  ['9.timeindex', () => swapEntries('9.timeindex', TIME_INDEX), 'lab.side.timesUnsorted'],
  ['0.txnindex', () => truncate('0.txnindex', 20), 'lab.side.oddSize'],
  ['9.index', () => undefined, undefined],
];

describe('an index file opened without its log', () => {
  test.each(SINGLE_FILE_CASES)('validates %s', async (name, corrupt, key) => {
    corrupt();
    const source = await open(resolveSegmentFile(name));
    const found = () => source.view().files[0]?.corruption?.key;
    if (key === undefined) expect(found()).toBeUndefined();
    else await expect.poll(found).toBe(key);
  });
});

describe('a broken symbolic link in place of a partition directory', () => {
  beforeEach((context) => requireFeature(context, 'specialFiles'));
  test.each([
    ['that leads nowhere', '/nowhere/at/all'],
    ['that leads back to itself', 'links-0'],
  ])('reports a link %s without following it', async (_, target) => {
    fs.symlinkSync(target, path.join(folder, 'links-0'));
    const source = await open();
    const [links, orders] = await source.listPartitions();
    const corruptions = [{ file: 'links-0', kind: 'unreadable', cleanStart: 'follows-link' }];
    expect(links).toMatchObject({ topic: 'links', corruptions });
    expect(links?.corruptions[0]?.messages.found.params['reason']).toMatchObject({ key: 'disk.link' });
    expect(orders?.topic).toBe('orders');
    await expect.poll(() => source.view().check.state).toBe('done');
  });
});

describe('offset gaps', () => {
  test('are available with their causes after the check, and invalidated when files change', async () => {
    const source = await open();
    const topicPartition = { topic: 'orders', partition: 0 };
    await waitForCheck(source);
    expect(source.findKnownGaps(topicPartition)?.map(({ cause }) => cause)).toContain('abort-marker');
    expect(source.findKnownGaps({ ...topicPartition, partition: 7 })).toBeNull();
    append('27.log', Buffer.alloc(8));
    await source.refresh();
    expect(source.findKnownGaps(topicPartition)).toBeNull();
  });
});

describe('a directory too large for the background check', () => {
  test('still has its segment ends and auxiliary files validated', async () => {
    truncate('9.log', 1235);
    remove('18.timeindex');
    fs.writeFileSync(path.join(directory, '00000000000000000012.log'), '');
    // Exceeds the size limit of the background check.
    fs.truncateSync(path.join(directory, '00000000000000000012.log'), 5 * 1024 ** 3);
    const source = await open();
    await expect.poll(async () => (await source.listPartitions())[0]?.isLsoKnown).toBe(true);
    const [view] = await source.listPartitions();
    expect(view?.isChecked).toBe(false);
    expect(view?.corruptions.map(({ file }) => shortName(file))).toEqual([
      '9.log',
      '12.log',
      '12.index',
      '12.timeindex',
      '18.timeindex',
    ]);
    expect(source.view().check).toMatchObject({ state: 'too-large', doneBytes: 0 });
    expect(scanWorker.asked).toEqual([]);
  });
});

describe('rechecking changed files', () => {
  test('rescans once, starting at the first changed segment', async () => {
    const source = await open();
    await waitForCheck(source);
    expect(scanWorker.asked).toEqual([{ name: 'orders-0', fromSegment: 0 }]);
    flipBits('18.log', 100, 1);
    await source.refresh();
    await expect.poll(async () => formatCorruptions(await waitForCheck(source))).toHaveLength(1);
    expect(scanWorker.asked.slice(1)).toEqual([{ name: 'orders-0', fromSegment: 18 }]);
    await source.refresh();
    expect(scanWorker.asked).toHaveLength(2);
  });

  test('clears repaired corruption and keeps corruption in earlier segments', async () => {
    flipBits('9.log', 423, 0x10);
    flipBits('18.log', 100, 1);
    const source = await open();
    expect(formatCorruptions(await waitForCheck(source))).toHaveLength(2);
    flipBits('18.log', 100, 1);
    await source.refresh();
    await expect
      .poll(async () => formatCorruptions(await waitForCheck(source)))
      .toEqual(['9.log crc at 343: readers-fail, truncates']);
  });
});

describe('an offset summary requested by the user', () => {
  test('replaces a background check that has started', async () => {
    flipBits('9.log', 423, 0x10);
    const source = await open();
    // The check has started and may still be running.
    await expect.poll(() => scanWorker.asked).toHaveLength(1);
    const summary = await source.files.summarize(() =>
      scanWorker.startSummary({ path: folder, topic: null, partition: 0, depth: 'records' }, () => undefined),
    );
    expect(summary.partitions[0]?.corruptions).toHaveLength(1);
    expect(source.view().check.state).toBe('done');
    expect(formatCorruptions(await waitForCheck(source))).toEqual([
      '9.log crc at 343: readers-fail, truncates',
    ]);
    expect(scanWorker.asked).toHaveLength(2);
  });

  test('makes a pending background check unnecessary', async () => {
    const source = await open();
    await source.files.summarize(() =>
      scanWorker.startSummary({ path: folder, topic: null, partition: 0, depth: 'records' }, () => undefined),
    );
    expect(source.view().check.state).toBe('done');
    expect(scanWorker.asked).toHaveLength(1);
  });

  test('lets the background check finish if it is cancelled', async () => {
    flipBits('9.log', 423, 0x10);
    const source = await open();
    const scan = scanWorker.startSummary(
      { path: folder, topic: null, partition: 0, depth: 'records' },
      () => undefined,
    );
    const counting = source.files.summarize(() => scan);
    scan.cancel();
    await expect(counting).rejects.toThrow('cancelled');
    expect(formatCorruptions(await waitForCheck(source))).toHaveLength(1);
  });
});
