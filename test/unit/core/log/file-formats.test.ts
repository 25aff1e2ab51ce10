import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { hashMapCapacity, javaLongHash, toHashMapOrder } from '#core/base/java-hash.ts';
import {
  deletedDirectoryName,
  isDeletedDirectoryName,
  parseSegmentFileName,
  segmentFileName,
} from '#core/format/file-names.ts';
import {
  CheckpointError,
  formatOffsetCheckpoint,
  readOffsetCheckpoint,
} from '#core/log/directory/checkpoint-file.ts';
import { parseMetaProperties } from '#core/log/directory/meta-properties.ts';
import { OffsetIndex } from '#core/log/indexes/offset-index.ts';
import { TimeIndex } from '#core/log/indexes/time-index.ts';
import { TransactionIndex } from '#core/log/indexes/transaction-index.ts';
import { LeaderEpochCache } from '#core/log/leader-epoch-cache.ts';
import {
  decodeProducerSnapshot,
  encodeProducerSnapshot,
} from '#core/log/producer-state/producer-snapshot.ts';
import { OpenFileCache } from '#core/log/segment/open-file-cache.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { createTestDirectory, fixturePath, removeRecursively } from '../../../support/system/files.ts';

const disk = new NodeDisk();
let directory: string;
beforeEach(() => {
  directory = createTestDirectory();
});
afterEach(() => removeRecursively(directory));

describe('file names', () => {
  test('carry the base offset in twenty digits', () => {
    expect(segmentFileName(42, 'index')).toBe('00000000000000000042.index');
    expect(parseSegmentFileName('00000000000000000042.snapshot.deleted')).toEqual({
      baseOffset: 42,
      exactOffset: 42n,
      kind: 'snapshot',
      temporary: '.deleted',
    });
    expect(parseSegmentFileName('42.log')).toBeUndefined();
    expect(parseSegmentFileName('leader-epoch-checkpoint')).toBeUndefined();
  });

  test('of deleted directories stay within 255 characters', () => {
    const unique = Buffer.alloc(16, 0xab);
    const name = deletedDirectoryName({ topic: 't'.repeat(249), partition: 12345 }, unique.toString('hex'));
    expect(name).toHaveLength(255);
    expect(isDeletedDirectoryName(name)).toBe(true);
    expect(isDeletedDirectoryName('orders-0')).toBe(false);
  });
});

describe('offset index', () => {
  test('looks up the floor entry by offset and the ceiling entry by position', () => {
    const index = new OffsetIndex(disk, join(directory, 'i'), 100);
    index.append(104, 500);
    index.append(109, 1000);
    expect(index.lookup(103)).toEqual({ offset: 100, position: 0 });
    expect(index.lookup(104)).toEqual({ offset: 104, position: 500 });
    expect(index.lookup(5000)).toEqual({ offset: 109, position: 1000 });
    expect([
      index.findUpperBoundOffset(500),
      index.findUpperBoundOffset(501),
      index.findUpperBoundOffset(1001),
    ]).toEqual([104, 109, undefined]);
    index.store();
    expect(readFileSync(join(directory, 'i')).toString('hex')).toBe('00000004000001f400000009000003e8');
  });

  test('reloads from its file after releasing its memory', () => {
    const index = new OffsetIndex(disk, join(directory, 'i'), 0);
    for (let i = 1; i <= 1000; i++) index.append(i, i * 10);
    index.release();
    expect(index.count).toBe(1000);
    index.store();
    index.release();
    expect(index.lookup(500)).toEqual({ offset: 500, position: 5000 });
    index.append(1001, 10010);
    index.store();
    expect(statSync(join(directory, 'i')).size).toBe(1001 * 8);
  });

  test('trims a preallocated file when rebuilt', () => {
    writeFileSync(join(directory, 'i'), Buffer.alloc(4096));
    const index = new OffsetIndex(disk, join(directory, 'i'), 0);
    index.reset();
    index.append(1, 10);
    index.store();
    expect(readFileSync(join(directory, 'i')).toString('hex')).toBe('000000010000000a');
  });
});

