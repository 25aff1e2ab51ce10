/**
 * Checks a snapshot's `frames.pcap` with tshark. Each request and response in the timeline must decode with the same
 * API key and correlation ID in the recorded packet, without TCP errors. Exits with 1 on a difference.
 *
 *   node test/compat/frames-in-tshark.ts [SNAPSHOT]
 *
 * Without SNAPSHOT, one is exported from a small lab. Skipped if tshark is not installed.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Task } from '#core/base/task.ts';
import { startLab } from '#core/host/start-lab.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { extractArchive } from '#core/snapshot/archive/read-archive.ts';
import { readTimeline } from '#core/snapshot/archive/timeline.ts';
import { WireProducer } from '../support/protocol/wire-producer.ts';
import {
  attachToBroker,
  leaveTransactionOpen,
  produceWithRetry,
  startProducers,
  writeSampleData,
} from './snapshots/workloads.ts';

const folder = mkdtempSync(join(tmpdir(), 'fencepost-tshark-'));
const { disk, clock } = createNodePlatform();

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

async function createSnapshot(path: string): Promise<void> {
  const running = await startLab({ port: 0 });
  try {
    const subject = attachToBroker(running.lab.cluster.port);
    await writeSampleData(subject, 'orders');
    await leaveTransactionOpen(subject, 'orders');
    const writing = startProducers(subject, 'orders');
    const large = await WireProducer.openAndInit(subject, null);
    await produceWithRetry(large, 'orders', ['x'.repeat(300_000)]);
    await writing.stop();
    const selectAll = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
    await running.lab.snapshots?.export(selectAll, { path, scenario: null });
  } finally {
    await running.stop();
  }
}

/** Printed by tshark for an API version that it does not support. The matching response then has no API key. */
const UNKNOWN_VERSION = '[Unsupported API version]';

interface Decoded {
  readonly apiKey: string;
  readonly correlationId: string;
  readonly hasKnownVersion: boolean;
}

/** Returns the Kafka headers that tshark decodes, by packet number. `|` separates several frames in one packet. */
function decode(capture: string, port: number): ReadonlyMap<number, Decoded> {
  const fields = ['frame.number', 'kafka.api_key', 'kafka.correlation_id', '_ws.col.Info'];
  const text = execFileSync(
    'tshark',
    [
      ...['-r', capture, '-d', `tcp.port==${port},kafka`, '-T', 'fields', '-E', 'separator=;'],
      ...['-E', 'aggregator=|', ...fields.flatMap((field) => ['-e', field])],
    ],
    { encoding: 'utf8', maxBuffer: 1 << 28, stdio: ['ignore', 'pipe', 'ignore'] },
  );
  return new Map(
    text.split('\n').flatMap((line) => {
      const [number, apiKey = '', correlationId = '', info = ''] = line.split(';');
      const hasKnownVersion = !info.includes(UNKNOWN_VERSION);
      return correlationId === ''
        ? []
        : [[Number(number), { apiKey, correlationId, hasKnownVersion }] as const];
    }),
  );
}

/** Returns the packets that tshark flags as invalid, ignoring unsupported API versions. */
function findInvalidPackets(capture: string, port: number): readonly string[] {
  const filter =
    'tcp.analysis.flags || _ws.malformed || tcp.checksum.status == "Bad" || ip.checksum.status == "Bad"';
  const checks = ['-o', 'tcp.check_checksum:TRUE', '-o', 'ip.check_checksum:TRUE'];
  const text = execFileSync(
    'tshark',
    ['-r', capture, '-d', `tcp.port==${port},kafka`, ...checks, '-Y', filter],
    {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    },
  );
  return text.split('\n').filter((line) => line !== '' && !line.includes(UNKNOWN_VERSION));
}

async function run(): Promise<number> {
  const archivePath = process.argv[2] ?? join(folder, 'made.fence');
  if (process.argv[2] === undefined) await createSnapshot(archivePath);
  const out = join(folder, 'out');
  const metadata = await extractArchive(
    { disk, codecs: new NodeArchiveCodecs(), path: archivePath, task: new Task({ clock }) },
    out,
  );
  const capture = join(out, 'frames.pcap');
  const { brokerPort } = metadata.frames;
  const decoded = decode(capture, brokerPort);
  let failures = 0;
  let count = 0;
  const undecoded = new Map<string, number>();
  const unknown = new Set<string>();
  for await (const line of readTimeline(disk, out, new Task({ clock }))) {
    if (line?.type !== 'frame.exchanged' || line.packets == null) continue;
    count++;
    const { api, apiKey, version, correlationId } = line.data;
    for (const side of ['request', 'response'] as const) {
      const packet = line.packets[side];
      if (packet === null) continue;
      const seen = decoded.get(packet);
      if (seen?.hasKnownVersion === false && side === 'request') unknown.add(`${api} v${version}`);
      const mayLackKey = side === 'response' && unknown.has(`${api} v${version}`) && seen?.apiKey === '';
      if (seen?.correlationId !== String(correlationId) || (seen.apiKey !== String(apiKey) && !mayLackKey)) {
        failures++;
        const actual =
          seen === undefined ? 'nothing' : `api key ${seen.apiKey}, correlation id ${seen.correlationId}`;
        undecoded.set(
          `${api} v${version} ${side}: ${actual}`,
          (undecoded.get(`${api} v${version} ${side}: ${actual}`) ?? 0) + 1,
        );
      }
    }
  }
  for (const [description, times] of [...undecoded].slice(0, 20))
    print(`FAIL  ${description} (${times} times)`);
  const invalidPackets = findInvalidPackets(capture, brokerPort);
  for (const line of invalidPackets.slice(0, 10)) print(`FAIL  tshark: ${line}`);
  if (unknown.size > 0)
    print(`      this tshark version does not support ${[...unknown].join(', ')}: header only`);
  print(
    `${count} exchanges in ${metadata.frames.packets} packets, ${decoded.size} decoded; ${failures} differ`,
  );
  return failures === 0 && invalidPackets.length === 0 ? 0 : 1;
}

if (spawnSync('tshark', ['--version']).status !== 0) {
  print('skipped: tshark is not installed');
} else {
  process.exitCode = await run();
}
rmSync(folder, { recursive: true, force: true });
