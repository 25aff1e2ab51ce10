import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import * as v from 'valibot';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { NewerRevisionError } from '#core/base/stored-format.ts';
import { clearProgress, readProgress } from '#core/lab/runs/lessons/course-progress.ts';
import { rejectUnreadableState, StateStore } from '#core/lab/storage/state-store.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { FailingDisk } from '../../../../support/fakes/failing-disk.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

describe('StateStore', () => {
  let directory: string;
  const open = () => new StateStore(new NodeDisk(), directory);
  const getPath = () => join(directory, 'fencepost-lab.json');
  const readBackup = ({ corruption }: StateStore) => readFileSync(corruption?.backup ?? '', 'utf8');
  beforeEach(() => {
    directory = createTestDirectory();
  });
  afterEach(() => removeRecursively(directory));

  it('keeps every key across a restart', () => {
    open().write('count', 1);
    open().write('names', ['주문']);
    expect(open().read('count', v.number())).toBe(1);
    expect(open().read('names', v.array(v.string()))).toEqual(['주문']);
  });

  it.each(['utf8', 'utf16le'] as const)('reads a file that Notepad saved as %s with a BOM', (encoding) => {
    open().write('name', '주문');
    writeFileSync(getPath(), `\ufeff${readFileSync(getPath(), 'utf8').replaceAll('\n', '\r\n')}`, encoding);
    open().write('count', 1);
    expect(open().read('name', v.string())).toBe('주문');
  });

  it('lets no lab start with a file that was saved as CP949, but does with a damaged one', () => {
    const saved = Buffer.from('{"name":"\xc1\xd6\xb9\xae"}', 'latin1');
    const check = (contents: Buffer) => () => {
      writeFileSync(getPath(), contents);
      rejectUnreadableState(new NodeDisk(), directory);
    };
    expect(check(saved)).toThrow('ENOTUTF8');
    expect(readFileSync(getPath())).toEqual(saved);
    for (const damaged of [saved.subarray(0, 10), Buffer.alloc(8)]) expect(check(damaged)).not.toThrow();
  });

  it('converts completed scenarios to finished lessons, until the progress is deleted', () => {
    const outcomes = {
      'at-least-once 4.x 2': [{ ok: true }],
      'linger 4.x 2': [{ ok: false }],
      'slow-broker 4.x 2': [{ ok: true }],
    };
    writeFileSync(getPath(), JSON.stringify({ 'scenarios.progress': outcomes }));
    open().write('count', 1);
    expect(readProgress(open())).toEqual({ duplicates: { isFinished: true } });
    clearProgress(open());
    expect(readProgress(open())).toEqual({});
  });

  it('neither reads nor replaces a file of a newer revision', () => {
    const contents = '{"revision":1000,"count":1,"names":7}';
    writeFileSync(getPath(), contents);
    const store = open();
    expect([store.read('count', v.number()), store.read('names', v.string())]).toEqual([
      undefined,
      undefined,
    ]);
    store.tryWrite('count', 2);
    expect(() => store.write('other', 2)).toThrow(NewerRevisionError);
    expect([store.corruption, readFileSync(getPath(), 'utf8')]).toEqual([null, contents]);
  });

  it('treats a missing file, a missing key and null as absent, not as corrupt', () => {
    const store = open();
    store.write('cleared', null);
    expect([store.read('cleared', v.number()), store.read('other', v.number())]).toEqual([
      undefined,
      undefined,
    ]);
    expect(store.corruption).toBeNull();
  });

  it.each(['', '{"count":', 'null', '7', '[1]', '\0\0', '{"revision":"2","count":1}'])(
    'keeps the corrupt file %j aside and starts empty',
    (contents) => {
      writeFileSync(getPath(), contents);
      const store = open();
      expect(store.read('count', v.number())).toBeUndefined();
      store.write('count', 2);
      expect(readBackup(store)).toBe(contents);
      expect(open().read('count', v.number())).toBe(2);
      expect(open().corruption).toBeNull();
    },
  );

  it('discards only the values of another shape and keeps the whole original', () => {
    const contents = '\uFEFF{"a":"one","b":[],"c":3}';
    writeFileSync(getPath(), contents);
    const readAll = (store: StateStore) => ['a', 'b', 'c'].map((key) => store.read(key, v.number()));
    const first = open();
    expect(readAll(first)).toEqual([undefined, undefined, 3]);
    const second = open();
    expect(readAll(second)).toEqual([undefined, undefined, 3]);
    expect(readBackup(first)).toBe(contents);
    expect(second.corruption).toBeNull();
  });

  it('never overwrites an earlier backup', () => {
    const stores = ['first', 'second'].map((contents) => {
      writeFileSync(getPath(), contents);
      return open();
    });
    expect(stores.map(readBackup)).toEqual(['first', 'second']);
  });

  it('does not overwrite an unreadable file until it has been moved aside', () => {
    writeFileSync(getPath(), '{"count":1}');
    const disk = new FailingDisk(new NodeDisk());
    disk.fails = (operation) => (operation === 'replace' ? undefined : 'EACCES');
    const store = new StateStore(disk, directory);
    expect(store.corruption?.backup).toBeNull();
    expect(() => store.write('count', 2)).toThrow('EACCES');
    disk.fails = () => undefined;
    store.write('count', 2);
    expect(readBackup(store)).toBe('{"count":1}');
  });

  it.each(['EMFILE', 'EIO', 'EBUSY'])('leaves the file in place after %s and loads it later', (code) => {
    writeFileSync(getPath(), '{"count":1}');
    const disk = new FailingDisk(new NodeDisk());
    disk.fails = (operation) => (operation === 'read' ? code : undefined);
    const store = new StateStore(disk, directory);
    expect(store.read('count', v.number())).toBeUndefined();
    expect(() => store.write('other', 2)).toThrow(code);
    disk.fails = () => undefined;
    store.write('other', 2);
    // The caller has not seen the stored value yet.
    expect(() => store.write('count', 0)).toThrow(code);
    expect(store.read('count', v.number())).toBe(1);
    store.write('count', 2);
    expect(store.corruption).toBeNull();
  });

  it('keeps the previous value when the write fails', () => {
    const disk = new FailingDisk(new NodeDisk());
    const store = new StateStore(disk, directory);
    store.write('count', 1);
    disk.fails = () => 'ENOSPC';
    expect(() => store.write('count', 2)).toThrow('ENOSPC');
    expect(store.read('count', v.number())).toBe(1);
  });
});