describe('time index', () => {
  test('appends only increasing timestamps and looks up the floor entry', () => {
    const index = new TimeIndex(disk, join(directory, 't'), 10);
    expect(index.lastEntry()).toEqual({ timestamp: -1, offset: 10 });
    index.maybeAppend(1000, 12);
    index.maybeAppend(1000, 13);
    index.maybeAppend(2000, 15);
    expect(index.count).toBe(2);
    expect(index.lookup(1999)).toEqual({ timestamp: 1000, offset: 12 });
    expect(index.lookup(999)).toEqual({ timestamp: -1, offset: 10 });
    index.store();
    expect(readFileSync(join(directory, 't')).toString('hex')).toBe(
      '00000000000003e80000000200000000000007d000000005',
    );
  });

  test("reserves its last slot for the segment's final entry", () => {
    const index = new TimeIndex(disk, join(directory, 't'), 0);
    index.maybeAppend(1, 1);
    expect([index.isFull(36), index.isFull(24)]).toEqual([false, true]);
  });
});

describe('transaction index', () => {
  const KAFKA_FILE = `${fixturePath('log-dirs/txn-basic')}/data/orders-0/00000000000000000000.txnindex`;

  test('reads a file written by Kafka', () => {
    const index = new TransactionIndex(disk, KAFKA_FILE);
    expect(index.all().slice(0, 2)).toEqual([
      { producerId: 1, firstOffset: 4, lastOffset: 6, lastStableOffset: 7 },
      { producerId: 2, firstOffset: 9, lastOffset: 11, lastStableOffset: 8 },
    ]);
    expect(index.passesSanityCheck(0)).toBe(true);
    expect(index.passesSanityCheck(7)).toBe(false);
  });

  test('writes the same bytes as Kafka', () => {
    const path = join(directory, 'x');
    const index = new TransactionIndex(disk, path);
    for (const entry of new TransactionIndex(disk, KAFKA_FILE).all()) index.append(entry);
    expect(readFileSync(path).equals(readFileSync(KAFKA_FILE))).toBe(true);
  });

  test('collects the aborted transactions in a range and reports whether the search is complete', () => {
    const index = new TransactionIndex(disk, KAFKA_FILE);
    const found: unknown[] = [];
    expect(index.collectAbortedTxns(7, 16, found as never)).toBe(true);
    expect(found).toMatchObject([{ lastOffset: 11 }, { lastOffset: 17 }, { lastOffset: 19 }]);
    expect(index.collectAbortedTxns(0, 100, [])).toBe(false);
  });
});

describe('producer snapshot', () => {
  const KAFKA_FILE = `${fixturePath('log-dirs/txn-basic')}/data/orders-2/00000000000000000012.snapshot`;

  test('round-trips a file written by Kafka byte for byte', () => {
    const bytes = readFileSync(KAFKA_FILE);
    const entries = decodeProducerSnapshot(bytes);
    expect(
      entries?.map(({ producerId, producerEpoch, currentTxnFirstOffset }) => [
        producerId,
        producerEpoch,
        currentTxnFirstOffset,
      ]),
    ).toEqual([
      [0, 0, -1],
      [1, 5, -1],
      [2, 5, -1],
      [6, 0, 4],
    ]);
    expect(encodeProducerSnapshot(entries ?? []).equals(bytes)).toBe(true);
  });

  test('is 10 bytes long without producers', () => {
    expect(encodeProducerSnapshot([])).toHaveLength(10);
    expect(decodeProducerSnapshot(encodeProducerSnapshot([]))).toEqual([]);
  });

  test.each([
    ['a flipped bit', (bytes: Buffer) => bytes.writeUInt8(bytes.readUInt8(20) ^ 1, 20)],
    ['another version', (bytes: Buffer) => bytes.writeInt16BE(3, 0)],
  ])('is rejected with %s', (_, change) => {
    const bytes = readFileSync(KAFKA_FILE);
    change(bytes);
    expect(decodeProducerSnapshot(bytes)).toBeUndefined();
    expect(decodeProducerSnapshot(bytes.subarray(0, 8))).toBeUndefined();
  });

  test("orders producers as Java's HashMap does", () => {
    expect(toHashMapOrder([2000, 1000, 17, 1], javaLongHash, hashMapCapacity(4))).toEqual([
      2000, 17, 1, 1000,
    ]);
    // The table has grown to 32 buckets and never shrinks, so 17 and 1 no longer collide.
    expect(toHashMapOrder([17, 1], javaLongHash, hashMapCapacity(13))).toEqual([1, 17]);
    expect(toHashMapOrder([4294967296, 0], javaLongHash, hashMapCapacity(2))).toEqual([0, 4294967296]);
  });
});

