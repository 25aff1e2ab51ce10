import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { Readable } from 'node:stream';
import { delimiter, join } from 'pathe';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import WebSocket from 'ws';
import { formatCommandLine } from '#core/host/command-line.ts';
import { getRendererDirectory } from '#core/host/entries.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
  repositoryPath,
  toNativePath,
} from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';
import { createUserEnvironment } from '../../../support/system/user-environment.ts';

const MAIN = repositoryPath('dist/cli.cjs');
const LOG_DIRECTORY = fixturePath('log-dirs/txn-basic/data');
const SIGNAL_ON_LISTEN = repositoryPath('test/support/system/signal-on-listen.cjs');
const isBuilt = existsSync(join(getRendererDirectory(), 'index.html'));

const OPENER = process.platform === 'darwin' ? 'open' : 'xdg-open';

let directory: string;
beforeEach(() => {
  directory = createTestDirectory();
});
afterEach(() => removeRecursively(directory));

interface SpawnedLab {
  readonly child: ChildProcess;
  /** Standard output up to its second line. */
  readonly lines: Promise<readonly string[]>;
  readonly ended: Promise<{ readonly status: number | null; readonly out: string; readonly err: string }>;
}

function spawnLab(...args: readonly string[]): SpawnedLab {
  return spawnNode([MAIN, 'lab', '--no-open', ...args]);
}

function spawnNode(args: readonly string[], environment: NodeJS.ProcessEnv = {}): SpawnedLab {
  const child = spawn(process.execPath, args, {
    env: { ...process.env, ...createUserEnvironment(directory), ...environment },
  });
  let out = '';
  let err = '';
  child.stderr.on('data', (chunk) => {
    err += chunk;
  });
  const lines = new Promise<readonly string[]>((resolve) => {
    child.stdout.on('data', (chunk) => {
      out += chunk;
      if (out.split('\n').length > 2) resolve(out.split('\n'));
    });
    child.once('close', () => resolve(out.split('\n')));
  });
  const ended = new Promise<{ status: number | null; out: string; err: string }>((resolve) => {
    child.once('close', (status) => resolve({ status, out, err }));
  });
  return { child, lines, ended };
}

/** Makes one lab API call over a WebSocket and returns the result. */
async function callLab(address: string, name: 'opened.list' | 'lab.describe'): Promise<unknown> {
  const { host, hash } = new URL(address);
  const socket = new WebSocket(`ws://${host}/socket?token=${encodeURIComponent(hash.slice(1))}`);
  await once(socket, 'open');
  const received = once(socket, 'message') as Promise<[Buffer]>;
  socket.send(JSON.stringify({ kind: 'call', id: 1, name, input: null }));
  const [response] = await received;
  socket.close();
  return (JSON.parse(response.toString()) as { readonly value: unknown }).value;
}

/** Returns the paths that the lab at this URL has opened. */
async function listOpenedPaths(address: string): Promise<readonly string[]> {
  const { value } = (await callLab(address, 'opened.list')) as {
    readonly value: readonly { readonly path: string }[];
  };
  return value.map(({ path }) => path);
}

