import { spawn } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'pathe';
import { afterAll, describe, expect, it } from 'vitest';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { CLI_PATH } from '../../../support/system/cli.ts';
import { copyRecursively, createTestDirectory, removeRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const data = 'test/fixtures/log-dirs/txn-basic/data';

function fencepost(
  ...args: readonly string[]
): Promise<{ readonly status: number | null; readonly out: string; readonly err: string }> {
  const child = spawn(process.execPath, [CLI_PATH, ...args]);
  let out = '';
  let err = '';
  child.stdout.on('data', (chunk) => {
    out += chunk;
  });
  child.stderr.on('data', (chunk) => {
    err += chunk;
  });
  return new Promise((resolve) => child.once('close', (status) => resolve({ status, out, err })));
}

describe('fencepost export and open', { timeout: 60_000 }, () => {
  const folder = createTestDirectory();
  const archive = join(folder, 'orders.fence');

  afterAll(() => removeRecursively(folder));

  it('exports a log directory and reports the contents of the snapshot', async () => {
    const written = await fencepost(
      'export',
      '--data',
      data,
      '--out',
      archive,
      '--topic',
      'orders',
      '--json',
    );
    expect([written.status, written.err]).toEqual([0, '']);
    expect(JSON.parse(written.out)).toMatchObject({ file: archive, point: 'closed' });
    const opened = await fencepost('open', archive, '--json');
    expect([opened.status, opened.err]).toEqual([0, '']);
    const { partitions, timeline, frames, scenario } = JSON.parse(opened.out);
    const [orders] = partitions.filter(
      (entry: { topic: string; partition: number }) => entry.topic === 'orders',
    );
    expect(orders).toMatchObject({ logEndOffset: 24, verdicts: { aborted: 7, committed: 7, plain: 2 } });
    expect(partitions.some((entry: { topic: string }) => entry.topic === 'out')).toBe(false);
    expect([timeline.events, frames.count, scenario]).toEqual([0, 0, null]);
    const text = await fencepost('open', archive);
    expect(text.out).toContain('orders-0: log start 0, LSO 24, LEO 24; aborted 7, committed 7');
  });

  it('never replaces its source, even with --force', async () => {
    const segment = join(folder, '00000000000000000000.log');
    const out = join(folder, 'linked.csv');
    copyFileSync(join(data, 'orders-0', '00000000000000000000.log'), segment);
    linkSync(segment, out);
    const args = ['--format', 'csv', '--partition', 'orders-0', '--force'];
    expect(await fencepost('export', segment, '--out', out, ...args)).toMatchObject({
      status: 1,
      err: expect.stringContaining(`it would replace ${segment}`),
    });
  });

  it('replaces an existing file only with --force', async () => {
    const out = join(folder, 'existing.fence');
    writeFileSync(out, 'earlier');
    expect(await fencepost('export', data, '--out', out)).toMatchObject({
      status: 1,
      err: expect.stringContaining('--force'),
    });
    expect(readFileSync(out, 'utf8')).toBe('earlier');
    expect((await fencepost('export', data, '--out', out, '--force')).out).toContain('checksums match\n');
  });

  it('reports corrupt source logs in the first line, and why a CSV export stopped', async () => {
    const corrupt = join(folder, 'corrupt');
    copyRecursively(data, corrupt);
    const segment = join(corrupt, 'orders-0/00000000000000000000.log');
    writeFileSync(segment, readFileSync(segment).fill(0, 17, 21));
    expect((await fencepost('export', corrupt, '--out', `${corrupt}.fence`)).out).toMatch(
      /^.*source logs have problems/,
    );
    const args = ['--data', corrupt, '--partition', 'orders-0', '--format', 'csv', '--json'];
    const { out } = await fencepost('export', ...args, '--out', `${corrupt}.csv`);
    expect(JSON.parse(out).damage).toContain('byte 0: checksum mismatch');
  });

  it('suggests the right command for a path and shows examples in the help', async () => {
    expect((await fencepost('inspect', archive)).out).toMatch(/^Summary of .*log start/s);
    expect((await fencepost('open', data)).err).toContain(`fencepost inspect ${data}`);
    expect((await fencepost('export', '--help')).out).toContain('Examples:\n  fencepost export');
  });

  it('extracts into a new directory but rejects an existing one', async () => {
    const kept = join(folder, 'kept');
    const opened = await fencepost('open', archive, '--extract', kept);
    expect(opened).toMatchObject({ status: 0, out: expect.stringContaining(`\nextracted to ${kept}\n`) });
    expect(readdirSync(kept).sort()).toEqual(['README.md', 'SHA256SUMS', 'logs', 'pack.json']);
    const again = await fencepost('open', archive, '--extract', kept);
    expect(again).toMatchObject({ status: 1, out: '', err: `open: ${kept} exists; choose a new folder\n` });
  });

  it('exports a partition as CSV and a segment as a .log file', async () => {
    const csv = join(folder, 'orders-0.csv');
    const args = ['--data', data, '--partition', 'orders-0'];
    expect((await fencepost('export', ...args, '--format', 'csv', '--out', csv)).status).toBe(0);
    expect(readFileSync(csv, 'utf8').trimEnd().split('\r\n')).toHaveLength(25);
    const log = join(folder, 'segment.log');
    expect((await fencepost('export', ...args, '--segment', '0', '--out', log)).status).toBe(0);
    expect(readFileSync(log)).toEqual(readFileSync(`${data}/orders-0/00000000000000000000.log`));
  });

  it('filters by --from and --to, and rejects an unavailable --part', async () => {
    const records = JSON.parse(readFileSync('test/fixtures/log-dirs/txn-basic/verdicts.json', 'utf8')) as {
      readonly partitions: readonly {
        readonly topic: string;
        readonly partition: number;
        readonly records: readonly { readonly timestamp: number }[];
      }[];
    };
    const times = (topic: string): readonly number[] =>
      records.partitions
        .filter((entry) => entry.topic === topic)
        .flatMap((entry) => entry.records.map(({ timestamp }) => timestamp));
    const last = Math.max(...times('orders'));
    const args = ['--data', data, '--json', '--force'];
    const out = join(folder, 'times.fence');
    const none = await fencepost('export', ...args, '--out', out, '--from', String(last + 86_400_000));
    const parseTopics = (text: string): readonly string[] => [
      ...new Set(
        (JSON.parse(text).partitions as { topic: string; isInternal: boolean }[])
          .filter(({ isInternal }) => !isInternal)
          .map(({ topic }) => topic),
      ),
    ];
    expect(parseTopics(none.out)).toEqual([]);
    for (const time of ['2026-02-30T00:00:00Z', 'Feb 30 2026'])
      expect(JSON.stringify(await fencepost('export', ...args, '--out', out, '--to', time))).toContain(
        'Expected a valid time',
      );
    const to = new Date(last).toISOString();
    const all = await fencepost('export', ...args, '--out', out, '--to', to, '--part', 'logs');
    expect(parseTopics(all.out)).toContain('orders');
    const csv = join(folder, 'times.csv');
    const part = ['--data', data, '--partition', 'orders-0', '--format', 'csv', '--out', csv];
    const partitionRecords =
      records.partitions.find((entry) => entry.topic === 'orders' && entry.partition === 0)?.records ?? [];
    const [from = 0, until = 0] = [partitionRecords[3]?.timestamp, partitionRecords[9]?.timestamp];
    await fencepost('export', ...part, '--from', String(from), '--to', String(until));
    expect(readFileSync(csv, 'utf8').trimEnd().split('\r\n')).toHaveLength(
      1 + partitionRecords.filter(({ timestamp }) => timestamp >= from && timestamp <= until).length,
    );
    const frames = await fencepost('export', ...args, '--out', out, '--part', 'frames');
    expect(frames).toMatchObject({
      status: 2,
      err: 'export: --part frames: only the logs part can be exported from a directory\n',
    });
    expect((await fencepost('export', ...args, '--out', out, '--part', 'nonsense')).status).toBe(2);
    expect((await fencepost('export', ...args, '--out', out, '--from', 'yesterday')).status).toBe(2);
  });

  it('reports errors in one line and leaves no output file', async () => {
    const text = join(folder, 'text.fence');
    writeFileSync(text, 'this is not a pack, and more than a few bytes long');
    expect(await fencepost('open', text)).toEqual({
      status: 1,
      out: '',
      err: `open: ${text} cannot be opened: it is not a ZIP file, or its end is missing\n`,
    });
    const out = join(folder, 'never.fence');
    const unknown = await fencepost('export', '--data', data, '--out', out, '--topic', 'nowhere');
    expect(unknown).toMatchObject({
      status: 1,
      err: `export: ${out} was not written: there is no topic nowhere\n`,
    });
    const wrong = await fencepost('export', '--data', data, '--out', out, '--format', 'csv');
    expect(wrong.status).toBe(2);
    expect(existsSync(out)).toBe(false);
  });

  it('rejects an output path inside the source directory, including through symbolic links (INV-16)', async (context) => {
    requireFeature(context, 'symlinks');
    const copy = join(folder, 'own');
    copyRecursively(data, copy);
    const elsewhere = join(folder, 'elsewhere');
    copyRecursively(`${data}/orders-0`, elsewhere);
    for (const name of ['leader-epoch-checkpoint', 'partition.metadata'])
      removeRecursively(join(elsewhere, name));
    removeRecursively(join(copy, 'orders-0'));
    symlinkSync(elsewhere, join(copy, 'orders-0'));
    const link = join(folder, 'link');
    symlinkSync(copy, link);
    const log = '00000000000000000000.log';
    const before = readFileSync(join(elsewhere, log));
    for (const out of [
      join(copy, 'orders-0', log),
      `${folder}/live/../own/new.fence`,
      join(link, 'new.fence'),
      join(elsewhere, 'new.fence'),
    ]) {
      expect(await fencepost('export', '--data', copy, '--out', out)).toEqual({
        status: 1,
        out: '',
        err: `export: ${out} was not written: it is inside --data ${copy}, which must not be modified; choose another --out\n`,
      });
    }
    expect(readFileSync(join(elsewhere, log))).toEqual(before);
    expect(readdirSync(copy)).not.toContain('new.fence');
  });

  it('never overwrites an unrelated file or writes into a Kafka log directory', async () => {
    const args = ['--data', data, '--partition', 'orders-0'];
    const thesis = join(folder, 'thesis.txt');
    writeFileSync(thesis, 'years of work');
    const taken = await fencepost('export', ...args, '--format', 'csv', '--out', thesis);
    expect(taken.err).toBe(
      `export: ${thesis} was not written: the file already exists, and only a .csv file can be overwritten; choose another --out\n`,
    );
    const other = join(folder, 'other', 'orders-0');
    mkdirSync(other, { recursive: true });
    const log = join(other, '00000000000000000000.log');
    copyRecursively(`${data}/orders-0/00000000000000000000.log`, log);
    const saved = await fencepost('export', ...args, '--segment', '0', '--out', log);
    expect([saved.status, saved.err]).toEqual([
      1,
      `export: ${log} was not written: the path is inside the Kafka log directory ${other}; choose another --out\n`,
    ]);
    expect(readdirSync(other)).toEqual(['00000000000000000000.log']);
    const kept = await fencepost('open', archive, '--extract', join(other, 'deep', 'kept'));
    expect([kept.status, kept.err]).toEqual([
      1,
      `open: ${join(other, 'deep', 'kept')} was not created: the path is inside the Kafka log directory ${other}; choose another --extract\n`,
    ]);
    const insideArchive = await fencepost('open', archive, '--extract', join(archive, 'kept'));
    expect(insideArchive.err).toBe(
      `open: ${join(archive, 'kept')} was not created: it is the log snapshot itself; choose another --extract\n`,
    );
    const runs = await fencepost('scenario', 'run', '--all', '--snapshots', join(other, 'runs'));
    expect([runs.status, runs.err]).toEqual([
      1,
      `scenario run: --snapshots ${join(other, 'runs')}: the path is inside the Kafka log directory ${other}; choose another folder\n`,
    ]);
    expect(readdirSync(other)).toEqual(['00000000000000000000.log']);
    expect(readFileSync(thesis, 'utf8')).toBe('years of work');
  });

  it('rejects a directory that another process has locked', async () => {
    const copy = join(folder, 'live');
    copyRecursively(data, copy);
    const lock = new NodeDisk().lock(`${copy}/.lock`);
    const out = join(folder, 'live.fence');
    const result = await fencepost('export', '--data', copy, '--out', out);
    lock.release();
    expect(result.status).toBe(1);
    expect(result.err).toContain(`is in use by process ${process.pid}`);
  });
});