describe('offset checkpoint', () => {
  test('round-trips its entries', () => {
    const path = join(directory, 'c');
    writeFileSync(path, formatOffsetCheckpoint([{ partition: { topic: 'a-b', partition: 3 }, offset: 42 }]));
    expect(readFileSync(path, 'utf8')).toBe('0\n1\na-b 3 42\n');
    expect([...readOffsetCheckpoint(disk, path)]).toEqual([['a-b-3', 42]]);
  });

  test('treats an empty or missing file as having no entries', () => {
    writeFileSync(join(directory, 'c'), '');
    expect(readOffsetCheckpoint(disk, join(directory, 'c')).size).toBe(0);
    expect(readOffsetCheckpoint(disk, join(directory, 'd')).size).toBe(0);
  });

  test.each(['1\n0\n', '0\n2\na 0 1\n', '0\n1\na 0\n', '0\n1\na 0 x\n', '0\nx\n', 'rubbish'])(
    'rejects %j',
    (text) => {
      writeFileSync(join(directory, 'c'), text);
      expect(() => readOffsetCheckpoint(disk, join(directory, 'c'))).toThrow(CheckpointError);
    },
  );
});

describe('leader epoch cache', () => {
  function createCache(...entries: (readonly [number, number])[]): LeaderEpochCache {
    const cache = new LeaderEpochCache(disk, directory);
    for (const [epoch, offset] of entries) cache.assign(epoch, offset);
    return cache;
  }

  test('writes the first epoch immediately and later ones when stored', () => {
    const cache = createCache([0, 0], [2, 12]);
    expect(readFileSync(join(directory, 'leader-epoch-checkpoint'), 'utf8')).toBe('0\n1\n0 0\n');
    cache.store();
    expect(readFileSync(join(directory, 'leader-epoch-checkpoint'), 'utf8')).toBe('0\n2\n0 0\n2 12\n');
    expect(new LeaderEpochCache(disk, directory).entries).toEqual(cache.entries);
  });

  test('removes entries that conflict with a new one', () => {
    expect(createCache([0, 0], [2, 12], [3, 12]).entries).toEqual([
      { epoch: 0, startOffset: 0 },
      { epoch: 3, startOffset: 12 },
    ]);
    expect(createCache([0, 0], [5, 10], [3, 20]).latestEpoch).toBe(3);
  });

  test('truncates from both the start and the end', () => {
    const cache = createCache([0, 0], [1, 5], [2, 9]);
    cache.truncateFromStart(6);
    cache.truncateFromEnd(9);
    expect(cache.entries).toEqual([{ epoch: 1, startOffset: 6 }]);
  });
});

describe('meta.properties', () => {
  test('parses a file written by Kafka', () => {
    const text = readFileSync(`${fixturePath('log-dirs/txn-basic')}/data/meta.properties`, 'utf8');
    expect(parseMetaProperties(text)).toEqual({
      version: 1,
      clusterId: 'AAAAAAAAAAAAAAAAAAAAAQ',
      nodeId: 1,
      directoryId: 'cRhPmS_w69jmlthdNN1nlg',
    });
  });

  test.each([
    'broker.id=x',
    'version=2\n',
    'version=1\nnode.id=1\ndirectory.id=a\n',
    'version=1\ncluster.id=a\nnode.id=x\ndirectory.id=b\n',
  ])('returns an error message for %j', (text) => expect(typeof parseMetaProperties(text)).toBe('string'));
});

describe('open file cache', () => {
  test('evicts the least recently used file', () => {
    const released: string[] = [];
    const files = new OpenFileCache(2);
    const owner = (name: string) => ({ release: () => void released.push(name) });
    const [a, b, c] = [owner('a'), owner('b'), owner('c')];
    files.touch(a);
    files.touch(b);
    files.touch(a);
    files.touch(c);
    expect(released).toEqual(['b']);
    files.remove(a);
    files.touch(b);
    expect(files.size).toBe(2);
  });
});
