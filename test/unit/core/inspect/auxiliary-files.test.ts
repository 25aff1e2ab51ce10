import fs from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { AuxiliaryEntry } from '#core/inspect/auxiliary/auxiliary-entries.ts';
import {
  findCorruptAuxiliaryFiles,
  identifyAuxiliaryFile,
  readAuxiliaryEntries,
} from '#core/inspect/auxiliary/auxiliary-file.ts';
import { inspect } from '#core/inspect/inspect.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  listRecursively,
  removeRecursively,
} from '../../../support/system/files.ts';

const LOG_DIRS = fixturePath('log-dirs');
const { disk } = createNodePlatform();
const SEGMENT = '00000000000000000000';

let data: string;
let orders: string;
beforeEach(() => {
  data = createTestDirectory();
  copyRecursively(`${LOG_DIRS}/txn-basic/data`, data);
  orders = `${data}/orders-0`;
});
afterEach(() => removeRecursively(data));

function read(file: string): { readonly entries: readonly AuxiliaryEntry[]; readonly damage: string | null } {
  const auxiliary = identifyAuxiliaryFile(file);
  if (auxiliary === undefined) throw new Error(`${file} is not recognised`);
  const entries: AuxiliaryEntry[] = [];
  const reading = readAuxiliaryEntries(disk, auxiliary);
  for (;;) {
    const { done, value } = reading.next();
    if (done === true) return { entries, damage: value?.text ?? null };
    entries.push(value);
  }
}

function write(name: string, contents: Buffer | string): string {
  fs.writeFileSync(`${orders}/${name}`, contents);
  return `${orders}/${name}`;
}

function buildIndex(...entries: readonly (readonly [number, number])[]): Buffer {
  const bytes = Buffer.alloc(entries.length * 8);
  for (const [i, [offset, position]] of entries.entries()) {
    bytes.writeInt32BE(offset, i * 8);
    bytes.writeInt32BE(position, i * 8 + 4);
  }
  return bytes;
}

describe('auxiliary files written by Apache Kafka', () => {
  test.each(fs.readdirSync(LOG_DIRS).filter((name) => fs.existsSync(`${LOG_DIRS}/${name}/data`)))(
    'finds no corruption in %s',
    (set) => {
      const root = `${LOG_DIRS}/${set}/data`;
      const folders = [root, ...fs.readdirSync(root).map((name) => `${root}/${name}`)];
      for (const folder of folders.filter((name) => fs.statSync(name).isDirectory())) {
        expect(findCorruptAuxiliaryFiles(disk, folder)).toEqual([]);
      }
    },
  );

  test('reads the entries of each file type', () => {
    expect(read(`${orders}/${SEGMENT}.timeindex`)).toEqual({
      entries: [{ timestamp: 0x1a22cba7a68, offset: 23 }],
      damage: null,
    });
    expect(read(`${orders}/${SEGMENT}.txnindex`).entries[0]).toEqual({
      producerId: expect.any(Number),
      firstOffset: expect.any(Number),
      lastOffset: expect.any(Number),
      lastStableOffset: expect.any(Number),
    });
    expect(read(`${orders}/00000000000000000024.snapshot`).entries[0]).toMatchObject({
      producerEpoch: expect.any(Number),
      currentTxnFirstOffset: -1,
    });
    expect(read(`${orders}/leader-epoch-checkpoint`).entries).toEqual([{ epoch: 0, startOffset: 0 }]);
    expect(read(`${orders}/partition.metadata`).entries).toEqual([
      { version: 0, topicId: expect.stringMatching(/^.{22}$/) },
    ]);
    expect(read(`${data}/replication-offset-checkpoint`).entries).toContainEqual({
      topic: 'orders',
      partition: 0,
      offset: 24,
    });
    expect(read(`${LOG_DIRS}/rolled/data/${findNonEmptyIndex('rolled')}`).entries[0]).toEqual({
      offset: expect.any(Number),
      position: expect.any(Number),
    });
  });

  test('ignores the trailing zeros of a preallocated index', () => {
    const file = write(
      `${SEGMENT}.index`,
      Buffer.concat([buildIndex([3, 243], [6, 481]), Buffer.alloc(800)]),
    );
    expect(read(file)).toEqual({
      entries: [
        { offset: 3, position: 243 },
        { offset: 6, position: 481 },
      ],
      damage: null,
    });
  });
});

describe('corrupt auxiliary files', () => {
  const truncate = (name: string, bytes: number): Buffer => {
    const original = fs.readFileSync(`${orders}/${name}`);
    return original.subarray(0, original.length - bytes);
  };
  const flipBit = (name: string, at: number): Buffer => {
    const bytes = fs.readFileSync(`${orders}/${name}`);
    bytes[at] = (bytes[at] ?? 0) ^ 1;
    return bytes;
  };
  const cases: readonly (readonly [string, string, () => Buffer | string, string])[] = [
    ['an index that is not sorted', `${SEGMENT}.index`, () => buildIndex([6, 481], [3, 243]), 'not sorted'],
    ['an index that points past the log', `${SEGMENT}.index`, () => buildIndex([6, 900_000]), 'byte 900000'],
    [
      'an index into the middle of a batch',
      `${SEGMENT}.index`,
      () => buildIndex([6, 488]),
      'no batch begins',
    ],
    [
      'an index entry positioned after its offset',
      `${SEGMENT}.index`,
      () => buildIndex([5, 481]),
      'batch of offset 6 begins',
    ],
    ['an index of an odd size', `${SEGMENT}.index`, () => Buffer.alloc(13), 'multiple of 8'],
    ['a time index of an odd size', `${SEGMENT}.timeindex`, () => Buffer.alloc(13), 'multiple of 12'],
    [
      'a truncated transaction index',
      `${SEGMENT}.txnindex`,
      () => truncate(`${SEGMENT}.txnindex`, 5),
      'multiple of 34',
    ],
    ['an unknown version', `${SEGMENT}.txnindex`, () => flipBit(`${SEGMENT}.txnindex`, 1), 'version 1'],
    [
      'a flipped bit of a snapshot',
      '00000000000000000024.snapshot',
      () => flipBit('00000000000000000024.snapshot', 20),
      'CRC is no longer valid',
    ],
    [
      'a truncated producer snapshot',
      '00000000000000000024.snapshot',
      () => truncate('00000000000000000024.snapshot', 3),
      'snapshot is truncated',
    ],
    ['a malformed checkpoint', 'leader-epoch-checkpoint', () => '0\n1\nzero 0\n', 'line 3'],
    [
      'a checkpoint without all entries',
      'leader-epoch-checkpoint',
      () => '0\n2\n0 0\n',
      'expected 2 entries',
    ],
    ['an invalid topic ID', 'partition.metadata', () => 'version: 0\ntopic_id: me', 'topic_id'],
  ];
  test.each(cases)('reports %s', async (_, name, contents, reason) => {
    const file = write(name, contents());
    expect(read(file).damage).toContain(reason);
    const reports = [];
    for await (const report of inspect(disk, data)) reports.push(report);
    const corrupt = reports.filter(({ sideFiles }) => sideFiles !== undefined);
    expect(corrupt).toMatchObject([
      { topic: 'orders', partition: 0, damage: null, sideFiles: [{ file: name }] },
    ]);
  });
});

function findNonEmptyIndex(set: string): string {
  const root = `${LOG_DIRS}/${set}/data`;
  const found = listRecursively(root).find(
    (name) => name.endsWith('.index') && fs.statSync(`${root}/${name}`).size > 0,
  );
  if (found === undefined) throw new Error(`${set} has no index with entries`);
  return found;
}
