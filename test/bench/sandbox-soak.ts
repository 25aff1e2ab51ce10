/**
 * Runs eight transactional producers in auto mode on three partitions. Every minute it shows each sandbox tab, then
 * reports the CPU time of the page's main thread and the lab's CPU time, memory, disk use and latency. Linux only. Run
 * after `npm run build`:
 *
 *   npx tsx test/bench/sandbox-soak.ts [--minutes 20] [--rate 2] [--records 3] [--height 768]
 *
 * The targets with these defaults are at most 8 ms per frame, a lab process below 250 MB, and bounded disk use. A loaded
 * machine draws fewer frames, which raises the time per frame but not the CPU share.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { type BenchLab, callLab, withBenchLab } from './window/bench-lab.ts';
import { measureMemory } from './window/memory-watch.ts';
import { measurePageCpu, startWatching } from './window/page-watch.ts';
import { formatLoadAverage, formatMs, print } from './window/report.ts';
import { createSandboxLoad, TOPIC } from './window/sandbox-load.ts';

const TABS = ['System', 'Sequence', 'Batches'];

const { values: args } = parseArgs({
  options: {
    minutes: { type: 'string', default: '20' },
    // Transactions per second and producer.
    rate: { type: 'string', default: '2' },
    // Records per transaction.
    records: { type: 'string', default: '3' },
    height: { type: 'string', default: '768' },
  },
});
const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-soak-'));

/** Counts the transactions that a consumer has received. On a loaded machine, producers fall below their rate. */
async function countTransactions(socketUrl: string): Promise<number> {
  const { value: lanes } = await callLab(socketUrl, 'lanes.list', { topics: [TOPIC], recordsMax: 1 });
  const records = lanes.reduce((sum, { consumers }) => sum + Number(consumers[0]?.deliveredCount), 0);
  return Math.round(records / Number(args.records));
}

/** Returns the CPU time that a process's main thread has used. */
function readCpuMs(osPid: number): number {
  return Number.parseInt(fs.readFileSync(`/proc/${osPid}/schedstat`, 'utf8'), 10) / 1e6;
}

/** Returns the allocated size of the data directory in MiB. Files may be deleted while it is read. */
function measureDiskMb(): number {
  const sizes = fs
    .readdirSync(dataDirectory, { recursive: true, encoding: 'utf8' })
    .map((name) => fs.statSync(path.join(dataDirectory, name), { throwIfNoEntry: false })?.blocks ?? 0);
  return sizes.reduce((sum, blocks) => sum + blocks, 0) / 2048;
}

const formatShare = (share: number): string => `${(share * 100).toFixed(0)} % CPU`;

async function reportMinute({ page, osPid, socketUrl, collectLatencies }: BenchLab): Promise<void> {
  const start = { atMs: performance.now(), cpuMs: readCpuMs(osPid) };
  for (const tab of TABS) {
    await page.getByRole('tab', { name: tab }).click();
    const { cpuMs, elapsedMs, frames, heapMb } = await measurePageCpu(page, 60_000 / TABS.length);
    print(
      `  ${tab}: ${formatMs(cpuMs / frames)} per frame, ${((frames * 1000) / elapsedMs).toFixed(0)} frames/s, ${formatShare(cpuMs / elapsedMs)}, heap ${heapMb.toFixed(0)} MB`,
    );
  }
  const share = (readCpuMs(osPid) - start.cpuMs) / (performance.now() - start.atMs);
  const { ownMb, treeMb } = measureMemory(osPid);
  print(
    `  lab: ${ownMb.toFixed(0)} MB, with its processes ${treeMb.toFixed(0)} MB, ${formatShare(share)}, disk ${measureDiskMb().toFixed(1)} MB`,
  );
  print(
    `  ${await collectLatencies()}; ${await countTransactions(socketUrl)} transactions so far; load ${formatLoadAverage()}`,
  );
}

try {
  await withBenchLab(
    { dataDirectory, viewport: { width: 1366, height: Number(args.height) } },
    async (lab) => {
      await lab.page.getByRole('button', { name: 'Sandbox', exact: true }).click();
      await callLab(
        lab.socketUrl,
        'sandbox.load',
        createSandboxLoad(Number(args.rate), Number(args.records)),
      );
      await startWatching(lab.page);
      await lab.collectLatencies();
      for (let minute = 1; minute <= Number(args.minutes); minute++) {
        print(`minute ${minute}`);
        await reportMinute(lab);
      }
    },
  );
} finally {
  fs.rmSync(dataDirectory, { recursive: true, force: true });
}
