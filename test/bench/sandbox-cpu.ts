/**
 * Measures a built checkout in Electron with the sandbox shown: the CPU use of every OS process with six idle clients and at one
 * transaction per second, and the response time of Kill while `kafka-producer-perf-test` runs. At that rate it also measures the CPU use
 * on the Course. Linux only.
 *
 *   node test/bench/sandbox-cpu.ts [--checkout DIR] [--kafka-libs DIR] [--seconds 20]
 *
 * `--kafka-libs` is the folder of Kafka's jars. Without it, Kill is not measured.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { expect, type Page } from '@playwright/test';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { findInstalledElectron } from '../../build/lib/electron.mjs';
import { prepareApplication } from '../../build/old-electron/lowered-build.mjs';
import { LabPage, ProcessCard } from '../e2e/pages/lab-page.ts';
import { connectToLab, PackagedApp } from '../package/packaged-app.ts';
import { sendRecords } from '../support/lab/send-records.ts';
import { listProcessTree, readProcessStat, readProcFile } from './support/process-tree.ts';
import { formatLoadAverage, formatMs, print, quantile } from './support/report.ts';

type CallLab = Awaited<ReturnType<typeof connectToLab>>;

const OUTPUT_TOPIC = 'invoices';
const TOPIC = 'payments';
const LOAD_TOPIC = 'perf-test';
/** Short, so that the idle measurement ends before the single burst of CPU use that each Node process has after about 30 s. */
const SETTLE_MS = 3_000;
const KILLS = 5;
/** A button ignores the second click of a double click. */
const CLICK_INTERVAL_MS = 600;
const WAIT = { timeout: 60_000, intervals: [250] };

const { values: args } = parseArgs({
  options: {
    checkout: { type: 'string' },
    'kafka-libs': { type: 'string' },
    seconds: { type: 'string', default: '20' },
  },
});

/** Starts two consumers, a processor and three producers that each commit a transaction. Returns the newest producer's process. */
async function startClients(callLab: CallLab): Promise<string> {
  const createProducer = (name: string) => ({
    name,
    topic: TOPIC,
    transactionalId: name,
    transactionTimeoutMs: 60_000,
    recordsPerTransaction: 1,
    transactionsPerSecond: 0,
    config: {},
  });
  const input = { topic: TOPIC, isolation: 'read_committed', commitMode: 'auto' } as const;
  await callLab('sandbox.load', {
    topics: [TOPIC, OUTPUT_TOPIC].map((name) => ({ name, partitions: 2 })),
    producers: [],
  });
  for (const output of [null, null, { topic: OUTPUT_TOPIC, transactionalId: 'billing' }])
    await callLab('consumers.start', { ...input, groupId: output ? 'billing' : 'audit', output });
  let process = '';
  for (const name of ['order-1', 'order-2', 'order-3']) {
    process = (await callLab('producers.start', createProducer(name))).id;
    await waitUntilRunning(callLab);
    await callLab('producers.begin', { process });
    await sendRecords(callLab, { process, count: 3 });
    await callLab('producers.commit', { process });
  }
  await expect.poll(() => countOffsets(callLab, OUTPUT_TOPIC), WAIT).toBeGreaterThan(0);
  return process;
}

async function waitUntilRunning(callLab: CallLab): Promise<void> {
  const listOthers = async () =>
    (await callLab('producers.list', {})).value.filter(({ state }) => state !== 'running');
  await expect.poll(listOthers, WAIT).toEqual([]);
}

async function countOffsets(callLab: CallLab, topic: string): Promise<number> {
  const { value } = await callLab('logs.partitions', {});
  return value.reduce((sum, log) => sum + (log.topic === topic ? Number(log.logEndOffset) : 0), 0);
}

async function measureCpu(label: string, root: number, callLab: CallLab): Promise<void> {
  const { value: clients } = await callLab('producers.list', {});
  expect(clients.map(({ state }) => state)).toEqual(Array(6).fill('running'));
  const getName = (pid: number): string =>
    clients.find(({ osPid }) => osPid === pid)?.clientId ??
    /(?<=--type=)[\w-]+|watchdog/.exec(readProcFile(pid, 'cmdline'))?.[0] ??
    (pid === root ? 'main' : 'other');
  const offsetsBefore = await countOffsets(callLab, TOPIC);
  const before = listProcessTree(root).map((pid) => ({ pid, ...readProcessStat(pid) }));
  const startMs = performance.now();
  await sleep(Number(args.seconds) * 1000);
  const elapsedMs = performance.now() - startMs;
  const rows = before.map(({ pid, cpuMs }) => ({
    pid,
    percent: (100 * (readProcessStat(pid).cpuMs - cpuMs)) / elapsedMs,
  }));
  const total = rows.reduce((sum, { percent }) => sum + percent, 0);
  const offsets = (await countOffsets(callLab, TOPIC)) - offsetsBefore;
  print(`${label}: ${total.toFixed(1)} % of one core (${offsets} offsets appended to ${TOPIC})`);
  for (const { pid, percent } of rows)
    if (percent !== 0) print(`${percent.toFixed(2).padStart(8)} %  ${getName(pid)}`);
}

