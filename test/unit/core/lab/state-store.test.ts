import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { StateStore } from '#core/lab/state-store.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { FailingDisk } from '../../../support/fakes/failing-disk.ts';

describe('StateStore', () => {
  let directory: string;
  const open = () => new StateStore(new NodeDisk(), directory);
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'fencepost-test-'));
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  it('keeps every key across a restart', () => {
    open().write('count', 1);
    open().write('names', ['주문']);
    expect(open().read('count', v.number())).toBe(1);
    expect(open().read('names', v.array(v.string()))).toEqual(['주문']);
  });

  it('returns undefined for a missing key or a value of another shape', () => {
    open().write('count', 'one');
    expect(open().read('count', v.number())).toBeUndefined();
    expect(open().read('other', v.number())).toBeUndefined();
  });

  it.each(['', '{"count":', 'null', '7'])('treats the corrupt file %j as empty', (contents) => {
    writeFileSync(join(directory, 'fencepost-lab.json'), contents);
    expect(open().read('count', v.number())).toBeUndefined();
    open().write('count', 2);
    expect(open().read('count', v.number())).toBe(2);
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
