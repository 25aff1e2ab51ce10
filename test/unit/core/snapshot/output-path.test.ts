import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterAll, describe, expect, it } from 'vitest';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { assertSafeOutputPath, isWithin, type OutputKind } from '#core/snapshot/save/output-path.ts';
import { writeAtomically } from '#core/snapshot/save/write-file.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const FOLDER = createTestDirectory();
const disk = new NodeDisk();

function createFile(name: string, contents = 'something'): string {
  const path = `${FOLDER}/${name}`;
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, contents);
  return path;
}

function getRejection(path: string, kind: OutputKind): string | undefined {
  try {
    assertSafeOutputPath(disk, path, kind);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

describe('output path validation', () => {
  afterAll(() => removeRecursively(FOLDER));

  it.each([
    ['of nothing', `${FOLDER}/new.fence`, 'fence', undefined],
    ['of a pack', createFile('run.FENCE'), 'fence', undefined],
    ['of an empty file', createFile('empty.txt', ''), 'csv', undefined],
    ['of no other file', createFile('thesis.txt'), 'csv', 'only a .csv file can be overwritten'],
    ['of no file of another kind', createFile('all.json'), 'csv', 'only a .csv file can be overwritten'],
    ['of no log', createFile('copy.log'), 'log', 'log segments are never overwritten'],
    ['of no folder', FOLDER, 'fence', 'EISDIR'],
  ] as const)('allows the replacement %s', (_, path, kind, reason) => {
    if (reason === undefined) expect(getRejection(path, kind)).toBeUndefined();
    else expect(getRejection(path, kind)).toContain(reason);
  });

  it.for([
    'meta.properties',
    'replication-offset-checkpoint',
    'leader-epoch-checkpoint',
    'partition.metadata',
  ])('rejects a path in or under a directory that contains %s', (name, context) => {
    createFile(`with-${name}/${name}`);
    const folder = `${FOLDER}/with-${name}`;
    expect(getRejection(`${folder}/x.fence`, 'fence')).toBe(
      `the path is inside the Kafka log directory ${folder}`,
    );
    expect(getRejection(`${folder}/a/b/x.fence`, 'fence')).toContain(folder);
    requireFeature(context, 'symlinks');
    symlinkSync(folder, `${FOLDER}/link-${name}`);
    expect(getRejection(`${FOLDER}/link-${name}/x.fence`, 'fence')).toContain(folder);
  });

  it('rejects a path in a partition directory that contains only segments', () => {
    createFile('bare/orders-0/00000000000000000042.log');
    expect(getRejection(`${FOLDER}/bare/orders-0/x.csv`, 'csv')).toContain(`${FOLDER}/bare/orders-0`);
    expect(getRejection(`${FOLDER}/bare/x.csv`, 'csv')).toBeUndefined();
  });

  it('does not follow a symbolic link at the temporary file name', async (context) => {
    requireFeature(context, 'symlinks');
    const log = createFile('linked.log');
    symlinkSync(log, `${FOLDER}/x.fence.partial`);
    await writeAtomically(disk, `${FOLDER}/x.fence`, 'fence', async (file) =>
      file.write(0, Buffer.from('new')),
    );
    expect([readFileSync(log, 'utf8'), readFileSync(`${FOLDER}/x.fence`, 'utf8')]).toEqual([
      'something',
      'new',
    ]);
  });

  it("keeps a file that has the temporary file's name, also if the export fails", async () => {
    const other = createFile('y.fence.partial');
    const write = (action: () => Promise<void>) =>
      writeAtomically(disk, `${FOLDER}/y.fence`, 'fence', action);
    await expect(write(() => Promise.reject(new Error('failed')))).rejects.toThrow('failed');
    await write(async () => undefined);
    expect(readFileSync(other, 'utf8')).toBe('something');
    const names = disk.list(FOLDER).map(({ name }) => name);
    expect(names.filter((name) => name.startsWith('y.'))).toEqual(['y.fence', 'y.fence.partial']);
  });

  it('resolves symbolic links when checking whether a path is inside a directory', (context) => {
    requireFeature(context, 'symlinks');
    mkdirSync(`${FOLDER}/a/b`, { recursive: true });
    symlinkSync(`${FOLDER}/a`, `${FOLDER}/to-a`);
    expect(isWithin(disk, `${FOLDER}/to-a/b/not/there`, `${FOLDER}/a`)).toBe(true);
    expect(isWithin(disk, `${FOLDER}/a`, `${FOLDER}/to-a`)).toBe(true);
    expect(isWithin(disk, `${FOLDER}/ab`, `${FOLDER}/a`)).toBe(false);
  });
});