/** Returns the time in ms from an input event to the end of the first frame in which the expression `condition` is true. */
async function timeInput(page: Page, condition: string, input: () => Promise<void>): Promise<number> {
  await page.evaluate(`void (globalThis.inputMs = new Promise((resolve) => addEventListener('click', ({ timeStamp }) => {
    requestAnimationFrame(function poll() {
      if (${condition}) setTimeout(() => resolve(performance.now() - timeStamp));
      else if (performance.now() - timeStamp > ${WAIT.timeout}) resolve(NaN);
      else requestAnimationFrame(poll);
    });
  }, { capture: true, once: true })))`);
  await input();
  return page.evaluate('inputMs');
}

/** Clicks Kill, and returns the time in ms until Restart is shown. */
async function timeKill(page: Page, card: ProcessCard): Promise<number> {
  await expect(page.getByRole('button', { name: 'Restart', exact: true })).toHaveCount(0, WAIT);
  const hasRestart = `[...document.querySelectorAll('button')].some((button) => (button.ariaLabel ?? button.textContent.trim()) === 'Restart')`;
  return timeInput(page, hasRestart, () => card.button('Kill').click());
}

async function measureKill(page: Page, callLab: CallLab, process: string, kafkaLibs: string): Promise<void> {
  await callLab('topics.create', { topic: LOAD_TOPIC, partitions: 1 });
  const bootstrap = await new LabPage(page).readBootstrap();
  const options = `--topic ${LOAD_TOPIC} --num-records 100000000 --record-size 100 --throughput -1 --bootstrap-server ${bootstrap}`;
  const tool = ['-Xmx512m', '-cp', path.join(kafkaLibs, '*'), 'org.apache.kafka.tools.ProducerPerformance'];
  const load = spawn('java', [...tool, ...options.split(' ')], { stdio: ['ignore', 'ignore', 'inherit'] });
  await once(load, 'spawn');
  try {
    await expect.poll(() => countOffsets(callLab, LOAD_TOPIC), WAIT).toBeGreaterThan(100_000);
    // The load's card has taken the selection.
    const card = new ProcessCard(page, toProcessLabel(process));
    await new LabPage(page).selectClient(card.id);
    const recordsBefore = await countOffsets(callLab, LOAD_TOPIC);
    const startMs = performance.now();
    const timesMs: number[] = [];
    for (let i = 0; i < KILLS; i++) {
      if (i > 0) await callLab('producers.restart', { process });
      await waitUntilRunning(callLab);
      await sleep(CLICK_INTERVAL_MS);
      timesMs.push(await timeKill(page, card));
    }
    expect(load.exitCode, 'The load must outlast the measurement').toBeNull();
    const records = (await countOffsets(callLab, LOAD_TOPIC)) - recordsBefore;
    const rate = Math.round((1000 * records) / (performance.now() - startMs));
    print(
      `Kill at ${rate} records/s: median ${formatMs(quantile(timesMs, 0.5))} (${timesMs.map(Math.round).join(', ')})`,
    );
  } finally {
    load.kill('SIGKILL');
  }
}

const electron = findInstalledElectron();
if (!electron)
  throw new Error('Electron is missing. Run "npm start" once, or set ELECTRON_OVERRIDE_DIST_PATH.');
const home = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-bench-'));
const app = new PackagedApp(
  home,
  [path.resolve(args.checkout ?? (await prepareApplication())), '--port=0'],
  electron,
);
try {
  const root = app.process.pid as number;
  const page = await app.connect();
  const callLab = await connectToLab(page);
  await new LabPage(page).goTo('Sandbox');
  const process = await startClients(callLab);
  await sleep(SETTLE_MS);
  await expect.poll(() => page.evaluate('document.getAnimations().length'), WAIT).toBe(0);
  await measureCpu('Six idle clients', root, callLab);
  await callLab('producers.setRecords', { process, count: 3, perSecond: 1 });
  await callLab('producers.startAuto', { process });
  await measureCpu('One transaction per second', root, callLab);
  await new LabPage(page).goTo('Course');
  await sleep(SETTLE_MS);
  await measureCpu('The same on the Course', root, callLab);
  await new LabPage(page).goTo('Sandbox');
  await callLab('producers.stopAuto', { process });
  if (args['kafka-libs'] !== undefined) await measureKill(page, callLab, process, args['kafka-libs']);
  print(`load average ${formatLoadAverage()}`);
} finally {
  // After a kill, Chromium's other processes would still write to the folder.
  await Promise.race([app.quit(), sleep(WAIT.timeout, null, { ref: false })]);
  await app.kill();
  fs.rmSync(home, { recursive: true, force: true });
}
