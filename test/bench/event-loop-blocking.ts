/**
 * Measures the CPU time per event-loop tick while the lab inspects and recovers large logs. The budget is 10 ms. Other
 * threads are counted too, so the results are upper bounds.
 *
 *   npx tsx test/bench/event-loop-blocking.ts [--mb 1024] [--batch-mb 30]
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { startLab } from '#core/host/start-lab.ts';
import { serveWindow } from '#core/lab/serve-window.ts';
import { LabClient } from '#core/lab-api/client.ts';
import { SeededRandom } from '#core/sim/seeded-random.ts';
import { claimDirectory } from '../support/lab/claim-directory.ts';
import { createTransportPair } from '../support/lab/transport-pair.ts';
import { buildTestBatch } from '../support/log-harness.ts';
import { writeLargeSegment } from './large-segment.ts';

const MB = 1024 * 1024;
const PAGES = 50;
const LOG = '00000000000000000000.log';

const { values: args } = parseArgs({
  options: { mb: { type: 'string', default: '1024' }, 'batch-mb': { type: 'string', default: '30' } },
});

/** Yields to the event loop, as happens between two calls from a real window. */
function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** Returns the CPU time in milliseconds of each event-loop tick while `work` runs. */
async function measureTicks(work: () => Promise<unknown>): Promise<readonly number[]> {
  const ticks: number[] = [];
  let isOver = false;
  let before = process.cpuUsage();
  const sample = (): void => {
    const { user, system } = process.cpuUsage(before);
    ticks.push((user + system) / 1000);
    before = process.cpuUsage();
    if (!isOver) setImmediate(sample);
  };
  setImmediate(sample);
  try {
    await work();
  } finally {
    isOver = true;
  }
  await yieldToEventLoop();
  return ticks;
}

async function report(label: string, work: () => Promise<unknown>): Promise<void> {
  const start = performance.now();
  const ticks = (await measureTicks(work)).toSorted((a, b) => b - a);
  const longest = ticks.slice(0, 3).map((ms) => ms.toFixed(1));
  const late = ticks.filter((ms) => ms > 10).length;
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  const load = os.loadavg()[0]?.toFixed(1);
  process.stdout.write(
    `${label}: longest ticks ${longest.join(', ')} ms of CPU time, ${late} of ${ticks.length} above 10 ms; ${seconds} s; load ${load}\n`,
  );
}

const parent = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-turns-'));
const resolveFolder = (name: string): string => path.join(parent, name);
const random = new SeededRandom(7);

/** Creates a data directory as after an unclean shutdown, with one large log and no indexes. */
async function createUncleanDirectory(): Promise<string> {
  const data = resolveFolder('crashed');
  const { lab, stop } = await startLab({ data, port: 0 });
  await stop();
  fs.rmSync(path.join(lab.directory, '.kafka_cleanshutdown'));
  fs.mkdirSync(path.join(data, 'big-0'));
  fs.copyFileSync(path.join(resolveFolder('large'), 'big-0', LOG), path.join(data, 'big-0', LOG));
  claimDirectory(data);
  return data;
}

try {
  const large = writeLargeSegment(resolveFolder('large'), Number(args.mb) * MB);
  const wide = path.join(resolveFolder('wide'), 'wide-0');
  fs.mkdirSync(wide, { recursive: true });
  const count = Math.floor((Number(args['batch-mb']) * MB) / 120);
  fs.writeFileSync(path.join(wide, LOG), buildTestBatch({ count, valueSize: 100 }));
  const { lab, stop } = await startLab({ port: 0 });
  const [windowEnd, labEnd] = createTransportPair();
  serveWindow(() => lab, labEnd);
  const client = new LabClient(windowEnd);
  await report('nothing', () => new Promise((resolve) => setTimeout(resolve, 1_000)));
  const topicPartition = { topic: 'big', partition: 0 };
  const { id } = await client.call('opened.open', { path: resolveFolder('large') });
  await report('end offsets', () => client.call('logs.partitions', { source: id }));
  await report('offset summary', () => client.call('logs.summary', { source: id, ...topicPartition }));
  await report(`${PAGES} pages of records`, async () => {
    for (let i = 0; i < PAGES; i++) {
      const fromOffset = random.nextInt(large.nextOffset - 1);
      await client.call('logs.batches', {
        source: id,
        ...topicPartition,
        fromOffset,
        direction: 'up',
        recordsMax: 200,
      });
      await yieldToEventLoop();
    }
  });
  const opened = await client.call('opened.open', { path: resolveFolder('wide') });
  const batch = { source: opened.id, topic: 'wide', partition: 0 };
  const request = { ...batch, fromOffset: 0, direction: 'up', recordsMax: 200 } as const;
  await report(`listing of a batch of ${args['batch-mb']} MiB`, () =>
    client.call('logs.batches', { ...request, unit: 'batches' }),
  );
  await report('hex view of the batch', () =>
    client.call('logs.batchBytes', { ...batch, segment: 0, position: 0 }),
  );
  await report('first records of the batch', () => client.call('logs.batches', request));
  const middle = count >> 1;
  for (const direction of ['up', 'down'] as const) {
    await report(`records from the middle of the batch, ${direction}`, () =>
      client.call('logs.batches', { ...request, fromOffset: middle, direction }),
    );
  }
  await report('one record of the batch', () =>
    client.call('logs.record', { ...batch, segment: 0, position: 0, offset: middle, bytesMax: 2048 }),
  );
  const part = { kind: 'records', fromOffset: 0, toOffset: Math.min(1_000_000, large.nextOffset) } as const;
  for (const format of ['csv', 'json'] as const) {
    await report(`${part.toOffset} records as ${format}`, () =>
      client.call('snapshots.save', {
        ...topicPartition,
        source: id,
        part: { ...part, format },
        path: resolveFolder(`records.${format}`),
      }),
    );
  }
  await report(`all records of the batch of ${args['batch-mb']} MiB as csv`, () =>
    client.call('snapshots.save', {
      topic: 'wide',
      partition: 0,
      source: opened.id,
      part: { kind: 'records', format: 'csv', fromOffset: 0, toOffset: null },
      path: resolveFolder('wide.csv'),
    }),
  );
  await stop();
  const data = await createUncleanDirectory();
  let restarted: Awaited<ReturnType<typeof startLab>> | undefined;
  await report(`recovery of ${args.mb} MiB`, async () => {
    restarted = await startLab({ data, port: 0 });
  });
  if (restarted !== undefined) {
    const [ownWindow, ownLab] = createTransportPair();
    restarted.serveWindow(ownLab);
    const own = new LabClient(ownWindow);
    for (const unit of ['records', 'batches'] as const) {
      await report(`${PAGES} pages of ${unit} of a live log`, async () => {
        for (let i = 0; i < PAGES; i++) {
          const fromOffset = random.nextInt(large.nextOffset - 1);
          const direction = i % 2 === 0 ? 'up' : 'down';
          await own.call('logs.batches', { ...topicPartition, fromOffset, direction, recordsMax: 300, unit });
          await yieldToEventLoop();
        }
      });
    }
  }
  await restarted?.stop();
} finally {
  fs.rmSync(parent, { recursive: true, force: true });
}
