import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { extractLogs, type LogArchive } from '#core/snapshot/archive/extract-logs.ts';
import { InvalidSnapshotError } from '#core/snapshot/invalid-snapshot-error.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { buildTar, type TarEntry } from '../../../support/snapshot/build-tar.ts';
import { buildZip } from '../../../support/snapshot/build-zip.ts';

const MIB = 1024 * 1024;
const FORMATS = [
  ['zip', async (entries: readonly TarEntry[]) => buildZip(entries)],
  ['tar', buildTar],
  ['tar.gz', async (entries: readonly TarEntry[]) => gzipSync(await buildTar(entries))],
] as const;

let harness: ArchiveHarness;
beforeEach(() => {
  harness = new ArchiveHarness();
});
afterEach(() => harness.close());

function extract(bytes: Buffer, options: Partial<LogArchive> = {}) {
  const { disk, codecs } = harness;
  const path = harness.path('input');
  fs.writeFileSync(path, bytes);
  return extractLogs({ disk, codecs, path, task: harness.createTask(), ...options }, harness.path('out'));
}

async function expectRejection(extraction: Promise<unknown>, reason: string): Promise<void> {
  await expect(extraction).rejects.toBeInstanceOf(InvalidSnapshotError);
  await expect(extraction).rejects.toThrow(reason);
  expect(fs.readdirSync(harness.path('out'))).toEqual(['archive']);
}

it.each(FORMATS)(
  'extracts a %s, where only data other than zeros counts towards the limit',
  async (_, build) => {
    const data = Buffer.concat([Buffer.alloc(MIB), Buffer.from('data'), Buffer.alloc(MIB)]);
    const names = ['var/data/meta.properties', 'var/data/._meta.properties', 'var/data/.lock'];
    const { path } = await extract(await build(names.map((name) => ({ name, data }))), {
      extractedBytesMax: MIB,
    });
    expect(path).toBe(harness.path('out/archive/var/data'));
    expect(fs.readdirSync(path)).toEqual(['meta.properties']);
    expect(fs.readFileSync(`${path}/meta.properties`).equals(data)).toBe(true);
  },
);

it('extracts a ZIP file whose names have backslashes and are in a Windows code page', async () => {
  const toCp949 = (flagsAt: number) => (header: Buffer) => {
    header.writeUInt16LE(0, flagsAt);
    header.write('b7ceb1d7', header.indexOf('NAME'), 'hex');
  };
  const { path } = await extract(
    buildZip([{ name: 'NAME\\meta.properties', local: toCp949(6), central: toCp949(8) }]),
  );
  expect(fs.readdirSync(path)).toEqual(['meta.properties']);
});

it('rejects a ZIP file with a path that leaves it through backslashes', async () => {
  await expectRejection(extract(buildZip([{ name: 'a\\..\\..\\b' }])), 'outside the archive');
});

/** Returns a sparse file of 4,096 bytes as `tar -S --format=posix` stores it, with the data `abcd`. */
function toSparse(map: string, pax = {}): TarEntry {
  return {
    name: 'GNUSparseFile.1/meta.properties',
    pax: {
      'GNU.sparse.major': '1',
      'GNU.sparse.name': 'meta.properties',
      'GNU.sparse.realsize': '4096',
      ...pax,
    },
    data: Buffer.from(`${map.padEnd(512, '\0')}abcd`),
  };
}

it('expands a sparse file', async () => {
  const { root } = await extract(await buildTar([toSparse('3\n0\n1\n1024\n3\n4096\n0\n')]));
  expect(fs.readFileSync(`${root}/meta.properties`, 'latin1')).toBe(
    `${'a'.padEnd(1024, '\0')}bcd`.padEnd(4096, '\0'),
  );
});

it.each(FORMATS)('rejects a %s that expands beyond the limit', async (_, build) => {
  const bytes = await build([{ name: 'a', data: Buffer.alloc(2 * MIB, 'a') }]);
  await expectRejection(extract(bytes, { extractedBytesMax: MIB }), 'exceeds the limit');
});

it.each(FORMATS)('rejects a %s with a path that leaves it', async (_, build) => {
  await expectRejection(extract(await build([{ name: 'a/../../b' }])), 'outside the archive');
});

it.each(FORMATS)('rejects a truncated %s', async (format, build) => {
  const bytes = await build([{ name: 'a', data: randomBytes(MIB) }]);
  await expectRejection(
    extract(bytes.subarray(0, MIB / 2)),
    format === 'zip' ? 'end is missing' : 'incomplete',
  );
});

it.each(FORMATS)('stops extracting a %s when cancelled', async (_, build) => {
  const abort = new AbortController();
  const task = new Task({ clock: harness.clock, signal: abort.signal });
  const extraction = extract(await build([{ name: 'a', data: randomBytes(MIB) }]), { task });
  abort.abort();
  await expect(extraction).rejects.toBeInstanceOf(TaskCancelledError);
});

it.each<[readonly TarEntry[], string]>([
  [[{ name: '/etc/passwd' }], 'outside the archive'],
  [[{ name: '..\\a' }], 'not valid on Windows'],
  [[{ name: 'a', type: 'symlink', linkname: '..' }, { name: 'a/b' }], 'is a link'],
  [[{ name: 'a', type: 'link', linkname: '/etc/passwd' }], 'is a link'],
  [[{ name: 'a', type: 'fifo' }], 'not a regular file; extract the archive'],
  [[toSparse('1\n4095\n4\n')], 'does not match its data'],
  [[toSparse('1\n0\n4\n', { 'GNU.sparse.realsize': String(1024 * MIB) })], 'is stored as a sparse file'],
  [[{ name: './a' }, { name: 'a' }], 'appears twice'],
  [[{ name: 'a', pax: { size: String(2 ** 52) } }], 'free'],
])('rejects a tar archive with %j', async (entries, reason) => {
  await expectRejection(extract(await buildTar(entries)), reason);
});

it('rejects a tar archive with oversized headers', async () => {
  const bytes = await buildTar([{ name: 'a', pax: { comment: 'a'.repeat(2 * MIB) } }]);
  await expectRejection(extract(gzipSync(bytes)), 'headers are too large');
});

it('rejects a tar archive with too many entries before it has extracted most of them', async () => {
  const folder = (await buildTar([{ name: 'a', type: 'directory' }])).subarray(0, 512);
  const file = (await buildTar([{ name: 'late' }])).subarray(0, 512);
  const folders = Buffer.alloc(512 * 50_000, folder);
  await expectRejection(extract(Buffer.concat([folders, file, folders])), 'more than 100000 entries');
  expect(fs.readdirSync(harness.path('out/archive'))).toEqual([]);
});

it('counts the entries of a ZIP file before it validates any, whatever its end record claims', async () => {
  const zip = buildZip([{ name: '../a' }]);
  const end = zip.subarray(-22);
  const start = end.readUInt32LE(16);
  const header = zip.subarray(start, -22);
  end.writeUInt32LE(header.length * 100_001, 12);
  const bytes = Buffer.concat([zip.subarray(0, start), Buffer.alloc(header.length * 100_001, header), end]);
  await expectRejection(extract(bytes), 'more than 100000 entries');
});

it('rejects a compressed file that is not a tar archive', async () => {
  await expectRejection(extract(gzipSync('text'.repeat(1000))), 'not a tar archive');
});

it.each([
  ['a', 'a/b/c'],
  ['a/b', 'a'],
])('rejects a tar in which %s and %s need a file and a directory of one name', async (...names) => {
  await expectRejection(
    extract(await buildTar(names.map((name) => ({ name })))),
    '"a" is both a file and a directory',
  );
});
