import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { formatCommandLine } from '#core/host/command-line.ts';
import { sendRawRequest } from '#core/lab/runs/scenarios/raw-request.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { errorName } from '#core/protocol/errors.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import { CLI_PATH, runCli } from '../../../support/system/cli.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  listRecursively,
  removeRecursively,
} from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const FIRST_LOG = '00000000000000000000.log';
const TIMEOUT_MS = 60_000;

let directory: string;
const running: ChildProcess[] = [];
beforeEach(() => {
  directory = createTestDirectory();
});
afterEach(async () => {
  for (const child of running.splice(0)) if (child.kill('SIGKILL')) await once(child, 'exit');
  removeRecursively(directory);
});

function start(...args: readonly string[]) {
  const child = spawn(process.execPath, [CLI_PATH, 'broker', ...args]);
  running.push(child);
  const output = { out: '', err: '' };
  child.stdout.on('data', (chunk) => {
    output.out += chunk;
  });
  child.stderr.on('data', (chunk) => {
    output.err += chunk;
  });
  const exit = new Promise<number | null>((resolve) => child.once('close', (code) => resolve(code)));
  const ready = new Promise<number>((resolve, reject) => {
    child.stdout.on('data', () => {
      const port = /^ready 127\.0\.0\.1:([0-9]+)(,.+)?\n$/.exec(output.out)?.[1];
      if (port !== undefined) resolve(Number(port));
    });
    void exit.then((code) => reject(new Error(`ended with ${code}: ${output.err}`)));
  });
  ready.catch(() => undefined);
  return { child, output, exit, ready };
}

/** Starts a broker, and ends it once it is ready. */
async function startAndEnd(...args: readonly string[]): Promise<void> {
  const { child, ready, exit } = start('--port', '0', ...args);
  await ready;
  child.kill('SIGTERM');
  await exit;
}

/** Returns the error of a start that fails with status 1 and changes no file or folder. */
async function expectRejection(...args: readonly string[]): Promise<string> {
  const list = () =>
    listRecursively(directory).map((name) => {
      const { size, mtimeMs } = fs.statSync(path.join(directory, name));
      return { name, size, mtimeMs };
    });
  const before = list();
  const { ready, exit, output } = start('--port', '0', ...args);
  await expect(ready).rejects.toThrow();
  expect([await exit, list()]).toEqual([1, before]);
  return output.err;
}

