import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { NodeNetwork } from '#core/platform/node/node-network.ts';
import { isProcessAlive } from '#core/platform/node/process-info.ts';
import { CLI_PATH, runCli } from '../../../support/system/cli.ts';
import { requireFeature } from '../../../support/system/system-features.ts';
import { findConsumer } from '../../../support/verify/applications.ts';
import { createDirectory, runSearch } from '../../../support/verify/run-search.ts';
import { toFault } from '../../../support/verify/workload.ts';

const VERIFY = ['verify', '--input', 'orders', '--output', 'invoices', '--json', '--jobs', '1'];

test('tells the story of a duplicated record', async (context) => {
  const { violations, outDirectory } = await runSearch(
    context,
    await findConsumer(context, 'KafkaJS', 'at-least-once'),
    { replay: [toFault('kill before OffsetCommit')] },
  );
  expect(violations[0]?.story.map(({ text }) => text.text)).toEqual(
    expect.arrayContaining([
      'instance-1 writes output to invoices-0, offset 1.',
      'instance-1 is killed.',
      'instance-2 fetches rec002x from orders-0, offset 1.',
      'instance-2 writes output to invoices-0, offset 2.',
    ]),
  );
  expect(violations[0]?.applicationOutput).toContainEqual({ instance: 2, text: 'processing rec002x' });
  expect(fs.readFileSync(`${outDirectory}/report.html`, 'utf8')).toMatch(
    /instance-2: processing rec002x.+instance-1 is killed/s,
  );
});

test('rejects an unknown command, and keeps the earlier results', async (context) => {
  const out = createDirectory(context);
  for (const name of ['failure-1.fence', 'report.html']) fs.writeFileSync(`${out}/${name}`, '');
  const result = await runCli(...VERIFY, '--out', out, '--', 'no-such-program');
  expect(fs.readdirSync(out)).toHaveLength(2);
  expect(result).toMatchObject({
    status: 2,
    err: expect.stringContaining('"no-such-program" was not found'),
  });
});

test('names a command that contains an unexpanded variable of cmd.exe', async (context) => {
  expect(await runCli(...VERIFY, '--out', createDirectory(context), '--', '%JAVA%')).toMatchObject({
    status: 2,
    err: expect.stringContaining('The command "%JAVA%"'),
  });
});

test('rejects a word before --, instead of running it', async () => {
  expect(await runCli(...VERIFY, '--allow-restart', 'no-such-program', '--', 'node')).toMatchObject({
    status: 2,
    err: expect.stringContaining('"no-such-program" is neither an option nor its value'),
  });
});

test('rejects a busy port', async (context) => {
  const { port, close } = await new NodeNetwork().listen(0, (socket) => socket.destroy());
  context.onTestFinished(close);
  const result = await runCli(
    ...VERIFY,
    '--out',
    createDirectory(context),
    '--port',
    `${port}`,
    '--',
    'node',
  );
  expect(result).toMatchObject({ status: 2, err: expect.stringContaining(`Port ${port} is unavailable`) });
});

test('shows the output of an application that exits at once, and keeps the earlier failures', async (context) => {
  const out = createDirectory(context);
  for (const name of ['failure-1.fence', 'report.html']) fs.writeFileSync(`${out}/${name}`, '');
  const command = [process.execPath, '-e', 'console.log("no config"); process.exitCode = 7'];
  const result = await runCli(...VERIFY, '--out', out, '--', ...command);
  expect(fs.existsSync(`${out}/failure-1.fence`)).toBe(true);
  expect(fs.readFileSync(`${out}/report.html`, 'utf8')).toContain('exited with status 7');
  expect(result).toMatchObject({ status: 3, err: expect.stringContaining('exited with status 7') });
  expect(JSON.parse(result.out).applicationOutput).toMatchObject([{ text: 'no config' }]);
});

test.for(['SIGINT', 'SIGKILL'] as const)(
  'leaves no process or temporary data after %s',
  async (signal, context) => {
    requireFeature(context, 'signals');
    const directory = createDirectory(context);
    const pidFile = `${directory}/pid`;
    // With job control, the second child gets its own process group.
    const wrapper = [
      'bash',
      '-c',
      'yes & first=$!; set -m; sleep 100 & echo $first $! > "$0.new"; mv "$0.new" "$0"; wait',
      pidFile,
    ];
    const child = spawn(process.execPath, [CLI_PATH, ...VERIFY, '--out', directory, '--', ...wrapper], {
      env: { ...process.env, TMPDIR: directory },
    });
    const listTemporary = () => fs.readdirSync(directory).filter((name) => name.startsWith('fencepost-'));
    await expect.poll(() => fs.existsSync(pidFile)).toBe(true);
    expect(listTemporary()).toHaveLength(1);
    child.kill(signal);
    expect(await once(child, 'exit')).toEqual(signal === 'SIGINT' ? [130, null] : [null, signal]);
    const pids = fs.readFileSync(pidFile, 'utf8').split(' ').map(Number);
    await expect.poll(() => pids.map((pid) => isProcessAlive(pid))).toEqual([false, false]);
    await expect.poll(listTemporary).toEqual([]);
  },
);
