/**
 * Checks that `fencepost compare` reports the bytes that a running Java producer leaves on Apache Kafka, with every codec and full batches.
 * Usage: compare-like-kafka.ts [FILE…]. Without files, it generates orders and log lines.
 */
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { decodeData } from '#core/lab/clients/producers/producer-plan.ts';
import { COMPARE_PRESETS } from '#core/lab-api/compare/compare-contract.ts';
import { readRecords } from '#core/lab-api/records/read-records.ts';
import { type Cluster, startKafka } from './support/clusters.ts';
import { runWithKafka } from './support/java.ts';

const KAFKA_PORT = 19280;
const TOLERANCE = 0.05;
const CODECS = String(COMPARE_PRESETS.get('compression.type')?.values);
/** Long enough that only full batches are sent. */
const LINGER = 'linger.ms=10000';
/** The Java producer sends the records this often to learn their compression ratio, and as often again to be measured. */
const PASSES = 20;

/** Returns the bytes per record of a segment's batches from an offset on. */
function measureRecordBytes(path: string, fromOffset: number): number {
  const log = readFileSync(path);
  let [bytes, records] = [0, 0];
  for (let position = 0, size = 0; position < log.length; position += size) {
    size = 12 + log.readInt32BE(position + 8);
    if (log.readBigInt64BE(position) < fromOffset) continue;
    bytes += size;
    records += log.readInt32BE(position + 57);
  }
  return bytes / records;
}

function generateFiles(directory: string): readonly string[] {
  let seed = 1;
  const next = (limit: number): number => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % limit;
  };
  const pick = (words: string): string => words.split(' ')[next(words.split(' ').length)] ?? '';
  const generators = {
    'orders.jsonl': (n: number) =>
      JSON.stringify({
        id: `ORD-${10_000 + n}`,
        city: pick('서울 부산 Berlin Lima Osaka'),
        items: Array.from({ length: 1 + next(5) }, () => ({ sku: `SKU-${next(900)}`, cents: next(90_000) })),
      }),
    'access.log': (n: number) =>
      `10.0.${next(256)}.${next(256)} ${1_800_000_000 + n} ${pick('GET GET POST')} /${pick('cart search item')}/${next(2 ** 30).toString(16)} ${pick('200 200 404')}`,
  };
  return Object.entries(generators).map(([name, generate]) => {
    writeFileSync(join(directory, name), Array.from({ length: 5_000 }, (_, n) => generate(n)).join('\n'));
    return join(directory, name);
  });
}

async function checkFile(kafka: Cluster, path: string, prefix: string): Promise<boolean> {
  const { records } = readRecords(readFileSync(path, 'utf8'), { fileName: path });
  const lines = records.map(
    ({ key, value }) =>
      `${decodeData(key)?.toString('base64') ?? '-'} ${decodeData(value)?.toString('base64')}\n`,
  );
  await runWithKafka(
    'ListProducer.java',
    [kafka.bootstrap, prefix, CODECS, String(2 * PASSES), LINGER],
    lines.join(''),
  );
  const command = [
    'compare',
    '--records',
    path,
    '--vary',
    `compression.type=${CODECS}`,
    '--set',
    LINGER,
    '--json',
  ];
  const { stdout } = await promisify(execFile)(process.execPath, ['dist/cli.cjs', ...command]);
  const { rows } = JSON.parse(stdout) as { rows: readonly { value: string; bytesOnDisk: number }[] };
  const deviations = rows.map(({ value, bytesOnDisk }) => {
    const segment = join(kafka.logDirectory, `${prefix}-${value}-0`, `${'0'.repeat(20)}.log`);
    const size = Math.round(records.length * measureRecordBytes(segment, PASSES * records.length));
    const deviation = bytesOnDisk / size - 1;
    process.stdout.write(
      `${path} ${value}: Kafka ${size}, Fencepost ${bytesOnDisk} (${(deviation * 100).toFixed(1)} %)\n`,
    );
    return Math.abs(deviation);
  });
  return Math.max(...deviations) <= TOLERANCE;
}

const kafka = await startKafka(KAFKA_PORT, ['num.partitions=1']);
try {
  const paths =
    process.argv.length > 2 ? process.argv.slice(2) : generateFiles(join(kafka.logDirectory, '..'));
  for (const [index, path] of paths.entries())
    if (!(await checkFile(kafka, path, `list${index}`))) process.exitCode = 1;
} finally {
  await kafka.stop();
}
