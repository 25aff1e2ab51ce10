import { spawn } from 'node:child_process';
import fs from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { findTerminalResponse } from '../../../../electron/command-line.ts';
import { CLI_PATH, runCli } from '../../../support/system/cli.ts';
import { createTestDirectory, fixturePath, removeRecursively } from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

describe('usage errors', () => {
  it.each([
    ['an unknown verb', ['brokre'], 'brokre'],
    ['an unknown verb with --help', ['brokre', '--help'], 'brokre'],
    ['help of an unknown verb', ['help', 'brokre'], 'brokre'],
    ['an unknown verb of scenario with -h', ['scenario', 'rnu', '-h'], 'rnu'],
    ['an unknown option', ['demo', '--fast'], '--fast'],
    ['a missing option', ['broker', '--port', '0'], '--data'],
    ['a version that does not exist', ['demo', '--transaction-version', '3'], '1, 2'],
    ['an invalid port', ['lab', '--port', '99999'], 'port'],
    ['a missing argument', ['inspect'], 'path'],
    ['a setting without values', ['compare', '--records', 'a', '--vary', 'acks'], '--vary acks'],
    ['a setting without its client', ['rerun', 'a.fence', '--set', 'acks=1'], 'B:transactional.id'],
    ['an unknown scenario', ['scenario', 'run', 'no-such-scenario'], '"no-such-scenario"'],
    ['no scenario at all', ['scenario', 'run'], '--all'],
  ])('prints a one-line error and exits with status 2 for %s', async (_, args, expectedText) => {
    const { status, out, err } = await runCli(...args);
    expect(err).toContain(expectedText);
    expect(err.trimEnd().split('\n')).toHaveLength(1);
    expect(out).toBe('');
    expect(status).toBe(2);
  });
});

describe('--help', () => {
  it('lists the commands and exits with status 0', async () => {
    const { status, out } = await runCli('--help');
    expect(status).toBe(0);
    for (const command of ['broker', 'lab', 'demo', 'inspect']) expect(out).toContain(command);
    expect(out.match(/^ {2}fencepost /gm)).toHaveLength(3);
    // The desktop application has its own list of the commands, which it must not take for folders of the same name.
    for (const [command] of out.matchAll(/(?<=^ {2})(?!fencepost)\w[\w-]*/gm))
      expect(findTerminalResponse([command], undefined)?.text).toContain(`"${command}" was not run`);
  });

  it.each([
    ['scenario run', []],
    ['doctor', ['--data']],
  ])('prints the help of %s', async (command, options) => {
    const { status, out } = await runCli('help', ...command.split(' '), ...options);
    expect(status).toBe(0);
    expect(out).toContain(`Usage: fencepost ${command}`);
  });
});

describe('unwritable standard output', { timeout: 60_000 }, () => {
  const data = 'test/fixtures/log-dirs/txn-basic/data';
  const folder = createTestDirectory();
  const archive = `${folder}/full.fence`;
  afterAll(() => removeRecursively(folder));

  it.for([
    ['version', ['--version']],
    ['export', ['export', '--data', data, '--topic', 'orders', '--out', archive]],
    ['export --json', ['export', '--data', data, '--topic', 'orders', '--out', archive, '--force', '--json']],
    ['open', ['open', archive]],
    ['open --json', ['open', archive, '--json']],
    ['inspect', ['inspect', `${data}/orders-0`]],
    ['scenario list', ['scenario', 'list']],
  ] as const)('fails %s with a one-line error', async ([, args], context) => {
    requireFeature(context, 'fullDevice');
    const full = fs.openSync('/dev/full', 'w');
    const child = spawn(process.execPath, [CLI_PATH, ...args], {
      stdio: ['ignore', full, 'pipe'],
    });
    fs.closeSync(full);
    let err = '';
    child.stderr?.on('data', (chunk) => {
      err += chunk;
    });
    const status = await new Promise((resolve) => child.once('close', resolve));
    expect([status, err]).toEqual([
      1,
      'fencepost: standard output cannot be written: the disk is full; free up space or use another disk\n',
    ]);
  });
});

describe('--version', () => {
  it('prints the version from package.json', async () => {
    const { version } = JSON.parse(fs.readFileSync('package.json', 'utf8')) as { version: string };
    expect(await runCli('--version')).toEqual({ status: 0, out: `${version}\n`, err: '' });
  });
});

describe('fencepost inspect on a single file', () => {
  const partition = 'test/fixtures/log-dirs/txn-basic/data/orders-0';

  it('prints one line per entry', async () => {
    const { status, out } = await runCli('inspect', `${partition}/00000000000000000000.txnindex`);
    expect(status).toBe(0);
    expect(out.split('\n').slice(0, 2)).toEqual([
      '00000000000000000000.txnindex: txnindex',
      '  producerId: 1 firstOffset: 4 lastOffset: 6 lastStableOffset: 7',
    ]);
  });

  it('prints one JSON object with --json', async () => {
    const { out } = await runCli('inspect', `${partition}/leader-epoch-checkpoint`, '--json');
    expect(JSON.parse(out)).toEqual({
      file: 'leader-epoch-checkpoint',
      kind: 'leader-epoch-checkpoint',
      entries: [{ epoch: 0, startOffset: 0 }],
      damage: null,
    });
  });
});

describe('inspect and doctor', () => {
  it('inspect prints a summary, then user topics, and filters by topic and text', async () => {
    const data = fixturePath('kafka-directories/framed-values');
    expect((await runCli('inspect', data)).out).toMatch(/^Summary of 4 topics:\n(?:.+\n){4}\ncrossings-0/);
    const { out } = await runCli('inspect', data, '--topic', 'crossings', '--search', 'HERON', '--json');
    expect(JSON.parse(out).partitions).toMatchObject([
      { topic: 'crossings', records: [{ verdict: 'committed' }] },
    ]);
  });

  it('inspect --strict fails on corruption', async () => {
    expect(await runCli('inspect', '--strict', fixturePath('corrupt/cut-last-batch/data'))).toMatchObject({
      status: 1,
      err: '',
    });
  });

  it('doctor --error explains an error with or without a source', async () => {
    const data = fixturePath('log-dirs/txn-basic/data');
    const [narrowed, general, unknown] = await Promise.all([
      runCli('doctor', data, '--error', 'ProducerFencedException in tx-timeout'),
      runCli('doctor', '--json', '--error', '90'),
      runCli('doctor', '--error', 'NullPointerException'),
    ]);
    expect(narrowed.out).toContain('Found: Transaction timeout [timeout]');
    expect(JSON.parse(general.out).explanation).toMatchObject({
      error: 'PRODUCER_FENCED',
      causes: [{ status: 'unknown' }, { status: 'unknown' }, { status: 'unknown' }],
    });
    expect(unknown.status).toBe(2);
  });

  it('doctor --config gives no verdict for another client library', async () => {
    const { out } = await runCli(
      'doctor',
      '--json',
      '--config',
      fixturePath('client-configs/declined/python.txt'),
    );
    expect(JSON.parse(out)).toMatchObject({
      starts: null,
      idempotent: null,
      findings: expect.arrayContaining([
        expect.objectContaining({ code: 'unsupported-format' }),
        expect.objectContaining({ code: 'not-understood', line: 3 }),
        expect.objectContaining({ message: expect.stringContaining('ProducerConfig values:') }),
      ]),
    });
  });
});
