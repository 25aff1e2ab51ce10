/** Checks that the index entry fields that a broker relies on are validated against the log. */

import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
} from '../../../support/system/files.ts';

const { clock, disk } = createNodePlatform();
let folder: string;
let directory: string;

beforeEach(() => {
  folder = createTestDirectory();
  directory = path.join(folder, 'base-0');
  copyRecursively(fixturePath('intact/orders-0'), directory);
});
afterEach(() => removeRecursively(folder));

const resolveFile = (name: string): string => {
  const [base = '', kind] = name.split('.');
  return path.join(directory, `${base.padStart(20, '0')}.${kind}`);
};

async function findCorruptions(): Promise<readonly CorruptionView[]> {
  const request = { path: directory, topic: null, partition: 0, depth: 'contents' } as const;
  const { partitions } = await computeOffsetSummary({ disk, clock }, request, new Task({ clock }));
  return partitions[0]?.corruptions ?? [];
}

const describeCorruptions = async (): Promise<readonly string[]> =>
  (await findCorruptions()).map(
    ({ file, reason, cleanStart }) => `${file.replace(/^0*(?=.)/, '')}: ${reason}: ${cleanStart}`,
  );

/** Flips each bit in turn and returns those for which no corruption of this file was reported. */
async function findUndetectedFlips(name: string, bits: readonly number[]): Promise<readonly number[]> {
  const bytes = fs.readFileSync(resolveFile(name));
  const missed: number[] = [];
  for (const bit of bits) {
    const flipped = Buffer.from(bytes);
    flipped.writeUInt8(flipped.readUInt8(bit >> 3) ^ (1 << (bit & 7)), bit >> 3);
    fs.writeFileSync(resolveFile(name), flipped);
    const isReported = (await findCorruptions()).some(
      ({ file }) => file === path.basename(resolveFile(name)),
    );
    if (!isReported) missed.push(bit);
  }
  fs.writeFileSync(resolveFile(name), bytes);
  return missed;
}

const listBits = (from: number, to: number): readonly number[] =>
  Array.from({ length: (to - from) * 8 }, (_, i) => from * 8 + i);

/** Overwrites an int64 field of a 34-byte transaction index entry. */
const writeInt64 = (name: string, at: number, value: bigint): void => {
  const bytes = fs.readFileSync(resolveFile(name));
  bytes.writeBigInt64BE(value, at);
  fs.writeFileSync(resolveFile(name), bytes);
};
const readInt64 = (name: string, at: number): bigint => fs.readFileSync(resolveFile(name)).readBigInt64BE(at);

describe('.txnindex validation', () => {
  test('detects a flipped bit in the producer ID, the offsets or the high byte of the version', async () => {
    expect(await findCorruptions()).toEqual([]);
    // Skip the sign bit: a negative version is not above the highest supported one.
    const version = listBits(0, 1).slice(0, 7);
    expect(await findUndetectedFlips('9.txnindex', [...version, ...listBits(2, 34)])).toEqual([]);
  });

  test('reports that a wrong producer ID exposes aborted records', async () => {
    const [producerId, offset] = [readInt64('9.txnindex', 2), readInt64('9.txnindex', 18)];
    writeInt64('9.txnindex', 2, producerId + 8n);
    expect(await describeCorruptions()).toEqual([
      `9.txnindex: the transaction that producer ID ${producerId} aborted at offset ${offset} is indexed under producer ID ${producerId + 8n}: aborted-delivered`,
    ]);
  });

  test('reports that a first offset exposes aborted records if too high and hides committed ones if too low', async () => {
    const first = readInt64('9.txnindex', 10);
    writeInt64('9.txnindex', 10, first + 1n);
    expect(await describeCorruptions()).toEqual([
      expect.stringMatching(/ begins at offset \d+, but the index has \d+: aborted-delivered$/),
    ]);
    writeInt64('9.txnindex', 10, first - 1n);
    expect(await describeCorruptions()).toEqual([
      expect.stringMatching(/ begins at offset \d+, but the index has \d+: committed-withheld$/),
    ]);
  });

  test('reports that a last stable offset that is too high exposes aborted records', async () => {
    writeInt64('9.txnindex', 26, readInt64('9.txnindex', 26) + 64n);
    expect(await describeCorruptions()).toEqual([
      expect.stringMatching(/^9\.txnindex: the last stable offset .*: aborted-delivered$/),
    ]);
  });

  test('reports that an extra entry hides committed records', async () => {
    const entry = Buffer.from(fs.readFileSync(resolveFile('9.txnindex')));
    entry.writeBigInt64BE(17n, 18);
    fs.appendFileSync(resolveFile('9.txnindex'), entry);
    expect(await describeCorruptions()).toEqual([
      expect.stringMatching(/ ends at offset 17, where the log has no ABORT marker: committed-withheld$/),
    ]);
  });

  test('reports that a version above 255 prevents startup after a clean or unclean shutdown', async () => {
    const bytes = fs.readFileSync(resolveFile('9.txnindex'));
    bytes.writeInt16BE(256, 0);
    fs.writeFileSync(resolveFile('9.txnindex'), bytes);
    expect(await findCorruptions()).toMatchObject([
      { cleanStart: 'does-not-start', uncleanStart: 'does-not-start' },
    ]);
  });
});

describe('.index validation', () => {
  test('detects any flipped bit in a position', async () => {
    const size = fs.statSync(resolveFile('9.index')).size;
    const positions = Array.from({ length: size / 8 }, (_, i) => listBits(i * 8 + 4, i * 8 + 8)).flat();
    expect(await findUndetectedFlips('9.index', positions)).toEqual([]);
    expect(await findUndetectedFlips('27.index', listBits(4, 8))).toEqual([]);
  });

  test('reports an uncertain log end for the newest segment and missed records on seek for an older one', async () => {
    for (const [name, effect] of [
      ['27.index', 'end-uncertain'],
      ['9.index', 'seekers-miss'],
    ] as const) {
      const bytes = fs.readFileSync(resolveFile(name));
      const flipped = Buffer.from(bytes);
      flipped.writeInt32BE(bytes.readInt32BE(4) - 4, 4);
      fs.writeFileSync(resolveFile(name), flipped);
      expect(await findCorruptions()).toMatchObject([{ cleanStart: effect, uncleanStart: 'rebuilt' }]);
      fs.writeFileSync(resolveFile(name), bytes);
    }
  });
});
