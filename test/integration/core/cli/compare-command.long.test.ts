import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { join } from 'pathe';
import { afterAll, expect, test, vi } from 'vitest';
import { CLI_PATH, runCli } from '../../../support/system/cli.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const directory = createTestDirectory();
afterAll(() => removeRecursively(directory));
const file = join(directory, 'orders.csv');
fs.writeFileSync(file, `id,city\n${Array.from({ length: 600 }, (_, n) => `ORD-${n},서울\n`).join('')}`);
const COMMAND = ['compare', '--records', file, '--vary', 'compression.type=none,gzip'];

test('prints a JSON row for each value', async () => {
  const { status, out, err } = await runCli(
    ...COMMAND,
    '--key-field',
    'ID',
    '--set',
    'linger.ms=20000',
    '--json',
  );
  expect([status, err]).toEqual([0, '']);
  expect(JSON.parse(out)).toMatchObject({
    rows: [
      { value: 'none', records: 600, batches: 2, requests: 2, bytesOnDisk: expect.any(Number), ratio: 1 },
      { value: 'gzip', records: 600, ratio: expect.any(Number) },
    ],
    clearDifferences: expect.arrayContaining(['bytesOnDisk']),
    reading: { form: 'tableRows', keyField: 'id' },
  });
});

test('names --no-header if it took the first row for a header', async () => {
  const command = [...COMMAND.slice(0, -1), 'compression.type=none'];
  expect((await runCli(...command)).out).toContain('add --no-header');
  expect((await runCli(...command, '--header')).out).not.toContain('--no-header');
});

test('leaves no files after Ctrl+C', async (context) => {
  requireFeature(context, 'signals');
  const temporary = join(directory, 'tmp');
  fs.mkdirSync(temporary);
  const list = () => fs.readdirSync(temporary).filter((name) => name.startsWith('fencepost-'));
  const child = spawn(process.execPath, [CLI_PATH, ...COMMAND, '--rate', '100'], {
    env: { ...process.env, TMPDIR: temporary },
  });
  await vi.waitUntil(() => list().some((name) => name.startsWith('fencepost-broker')), 60_000);
  child.kill('SIGINT');
  expect(await once(child, 'close')).toEqual([130, null]);
  expect(list()).toEqual([]);
});
