import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'pathe';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { createTestDirectory, listRecursively, removeRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const disk = new NodeDisk();
let directory: string;

beforeEach(() => {
  directory = createTestDirectory();
});
afterEach(() => {
  removeRecursively(directory);
});

describe('an open file', () => {
  it('keeps its contents when opened for writing again', async () => {
    const path = join(directory, 'a.log');
    const first = disk.open(path, 'write');
    first.write(0, Buffer.from('hello'));
    await first.sync();
    first.close();

    const second = disk.open(path, 'write');
    second.write(5, Buffer.from(' world'));
    expect(second.size()).toBe(11);
    const target = Buffer.alloc(20, 0x2e);
    expect(second.read(6, target, 2, 18)).toBe(5);
    expect(target.toString()).toBe('..world.............');
    second.truncate(5);
    expect(second.size()).toBe(5);
    second.close();
    expect(readFileSync(path, 'utf8')).toBe('hello');
  });

  it('must exist to be read', () => {
    expect(() => disk.open(join(directory, 'absent'), 'read')).toThrow(
      expect.objectContaining({ code: 'ENOENT' }),
    );
  });

  it('can be closed twice and during a sync', async () => {
    const file = disk.open(join(directory, 'a'), 'write');
    file.write(0, Buffer.from('x'));
    const synced = file.sync();
    file.close();
    file.close();
    await expect(synced).resolves.toBeUndefined();
  });
});

describe('file system operations', () => {
  it('replaces a file and leaves no temporary file', () => {
    const path = join(directory, 'meta.properties');
    disk.replace(path, 'version=0\n');
    disk.replace(path, Buffer.from('version=1\n'));
    expect(disk.readFile(path).toString()).toBe('version=1\n');
    expect(readdirSync(directory)).toEqual(['meta.properties']);
  });

  it('lists entries by name and distinguishes directories from files', () => {
    disk.makeDirectory(join(directory, 'orders-0', 'deep'));
    writeFileSync(join(directory, 'b'), '1234');
    expect(disk.list(directory)).toEqual([
      { name: 'b', isDirectory: false, isFile: true },
      { name: 'orders-0', isDirectory: true, isFile: false },
    ]);
    expect(disk.stat(join(directory, 'b'))).toMatchObject({ size: 4, isDirectory: false });
    expect(disk.stat(join(directory, 'c'))).toBeUndefined();
  });

  it('removes files and directories with non-ASCII names', () => {
    disk.makeDirectory(join(directory, '자료', '주문-0'));
    for (const name of ['메모', '자료/주문-0/로그'])
      writeFileSync(join(directory, name), '', { mode: 0o444 });
    disk.remove(join(directory, '메모'));
    disk.removeDirectory(join(directory, '자료'));
    expect(readdirSync(directory)).toEqual([]);
  });

  it('does not follow links when it removes a directory', (context) => {
    requireFeature(context, 'symlinks');
    for (const name of ['kept/orders-0', 'removed']) disk.makeDirectory(join(directory, name));
    symlinkSync(join(directory, 'kept'), join(directory, 'removed', 'link'));
    disk.removeDirectory(join(directory, 'removed'));
    expect(listRecursively(directory)).toEqual(['kept', join('kept', 'orders-0')]);
  });

  it('ignores removal of a missing path', () => {
    disk.remove(join(directory, 'absent'));
    disk.removeDirectory(join(directory, 'absent'));
    expect(disk.exists(join(directory, 'absent'))).toBe(false);
  });
});

describe('the directory lock', () => {
  it('is exclusive across equivalent paths until released', () => {
    const lock = disk.lock(join(directory, '.lock'));
    expect(() => disk.lock(join(directory, '.', '.lock'))).toThrow(
      expect.objectContaining({ code: 'ELOCKED', holder: process.pid }),
    );
    expect(() => disk.lock(`${directory}/../${basename(directory)}/.lock`)).toThrow(
      expect.objectContaining({ code: 'ELOCKED' }),
    );
    lock.release();
    lock.release();
    disk.lock(join(directory, '.lock')).release();
    expect(readdirSync(directory)).toEqual([]);
  });

  it("takes over Kafka's empty lock file", () => {
    writeFileSync(join(directory, '.lock'), '');
    disk.lock(join(directory, '.lock')).release();
  });
});