describe('fencepost lab', () => {
  beforeEach((context) => context.skip(!isBuilt, 'needs a build: run npm run build'));

  it('uses the per-user data folder, and warns that a second lab is temporary', async () => {
    const first = spawnLab('--port', '0');
    expect((await first.lines)[1]).toContain(`data ${toNativePath(directory)}`);
    const second = spawnLab('--port', '0');
    expect((await second.lines)[0]).toMatch(/^open /);
    for (const { child } of [first, second]) child.kill();
    expect((await first.ended).err).toBe('');
    expect((await second.ended).err).toMatch(/^lab: this lab is temporary .+ is in use .+ --data DIR\.\n$/);
  });

  it('warns in the terminal and the window if port 9092 is taken', async () => {
    const server = createServer().listen(9092, '127.0.0.1');
    // Another program may have the port already.
    await once(server, 'listening').catch(() => undefined);
    const { child, lines, ended } = spawnLab('--data', directory);
    const [first = ''] = await lines.finally(() => server.close());
    const view = await callLab(first.slice('open '.length), 'lab.describe').finally(() => child.kill());
    expect(view).toMatchObject({ portFallback: { params: { port: '9092' } } });
    expect((await ended).err).toMatch(/^lab: warning: Port 9092 .+ bootstrap\.servers=127\.0\.0\.1:\d+\n$/);
  });

  it('emulates an older release in a data folder of its own', async () => {
    const { child, lines, ended } = spawnLab('--port', '0', '--profile', '2.x');
    const [first = '', second] = await lines;
    const view = await callLab(first.slice('open '.length), 'lab.describe').finally(() => child.kill());
    await ended;
    expect(view).toMatchObject({ profile: '2.x', transactionVersion: 0 });
    expect(second).toMatch(/data-kafka-2\.x$/);
  });

  it('prints its URL on a separate line and shuts down cleanly on repeated signals', async (context) => {
    requireFeature(context, 'signals');
    const { child, lines, ended } = spawnLab('--port', '0', '--data', directory);
    const [first, second] = await lines;
    expect(first).toMatch(/^open http:\/\/127\.0\.0\.1:\d+\/#[\w-]{32}$/);
    expect(second).toMatch(/^broker 127\.0\.0\.1:\d+, data /);
    const page = await fetch(first?.slice('open '.length) ?? '');
    expect(page.status).toBe(200);
    child.kill('SIGINT');
    child.kill('SIGTERM');
    child.kill('SIGINT');
    expect(await ended).toMatchObject({ status: 0, err: '' });
    expect(readdirSync(directory)).toContain('.kafka_cleanshutdown');
  });

  it('shuts down cleanly on a signal during start-up', async (context) => {
    requireFeature(context, 'signals');
    const data = join(directory, 'data');
    const { ended } = spawnNode([
      '-r',
      SIGNAL_ON_LISTEN,
      MAIN,
      'lab',
      '--no-open',
      '--port',
      '0',
      '--data',
      data,
    ]);
    expect(await ended).toMatchObject({ status: 0, err: '' });
    expect(readdirSync(data)).toContain('.kafka_cleanshutdown');
  });

  it('starts the browser with a URL that has no token and works once', async (context) => {
    requireFeature(context, 'shell');
    const argumentFile = join(directory, 'argument');
    const script = `#!/bin/sh\nprintf %s "$*" > '${argumentFile}'\n`;
    writeFileSync(join(directory, OPENER), script, { mode: 0o755 });
    const { child, lines, ended } = spawnNode([MAIN, 'lab', '--port', '0'], {
      PATH: `${directory}${delimiter}${process.env['PATH']}`,
    });
    const { hash } = new URL((await lines)[0]?.slice('open '.length) ?? '');
    const url = await vi.waitUntil(
      () => existsSync(argumentFile) && readFileSync(argumentFile, 'utf8'),
      30_000,
    );
    const follow = async (address: string) =>
      (await fetch(address, { redirect: 'manual' })).headers.get('location');
    const locations = [await follow(`${url}x`), await follow(url), await follow(url)];
    child.kill();
    await ended;
    expect(url).not.toContain(hash.slice(1));
    expect(locations).toEqual(['/', `/${hash}`, '/']);
  });

  it.for([
    ['is missing', null, `spawn ${OPENER} ENOENT`],
    ['fails', '#!/bin/sh\nexit 3\n', `${OPENER} exited with status 3`],
  ] as const)('warns if the program that opens a browser %s', async ([, script, reason], context) => {
    requireFeature(context, 'shell');
    if (script !== null) writeFileSync(join(directory, OPENER), script, { mode: 0o755 });
    const { child, ended } = spawnNode([MAIN, 'lab', '--port', '0'], { PATH: directory });
    await once(child.stderr as Readable, 'data');
    child.kill();
    expect(await ended).toMatchObject({
      status: 0,
      err: expect.stringContaining(`no browser was opened (${reason})`),
    });
  });

  it('reports which process uses its port and does not create the data directory', async () => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as { readonly port: number };
    const ownerPattern =
      process.platform === 'linux'
        ? new RegExp(`by .+ \\(OS process ${process.pid}\\)`)
        : /use another port/i;
    for (const option of ['--port', '--ui-port']) {
      const data = join(directory, option);
      const args = option === '--port' ? ['--data', data] : ['--port', '0'];
      const { status, out, err } = await spawnLab(option, String(port), ...args).ended;
      expect(err).toMatch(new RegExp(`^lab: Port ${port} is already in use.+\\n$`));
      expect(err).toMatch(ownerPattern);
      expect([status, out, existsSync(data)]).toEqual([1, '', false]);
    }
    await new Promise((resolve) => server.close(resolve));
  });

  it('opens a path argument, and exits with an error if the path does not exist', async (context) => {
    requireFeature(context, 'signals');
    const { child, lines, ended } = spawnLab('--port', '0', '--data', join(directory, 'data'), LOG_DIRECTORY);
    const [first = ''] = await lines;
    const address = first.slice('open '.length);
    expect(await listOpenedPaths(address)).toEqual([LOG_DIRECTORY]);
    expect(await callLab(address, 'lab.describe')).toMatchObject({ launchSourceId: 'o1' });
    child.kill('SIGTERM');
    expect(await ended).toMatchObject({ status: 0, err: '' });

    const data = ['--data', join(directory, 'data')];
    const missing = await spawnLab('--port', '0', ...data, join(directory, 'nothing')).ended;
    expect(missing.err).toMatch(/^lab: .+nothing.+\n$/);
    expect([missing.status, missing.out]).toEqual([1, '']);
    expect(readdirSync(join(directory, 'data'))).toContain('.kafka_cleanshutdown');
  });

  it('does not touch a directory that is not a log directory', async () => {
    writeFileSync(join(directory, 'letter.txt'), 'dear all');
    mkdirSync(join(directory, 'photos'));
    const { status, err } = await spawnLab('--port', '0', '--data', directory).ended;
    expect(err).toMatch(/^lab: .+ Use an empty directory\.\n$/);
    expect(status).toBe(1);
    expect(readdirSync(directory).sort()).toEqual(['letter.txt', 'photos']);
  });

  it('rejects a Kafka directory and prints the command that opens it read-only', async () => {
    copyRecursively(LOG_DIRECTORY, directory);
    const { status, err } = await spawnLab('--port', '0', '--data', directory).ended;
    expect(err).toMatch(/^lab: .+ did not create.+ Nothing was changed.+ run: fencepost lab .+\n$/);
    expect(err).toContain(formatCommandLine(['fencepost', 'lab', toNativePath(directory)]));
    expect(status).toBe(1);
    expect(readdirSync(directory)).toEqual(readdirSync(LOG_DIRECTORY));
  });

  it('does not touch a directory that another lab uses', async (context) => {
    requireFeature(context, 'signals');
    const first = spawnLab('--port', '0', '--data', directory);
    await first.lines;
    const { status, err } = await spawnLab('--port', '0', '--data', directory).ended;
    expect(err).toMatch(/^lab: .+ Stop that process or use another directory\.\n$/);
    expect(status).toBe(1);
    first.child.kill('SIGTERM');
    expect(await first.ended).toMatchObject({ status: 0 });
  });
});
