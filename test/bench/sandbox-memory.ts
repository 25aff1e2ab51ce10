/**
 * Runs a producer and a processor in Electron with the sandbox shown. After every 1,000 transactions it reports the memory of all OS
 * processes, and then the heaps of the lab and the window after a garbage collection. Linux only. Run after `npm run build`:
 *
 *   npx tsx test/bench/sandbox-memory.ts [--transactions 10000] [--rate 20]
 */
import { parseArgs } from 'node:util';
import { expect } from '@playwright/test';
import { Desktop, type DesktopWindow } from '../electron/desktop-window.ts';
import { connectToLab } from '../package/packaged-app.ts';
import { readPssMiB } from './window/memory-watch.ts';
import { listProcessTree } from './window/process-tree.ts';
import { formatLoadAverage, print } from './window/report.ts';
import { createSandboxLoad, TOPIC } from './window/sandbox-load.ts';

const OUTPUT_TOPIC = 'invoices';
const REPORT_INTERVAL = 1000;

const { values: args } = parseArgs({
  options: {
    transactions: { type: 'string', default: '10000' },
    // Transactions per second, of one record each.
    rate: { type: 'string', default: '20' },
  },
});

const formatMiB = (bytes: number): string => `${(bytes / 2 ** 20).toFixed(1)} MiB`;

async function describeMemory({ app, page }: DesktopWindow): Promise<string> {
  const sizes = listProcessTree(app.process().pid as number).map(readPssMiB);
  const lab = await app.evaluate(() => {
    requireInMain('node:v8').setFlagsFromString('--expose-gc');
    requireInMain('node:vm').runInNewContext('gc()');
    return process.memoryUsage();
  });
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  const { nodes } = await session.send('Memory.getDOMCounters');
  await session.detach();
  return [
    `${sizes.reduce((sum, size) => sum + size)} MiB PSS (${sizes.join(', ')})`,
    `lab heap ${formatMiB(lab.heapUsed)} and ${formatMiB(lab.external)} outside it`,
    `window heap ${formatMiB(usedSize)} and ${nodes} DOM nodes`,
  ].join('; ');
}

const desktop = new Desktop();
try {
  const window = await desktop.start({ args: ['--port=0'] });
  const callLab = await connectToLab(window.page);
  await window.labPage.goTo('Sandbox');
  const { topics, producers } = createSandboxLoad(Number(args.rate), 1);
  await callLab('sandbox.load', {
    topics: [...topics, { name: OUTPUT_TOPIC, partitions: 3 }],
    producers: producers.slice(0, 1),
  });
  await callLab('consumers.start', {
    topic: TOPIC,
    isolation: 'read_committed',
    commitMode: 'auto',
    groupId: 'billing',
    output: { topic: OUTPUT_TOPIC, transactionalId: 'billing' },
  });
  const countProcessed = async (): Promise<number> => {
    const { value: lanes } = await callLab('lanes.list', { topics: [OUTPUT_TOPIC], recordsMax: 1 });
    return lanes.reduce((sum, { consumers }) => sum + Number(consumers[0]?.deliveredCount ?? 0), 0);
  };
  for (let count = 0; count <= Number(args.transactions); count += REPORT_INTERVAL) {
    await expect.poll(countProcessed, { timeout: 0, intervals: [5000] }).toBeGreaterThan(count);
    print(`${count} transactions: ${await describeMemory(window)}; load ${formatLoadAverage()}`);
  }
} finally {
  await desktop.end();
}
