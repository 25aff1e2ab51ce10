import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { sendRawRequest } from '#core/lab/runs/scenarios/raw-request.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { removeRecursively } from '#core/platform/node/remove.ts';
import { errorName } from '#core/protocol/errors.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import { CLI_ARGS } from '../../../support/system/cli.ts';
import { copyRecursively, createTestDirectory } from '../../../support/system/files.ts';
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
  const child = spawn(process.execPath, [...CLI_ARGS, 'broker', ...args]);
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
      const port = /^ready 127\.0\.0\.1:([0-9]+)\n$/.exec(output.out)?.[1];
      if (port !== undefined) resolve(Number(port));
    });
    void exit.then((code) => reject(new Error(`ended with ${code}: ${output.err}`)));
  });
  ready.catch(() => undefined);
  return { child, output, exit, ready };
}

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
      const { child, output, exit, ready } = start('--port', '0', '--data', data);
      await ready;
      child.kill('SIGTERM');
      expect(await exit).toBe(0);
      expect(output.err).toMatch(
        new RegExp(
          `^broker: notice: .+ did not create, and this broker writes to it.*\\nbroker: .*${partition} was truncated by 12 bytes: [0-9]{20}\\.log: .* at position ${size}; the log end offset is [0-9]+\\nbroker: warning: .*--set log.retention.ms.*\\nbroker: warning: topic settings are unknown for plain, .*\\n$`,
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
