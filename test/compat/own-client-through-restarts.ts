/**
 * Produces with Fencepost's client while its broker is killed and restarted. Checks that no acknowledged record is
 * lost, duplicated or reordered, and that committed transactions are complete. Exits with 1 on failure.
 *
 *   node test/compat/own-client-through-restarts.ts [--port 19199] [--restarts 3]
 */
import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { sleep } from '#core/base/clock.ts';
import { CompatHarness } from './own-client/compat-harness.ts';

const { values: args } = parseArgs({
  options: { port: { type: 'string', default: '19199' }, restarts: { type: 'string', default: '3' } },
});

function startBroker(directory: string): Promise<ChildProcess> {
  const command = ['core/cli/main.ts', 'broker', '--port', args.port, '--data', directory];
  const broker = spawn(process.execPath, command, { stdio: ['ignore', 'pipe', 'inherit'] });
  return new Promise((resolve, reject) => {
    broker.stdout?.on('data', () => resolve(broker));
    broker.once('exit', (code) => reject(new Error(`the broker exited with status ${code}`)));
  });
}

interface Tally {
  sent: number;
  transactions: number;
  failures: string[];
}

/** Sends idempotent records and three-record transactions until stopped. */
async function produce(harness: CompatHarness, topic: string, isStopped: () => boolean): Promise<Tally> {
  const tally: Tally = { sent: 0, transactions: 0, failures: [] };
  const idempotent = harness.producer({ 'max.block.ms': '60000' });
  const { p: transactional } = await harness.transactional({ 'max.block.ms': '60000' });
  const failed = (error: unknown): void => void tally.failures.push(String(error));
  const idempotentLoop = (async () => {
    while (!isStopped()) {
      for (let i = 0; i < 20; i++) {
        idempotent.send({ topic, partition: 0, value: `${tally.sent++}` }).catch(failed);
      }
      await sleep(harness.clock, 20);
    }
    await idempotent.flush();
  })();
  while (!isStopped()) {
    transactional.beginTransaction();
    for (let i = 0; i < 3; i++)
      void transactional.send({ topic, partition: 1, value: `${tally.transactions}` });
    await transactional.commitTransaction();
    tally.transactions++;
  }
  await idempotentLoop;
  return tally;
}

async function run(directory: string): Promise<boolean> {
  let broker = await startBroker(directory);
  const harness = new CompatHarness(`127.0.0.1:${args.port}`);
  const topic = await harness.newTopic(2);
  let isStopped = false;
  const producing = produce(harness, topic, () => isStopped);
  for (let i = 0; i < Number(args.restarts); i++) {
    await sleep(harness.clock, 1500);
    broker.removeAllListeners('exit');
    broker.kill('SIGKILL');
    await sleep(harness.clock, 800);
    broker = await startBroker(directory);
  }
  await sleep(harness.clock, 1500);
  isStopped = true;
  const { sent, transactions, failures } = await producing;
  const expected = [
    Array.from({ length: sent }, (_, i) => `${i}`),
    Array.from({ length: transactions * 3 }, (_, i) => `${Math.floor(i / 3)}`),
  ];
  await sleep(harness.clock, 500);
  const read = [
    await harness.readValues(topic, 'read_committed', 0),
    await harness.readValues(topic, 'read_committed', 1),
  ];
  await harness.closeAll();
  broker.removeAllListeners('exit');
  const ended = new Promise((resolve) => broker.once('exit', resolve));
  broker.kill('SIGTERM');
  await ended;
  const isComplete = JSON.stringify(read) === JSON.stringify(expected);
  process.stdout.write(
    `${isComplete ? 'pass' : 'FAIL'}  ${args.restarts} restarts: ${read[0]?.length} of ${sent} records, ` +
      `${read[1]?.length} of ${transactions * 3} in ${transactions} transactions, ${failures.length} failures\n`,
  );
  return isComplete && failures.length === 0;
}

const directory = mkdtempSync(join(tmpdir(), 'fencepost-restarts-'));
process.exitCode = (await run(directory)) ? 0 : 1;
rmSync(directory, { recursive: true, force: true });