describe('logs that Fencepost did not create', { timeout: TIMEOUT_MS }, () => {
  const KAFKA = fixturePath('kafka-directories/topic-settings');

  test.for([
    ['a Kafka directory', async (data: string) => copyRecursively(KAFKA, data)],
    [
      "an old release's log snapshot",
      async (data: string) => {
        await runCli('open', fixturePath('snapshots/verify-0.2.0.fence'), '--extract', `${directory}/out`);
        fs.renameSync(`${directory}/out/logs`, data);
      },
    ],
  ] as const)('%s needs --adopt at every start', async ([, create]) => {
    const data = path.join(directory, "Min's 로그");
    await create(data);
    const command = formatCommandLine(['fencepost', 'broker', '--port', '0', '--data', data, '--adopt']);
    expect(await expectRejection('--data', data)).toContain(`: ${command}\n`);
    await startAndEnd('--data', data, '--adopt');
    expect(await expectRejection('--data', data)).toContain(command);
  });

  test('are not deleted by three brokers, even with --adopt', async () => {
    const options = ['--data', directory, '--brokers', '3', '--adopt'];
    const { child, ready, output, exit } = start('--port', '0', ...options, '--control-stdin');
    await ready;
    child.stdin.write('kill 2\n');
    await expect.poll(() => output.out).toContain('ok');
    copyRecursively(`${KAFKA}/berths-0`, `${directory}/broker-2/berths-0`);
    child.stdin.write('start 2\n');
    await expect.poll(() => output.out).toMatch(/error .+ berths-0/);
    child.kill('SIGTERM');
    await exit;
    expect(await expectRejection(...options)).toMatch(/berths-0.+ only one broker/);
  });

  test("run with the commands in a log snapshot's README", async (context) => {
    requireFeature(context, 'shell');
    await runCli('export', '--data', KAFKA, '--out', `${directory}/logs.fence`);
    const cwd = `${directory}/received`;
    await runCli('open', `${directory}/logs.fence`, '--extract', cwd);
    const [commands] = /^LOGS_COPY=[^`]+/m.exec(fs.readFileSync(`${cwd}/README.md`, 'utf8')) ?? [];
    const fencepost = `fencepost() { exec ${formatCommandLine([process.execPath, CLI_PATH])} "$@"; }`;
    // Run from its sources, the command finds its loader only in the repository.
    fs.symlinkSync(path.resolve('node_modules'), `${cwd}/node_modules`);
    const shell = spawn('/bin/sh', ['-c', `${fencepost}\n${commands}`], { cwd });
    running.push(shell);
    const [first] = await Promise.race([once(shell.stdout, 'data'), once(shell, 'exit')]);
    expect(String(first)).toMatch(/^ready /);
  });
});

test('keeps the profile of a data directory', { timeout: TIMEOUT_MS }, async () => {
  await startAndEnd('--data', directory, '--profile', '2.x');
  await startAndEnd('--data', directory);
  expect(await expectRejection('--data', directory, '--profile', '4.x')).toContain('profile 2.x');
  await startAndEnd('--data', directory, '--profile', '2.x');
});

test('rejects oversized fault rules before it parses them', { timeout: TIMEOUT_MS }, async () => {
  const file = `${directory}/faults.json`;
  fs.writeFileSync(file, '['.repeat(2 ** 20 + 1));
  const { status, err } = await runCli('broker', '--data', `${directory}/data`, '--faults', file);
  expect([status, err]).toEqual([2, expect.stringContaining('larger than 1 MiB')]);
});

describe('fencepost broker', () => {
  test('advertises the address of each listener and warns about those beyond loopback', {
    timeout: TIMEOUT_MS,
  }, async () => {
    const { output, ready } = start(
      '--data',
      directory,
      '--set',
      'listeners=HOST://localhost:0,DOCKER://0.0.0.0:0',
      '--set',
      'advertised.listeners=DOCKER://localhost:0',
    );
    const port = await ready;
    const warning = /^.*listening on 0\.0\.0\.0:(\d+) with no authentication.*\n$/;
    await expect.poll(() => output.err, { timeout: TIMEOUT_MS }).toMatch(warning);
    const listBrokers = async (bootstrapPort: number) => {
      const request = {
        api: Metadata,
        version: 1,
        body: { topics: [] },
        port: bootstrapPort,
        clientId: 'test',
      };
      return (await sendRawRequest(createNodePlatform(), request)).brokers;
    };
    expect(await listBrokers(port)).toMatchObject([{ host: '127.0.0.1', port }]);
    const exposedPort = Number(warning.exec(output.err)?.[1]);
    expect(await listBrokers(exposedPort)).toMatchObject([{ host: 'localhost', port: exposedPort }]);
  });

  test('validates a transactional ID pattern with the bundled engine', { timeout: TIMEOUT_MS }, async () => {
    const port = await start('--port', '0', '--data', directory).ready;
    const listTransactions = async (transactionalIdPattern: string) => {
      const body = { stateFilters: [], producerIdFilters: [], transactionalIdPattern };
      const request = { api: ListTransactions, version: 2, body, port, clientId: 'test' };
      return errorName((await sendRawRequest(createNodePlatform(), request)).errorCode);
    };
    expect(await listTransactions('(')).toBe('INVALID_REGULAR_EXPRESSION');
    expect(await listTransactions('orders-.*')).toBe('NONE');
  });

  test.for(['SIGTERM', 'SIGINT', 'SIGHUP'] as const)(
    'prints a ready line and shuts down cleanly on %s',
    { timeout: TIMEOUT_MS },
    async (signal, context) => {
      requireFeature(context, 'signals');
      const data = path.join(directory, 'data');
      const { child, output, exit, ready } = start(
        '--port',
        '0',
        '--data',
        data,
        '--set',
        'num.partitions=2',
      );
      const port = await ready;
      expect(port).toBeGreaterThan(0);
      child.kill(signal);
      expect(await exit).toBe(0);
      expect(output).toEqual({ out: `ready 127.0.0.1:${port}\n`, err: '' });
      expect(fs.existsSync(path.join(data, '.kafka_cleanshutdown'))).toBe(true);
    },
  );

  test(
    'exits with status 1 and changes nothing for a locked directory, a used port or a non-Kafka directory',
    async (context) => {
      const data = path.join(directory, 'data');
      const first = start('--port', '0', '--data', data);
      const port = await first.ready;
      const other = path.join(directory, 'other');
      const unrelated = path.join(directory, 'papers');
      fs.mkdirSync(unrelated);
      fs.writeFileSync(path.join(unrelated, 'thesis.txt'), 'precious');
      const failed = [
        start('--port', '0', '--data', data),
        start('--port', String(port), '--data', other),
        start('--port', '0', '--data', unrelated),
      ];
      for (const { exit, output } of failed) {
        expect(await exit).toBe(1);
        expect(output.out).toBe('');
        expect(output.err).toMatch(/^broker: [^\n]+\n$/);
      }
      expect(failed[0]?.output.err).toMatch(
        /in use by process [0-9]+\. Stop that process or use another directory/,
      );
      expect(failed[1]?.output.err).toContain(`Port ${port} is already in use`);
      expect(failed[2]?.output.err).toContain('Use an empty directory');
      expect(fs.existsSync(other)).toBe(false);
      expect(fs.readdirSync(unrelated)).toEqual(['thesis.txt']);
      requireFeature(context, 'signals');
      first.child.kill('SIGTERM');
      expect(await first.exit).toBe(0);
    },
    TIMEOUT_MS,
  );

  test(
    'reports each partition that recovery truncated on stderr',
    async (context) => {
      requireFeature(context, 'signals');
      const data = path.join(directory, 'data');
      copyRecursively('test/fixtures/log-dirs/plain/data', data);
      removeRecursively(path.join(data, '.kafka_cleanshutdown'));
      const partition = fs
        .readdirSync(data)
        .find((name) => /^[a-z]+-0$/.test(name) && fs.existsSync(path.join(data, name, FIRST_LOG))) as string;
      const log = path.join(data, partition, FIRST_LOG);
      const { size } = fs.statSync(log);
      fs.appendFileSync(log, 'half a batch');
      const { child, output, exit, ready } = start('--port', '0', '--data', data, '--adopt');
      await ready;
      child.kill('SIGTERM');
      expect(await exit).toBe(0);
      expect(output.err).toMatch(
        new RegExp(
          `^broker: .*${partition} was truncated by 12 bytes: [0-9]{20}\\.log: .* at position ${size}; the log end offset is [0-9]+\\nbroker: warning: .*--set log.retention.ms.*\\nbroker: warning: topic settings are unknown for plain, .*\\n$`,
        ),
      );
      expect(fs.statSync(log).size).toBe(size);
    },
    TIMEOUT_MS,
  );

  test(
    'exits with status 2 for an invalid port, --set option or transaction version',
    async () => {
      const data = path.join(directory, 'data');
      const wrong = [
        start('--port', '70000', '--data', data),
        start('--port', '0', '--data', data, '--set', 'num.partitions'),
        start('--port', '0', '--data', data, '--set', 'num.partitions=many'),
        start('--port', '0', '--data', data, '--transaction-version', '3'),
      ];
      for (const { exit, output } of wrong) {
        expect(await exit).toBe(2);
        expect(output.err).toMatch(/^[a-z]+: [^\n]+\n$/);
      }
      expect(fs.existsSync(data)).toBe(false);
    },
    TIMEOUT_MS,
  );

  test(
    'warns about an unsupported config and listens on the specified port',
    async (context) => {
      requireFeature(context, 'signals');
      const port = await findFreePort();
      const data = path.join(directory, 'data');
      const { child, output, exit, ready } = start(
        '--port',
        String(port),
        '--data',
        data,
        '--set',
        'num.io.threads=8',
      );
      expect(await ready).toBe(port);
      child.kill('SIGTERM');
      expect(await exit).toBe(0);
      expect(output.err).toMatch(/^broker: --set num\.io\.threads has no effect[^\n]+\n$/);
    },
    TIMEOUT_MS,
  );
});

function findFreePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = net.createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as net.AddressInfo;
      server.close(() => resolve(port));
    });
  });
}
