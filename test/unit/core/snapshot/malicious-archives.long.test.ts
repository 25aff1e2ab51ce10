import { copyFileSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { extractArchive } from '#core/snapshot/archive/read-archive.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { buildZip, buildZip64End, buildZip64Field } from '../../../support/snapshot/build-zip.ts';
import { fixturePath, listRecursively } from '../../../support/system/files.ts';
import { hasFeature } from '../../../support/system/system-features.ts';

const PARTITION = {
  topic: 'orders',
  partition: 0,
  isInternal: false,
  logStartOffset: 0,
  lastStableOffset: 0,
  highWatermark: 0,
  logEndOffset: 0,
  sizeBytes: 0,
};

describe('extraction of an untrusted snapshot archive', () => {
  let harness: ArchiveHarness;

  beforeEach(() => {
    harness = new ArchiveHarness();
  });
  afterEach(() => harness.close());

  /** Asserts that extraction fails and leaves no files, and returns the error message. */
  async function expectRejection(name: string): Promise<string> {
    const before = listRecursively(harness.folder).length;
    const error = await harness.extract(name).then(
      () => undefined,
      (thrown: Error) => thrown,
    );
    expect(error?.name).toBe('InvalidSnapshotError');
    expect(existsSync(harness.path('out'))).toBe(false);
    expect(listRecursively(harness.folder)).toHaveLength(before);
    return error?.message ?? '';
  }

  it('extracts a valid archive', async () => {
    harness.forge('good.fence', [{ name: 'logs/orders-0/00000000000000000000.log' }]);
    await harness.extract('good.fence');
    expect([...harness.readFiles('out').keys()].sort()).toEqual([
      'SHA256SUMS',
      'logs/orders-0/00000000000000000000.log',
      'pack.json',
    ]);
  });

  it.each([
    '.git/config',
    '.envrc',
    'fencepost.cmd',
    'readme.md',
    'kafka.properties',
    'README.md/a',
    'logs',
    'logs/.git/config',
    'logs/fencepost-lab.json',
    'logs/fencepost.json.tmp',
    'logs/orders/00000000000000000000.log',
    'logs/$(id)-0/00000000000000000000.log',
    'logs/orders-0/run.sh',
    'logs/orders-0/partition.metadata/a',
    'other/orders-0/00000000000000000000.log',
  ])('skips and reports the entry %j, which no export writes', async (name) => {
    harness.forge('added.fence', [{ name }]);
    const { checks } = await harness.extract('added.fence');
    expect(listRecursively(harness.path('out')).sort()).toEqual(['SHA256SUMS', 'logs', 'pack.json']);
    expect(checks).toEqual([{ check: 'entriesSkipped', outcome: 'note', params: { count: 1, names: name } }]);
  });

  it.each(readdirSync(fixturePath('snapshots')).filter((name) => name.endsWith('.fence')))(
    'extracts every entry of %s',
    async (name) => {
      copyFileSync(fixturePath(`snapshots/${name}`), harness.path(name));
      await harness.extract(name);
      const files = harness.readFiles('out');
      const listed = String(files.get('SHA256SUMS')).match(/(?<= {2}).+/g) ?? [];
      expect([...files.keys()].sort()).toEqual([...listed, 'SHA256SUMS'].sort());
    },
  );

  it('extracts the files of an interrupted segment swap', async () => {
    const name = 'logs/orders-0/00000000000000000000.log.swap';
    harness.forge('swap.fence', [{ name }]);
    await harness.extract('swap.fence');
    expect(existsSync(harness.path(`out/${name}`))).toBe(true);
  });

  it.each([
    ['../outside', 'points outside the archive'],
    ['logs/../../outside', 'points outside the archive'],
    ['logs/..', 'points outside the archive'],
    ['/etc/passwd', 'points outside the archive'],
    ['C:/windows', 'points outside the archive'],
    ['logs\\..\\..\\outside', 'is not valid on Windows'],
    ['logs//a', 'has an empty component'],
    ['./a', 'has an empty component'],
    ['logs/a\0.log', 'contains an unprintable character'],
    ['logs/a\u202egol.exe', 'contains an unprintable character'],
    ['logs/a\u2066b', 'contains an unprintable character'],
    ['logs/a\u200bb', 'contains an unprintable character'],
    ['logs/\ufeffa', 'contains an unprintable character'],
    ['logs/a\u00adb', 'contains an unprintable character'],
    ['logs/a\u2028b', 'contains an unprintable character'],
    ['logs/a\u0085b', 'contains an unprintable character'],
    ['logs/a\u{e0041}b', 'contains an unprintable character'],
    ['logs/aux.events-0/aux.log', 'is not valid on Windows'],
    ['logs/nul', 'is not valid on Windows'],
    ['logs/NUL .log', 'is not valid on Windows'],
    ['logs/com\u00b9.log', 'is not valid on Windows'],
    ['logs/CONIN$', 'is not valid on Windows'],
    ['logs/what?', 'is not valid on Windows'],
    ['logs/a|b', 'is not valid on Windows'],
    ['logs/a ', 'is not valid on Windows'],
    ['//server/share', 'points outside the archive'],
    ['\\\\server\\share', 'is not valid on Windows'],
    ['logs/a:b', 'is not valid on Windows'],
    ['logs/a.', 'is not valid on Windows'],
    [`logs/${'a'.repeat(300)}`, 'is too long'],
    ['', 'has an empty component'],
  ])('rejects the entry name %j', async (name, reason) => {
    harness.forge('bad.fence', [{ name }]);
    expect(await expectRejection('bad.fence')).toContain(reason);
  });

  it.each([
    { createdAtMs: 1e300 },
    { timeline: { events: 0, firstMs: -1e300, lastMs: null, byType: {} } },
    { partitions: [{ ...PARTITION, logEndOffset: -5 }] },
    { partitions: [{ ...PARTITION, lastStableOffset: 0.5 }] },
    { partitions: [{ ...PARTITION, topic: '../../etc' }] },
  ])('rejects invalid manifest values: %j', async (manifest) => {
    harness.forge('facts.fence', [], manifest);
    expect(await expectRejection('facts.fence')).toMatch(/^pack\.json is not a valid manifest: /);
  });

  it('rejects a Unix symbolic link', async () => {
    harness.forge('link.fence', [{ name: 'logs/link', data: Buffer.from('/etc/passwd'), mode: 0o120777 }]);
    expect(await expectRejection('link.fence')).toBe('"logs/link" is a link');
  });

  it('rejects links created on other systems', async () => {
    // Symbolic links marked as made by macOS (19) or DOS (0), and a Windows reparse point.
    const symlinks = [19, 0].map((system) => (header: Buffer) => {
      header.writeUInt8(system, 5);
      header.writeUInt32LE((0o120777 * 65536) >>> 0, 38);
    });
    const reparse = (header: Buffer): void => {
      header.writeUInt8(10, 5);
      header.writeUInt32LE(0x400, 38);
    };
    for (const central of [...symlinks, reparse]) {
      harness.forge('link.fence', [{ name: 'logs/link', central }]);
      expect(await expectRejection('link.fence')).toBe('"logs/link" is a link');
    }
  });

  it('rejects an entry whose local and central headers differ', async () => {
    const mutations: readonly ((header: Buffer) => void)[] = [
      (header) => header.writeUInt16LE(0, 8),

      (header) => header.writeUInt32LE(7, 14),
      (header) => header.writeUInt32LE(7, 18),
      (header) => header.writeUInt32LE(7, 22),
      (header) => header.writeUInt32LE(7, header.length - 16),
    ];
    for (const local of mutations) {
      harness.forge('two.fence', [{ name: 'logs/a', local }]);
      expect(await expectRejection('two.fence')).toMatch(/mismatched local file header/);
    }
  });

  it('accepts a streamed entry whose local header omits the sizes', async () => {
    const streamed = (header: Buffer): void => {
      header.writeUInt16LE(0x0808, 6);
      header.fill(0, 14, 26);
    };
    const flagged = (header: Buffer): void => {
      header.writeUInt16LE(0x0808, 8);
    };
    harness.forge('streamed.fence', [{ name: 'README.md', local: streamed, central: flagged }]);
    await harness.extract('streamed.fence');
    expect(harness.readFiles('out').get('README.md')?.toString()).toBe('contents');
  });

  it('rejects a second end record in the comment, and extra bytes before or after the end record', async () => {
    harness.forge('whole.fence', [{ name: 'logs/a' }]);
    const original = readFileSync(harness.path('whole.fence'));
    const end = Buffer.from(original.subarray(original.length - 22));
    const commented = Buffer.from(original);
    commented.writeUInt16LE(22, original.length - 2);
    writeFileSync(harness.path('ends.fence'), Buffer.concat([commented, end]));
    expect(await expectRejection('ends.fence')).toContain('multiple end of central directory');
    writeFileSync(harness.path('behind.fence'), Buffer.concat([original, Buffer.from('PK\x03\x04 more')]));
    expect(await expectRejection('behind.fence')).toContain('appended data');
    // An unlisted entry between the central directory and the end record, which some ZIP tools would find.
    const gap = Buffer.concat([
      original.subarray(0, original.length - 22),
      Buffer.from('PK\x03\x04 hidden'),
      end,
    ]);
    writeFileSync(harness.path('gap.fence'), gap);
    expect(await expectRejection('gap.fence')).toContain('trailing central directory data');
  });

  it('rejects inconsistent entry counts in the end records', async () => {
    harness.forge('whole.fence', [{ name: 'logs/a' }]);
    const original = readFileSync(harness.path('whole.fence'));
    const end = original.subarray(original.length - 22);
    const one = Buffer.from(original);
    one.writeUInt16LE(1, original.length - 22 + 8);
    writeFileSync(harness.path('disk.fence'), one);
    expect(await expectRejection('disk.fence')).toBe(
      'the ZIP structure is corrupt or ambiguous (mismatched disk numbers)',
    );
    // The entry count in the ZIP64 end record differs from the one in the standard end record.
    const [position, sizeBytes] = [end.readUInt32LE(16), end.readUInt32LE(12)];
    const inconsistent = Buffer.concat([
      original.subarray(0, position + sizeBytes),
      buildZip64End(position, sizeBytes, 70_000),
      end,
    ]);
    writeFileSync(harness.path('lie.fence'), inconsistent);
    expect(await expectRejection('lie.fence')).toContain('mismatched zip64 end of central directory');
  });

  it('rejects a duplicate ZIP64 extra field', async () => {
    harness.forge('extra.fence', [{ name: 'logs/a', extraField: buildZip64Field(9, 9) }]);
    expect(await expectRejection('extra.fence')).toContain('duplicate or malformed extra field');
  });

  it('rejects an entry nested in another entry', async () => {
    const inner = buildZip([{ name: 'b' }]);
    const extraField = Buffer.concat([Buffer.from([0xfe, 0xca, inner.length, 0]), inner]);
    // The copy of `b` follows the 30-byte header, the name and the extra field's own header.
    writeFileSync(
      harness.path('nested.fence'),
      buildZip([
        { name: 'a', extraField },
        { name: 'b', position: 35 },
      ]),
    );
    expect(await expectRejection('nested.fence')).toMatch(/overlapping/i);
  });

  it('rejects two checksums for the same file', async () => {
    const manifest = { name: 'pack.json', data: Buffer.from('{}') };
    const lines = Buffer.from(`${'0'.repeat(64)}  pack.json\n${'1'.repeat(64)}  pack.json\n`);
    writeFileSync(harness.path('sums.fence'), buildZip([manifest, { name: 'SHA256SUMS', data: lines }]));
    expect(await expectRejection('sums.fence')).toBe('pack.json has two checksums');
  });

  it('rejects an archive whose contents exceed the free disk space', async () => {
    const { totalBytes } = harness.disk.statVolume(harness.folder);
    harness.forge('large.fence', [{ name: 'logs/zeros', claimedSize: totalBytes * 2 }]);
    const extraction = harness.extract('large.fence', 'out', Number.MAX_SAFE_INTEGER);
    await expect(extraction).rejects.toThrow(
      /^extracting it requires [0-9]+ bytes, but only [0-9]+ are free; free up disk space$/,
    );
    expect(existsSync(harness.path('out'))).toBe(false);
  });

  it('can cancel the extraction of 20,000 entries', async () => {
    const names = Array.from({ length: 20_000 }, (_, i) => ({
      name: `logs/orders-${i}/a`,
      data: Buffer.alloc(0),
    }));
    harness.forge('many.fence', names);
    const abort = new AbortController();
    const task = new Task({ clock: harness.clock, signal: abort.signal });
    const opening = extractArchive(
      { disk: harness.disk, codecs: harness.codecs, path: harness.path('many.fence'), task },
      harness.path('out'),
    );
    abort.abort();
    await expect(opening).rejects.toThrow(TaskCancelledError);
    expect(existsSync(harness.path('out'))).toBe(false);
  });

  it('rejects a named pipe entry', async () => {
    harness.forge('fifo.fence', [{ name: 'logs/pipe', mode: 0o010644 }]);
    expect(await expectRejection('fifo.fence')).toBe('"logs/pipe" is not a regular file');
  });

  it('rejects duplicate entry names', async () => {
    harness.forge('twice.fence', [{ name: 'logs/a' }, { name: 'logs/a', data: Buffer.from('another') }]);
    expect(await expectRejection('twice.fence')).toBe('"logs/a" appears twice');
  });

  it.each([
    ['README.md', 'readme.MD'],
    ['logs/caf\u00e9', 'logs/cafe\u0301'],
    ['logs/orders-0/a.log', 'logs/orders-0/A.log'],
    ['logs/\u017f', 'logs/s'],
  ])('rejects %j and %j, which collide on some file systems', async (one, other) => {
    harness.forge('fold.fence', [{ name: one }, { name: other, data: Buffer.from('another') }]);
    expect(await expectRejection('fold.fence')).toContain('collide on some file systems');
  });

  it('accepts topic names that differ only in case, as Kafka does, if the disk can hold both', async () => {
    harness.forge('case.fence', [
      { name: 'logs/Orders-0/partition.metadata' },
      { name: 'logs/orders-0/partition.metadata' },
    ]);
    if (hasFeature('caseSensitiveDisk')) {
      await harness.extract('case.fence');
      expect(harness.readFiles('out').has('logs/Orders-0/partition.metadata')).toBe(true);
    } else {
      expect(await expectRejection('case.fence')).toContain(
        'collides with another entry on this file system',
      );
    }
  });

  it('rejects a name used for both a file and a directory', async () => {
    harness.forge('both.fence', [{ name: 'logs/a' }, { name: 'logs/a/b' }]);
    expect(await expectRejection('both.fence')).toBe('"logs/a" is both a file and a directory');
  });

  it('rejects overlapping entries', async () => {
    harness.forge('over.fence', [{ name: 'logs/a' }, { name: 'logs/a', position: 0 }]);
    expect(await expectRejection('over.fence')).toBe('"logs/a" appears twice');
    writeFileSync(
      harness.path('over2.fence'),
      buildZip([{ name: 'a' }, { name: 'b' }, { name: 'c', position: 0 }]),
    );
    expect(await expectRejection('over2.fence')).toMatch(/mismatched local file header/);
  });

  it('rejects a ZIP bomb by its declared size', async () => {
    harness.forge('bomb.fence', [
      { name: 'logs/zeros', data: Buffer.alloc(1000), claimedSize: 10 * 1024 ** 3 },
    ]);
    expect(await expectRejection('bomb.fence')).toMatch(
      /^its extracted size exceeds the limit of 1073741824 bytes/,
    );
  });

  it('rejects an entry larger than its declared size', async () => {
    const zeros = Buffer.alloc(64 * 1024 * 1024);
    harness.forge('liar.fence', [{ name: 'logs/zeros', data: zeros, claimedSize: 1000 }]);
    expect(statSync(harness.path('liar.fence')).size).toBeLessThan(100_000);
    expect(await expectRejection('liar.fence')).toBe('"logs/zeros" does not match its declared size');
  });

  it('rejects an entry smaller than its declared size', async () => {
    harness.forge('short.fence', [{ name: 'logs/a', claimedSize: 1000 }]);
    expect(await expectRejection('short.fence')).toBe('"logs/a" does not match its declared size');
  });

  it('rejects a CRC mismatch', async () => {
    harness.forge('crc.fence', [{ name: 'logs/a', crc: 1 }]);
    expect(await expectRejection('crc.fence')).toBe('"logs/a" does not match its CRC-32 checksum');
  });

  it('rejects a SHA-256 mismatch', async () => {
    harness.forge('sha.fence', [{ name: 'logs/a', sha256: '0'.repeat(64) }]);
    expect(await expectRejection('sha.fence')).toBe('logs/a does not match its SHA-256 checksum');
  });

  it('rejects a file without a checksum and a checksum without a file', async () => {
    const manifest = { name: 'pack.json', data: Buffer.from('{}') };
    writeFileSync(
      harness.path('a.fence'),
      buildZip([manifest, { name: 'SHA256SUMS', data: Buffer.from('') }]),
    );
    expect(await expectRejection('a.fence')).toBe('pack.json has no checksum');
    const line = Buffer.from(`${'0'.repeat(64)}  pack.json\n${'0'.repeat(64)}  logs/gone\n`);
    writeFileSync(harness.path('b.fence'), buildZip([manifest, { name: 'SHA256SUMS', data: line }]));
    expect(await expectRejection('b.fence')).toBe('logs/gone has a checksum, but is missing');
  });

  it('rejects encrypted entries and unsupported compression methods', async () => {
    harness.forge('hidden.fence', [{ name: 'logs/a', local: (header) => header.writeUInt16LE(0x0801, 6) }]);
    expect(await expectRejection('hidden.fence')).toContain('mismatched local file header');
    harness.forge('locked.fence', [{ name: 'logs/a', flags: 1 }]);
    expect(await expectRejection('locked.fence')).toBe('"logs/a" is encrypted');
    harness.forge('bzip.fence', [{ name: 'logs/a', method: 12 }]);
    expect(await expectRejection('bzip.fence')).toContain('uses compression method 12');
  });

  it('rejects a ZIP file without a manifest and a file that is not a ZIP', async () => {
    writeFileSync(harness.path('other.zip'), buildZip([{ name: 'letter.txt' }]));
    expect(await expectRejection('other.zip')).toBe(
      'the ZIP file is not a log snapshot: pack.json is missing',
    );
    writeFileSync(harness.path('text'), 'hello');
    expect(await expectRejection('text')).toBe('it is not a ZIP file, or its end is missing');
    writeFileSync(harness.path('zeros'), Buffer.alloc(100_000));
    expect(await expectRejection('zeros')).toBe('it is not a ZIP file, or its end is missing');
  });

  it('rejects a newer format version', async () => {
    harness.forge('later.fence', [], { version: 2 as 1 });
    expect(await expectRejection('later.fence')).toBe(
      'its format version is 2, but this release supports only version 1',
    );
  });

  it('rejects a truncated archive', async () => {
    harness.forge('whole.fence', [{ name: 'logs/a' }]);
    const original = readFileSync(harness.path('whole.fence'));
    for (let size = 0; size < original.length; size += 13) {
      writeFileSync(harness.path('cut.fence'), original.subarray(0, size));
      expect(await expectRejection('cut.fence')).not.toBe('');
    }
  });

  it('either rejects an archive with a flipped bit or extracts the original contents', async () => {
    harness.forge('whole.fence', [{ name: 'README.md' }]);
    const original = readFileSync(harness.path('whole.fence'));
    for (let bit = 0; bit < original.length * 8; bit += 37) {
      const flipped = Buffer.from(original);
      flipped.writeUInt8(flipped.readUInt8(bit >> 3) ^ (1 << (bit & 7)), bit >> 3);
      writeFileSync(harness.path('flip.fence'), flipped);
      try {
        await harness.extract('flip.fence');
        expect(harness.readFiles('out').get('README.md')?.toString()).toBe('contents');
        harness.disk.removeDirectory(harness.path('out'));
      } catch (error) {
        expect((error as Error).name).toBe('InvalidSnapshotError');
      }
    }
  });
});
