/**
 * Writes the same records to Apache Kafka and to Fencepost, compacts both at the same points, and compares the
 * remaining files and batches, ignoring timestamps. Prints one line per topic and round. Exits with 1 on a difference.
 *
 *   node test/compat/compaction-like-kafka.ts --reference 127.0.0.1:9092,/var/kafka \
 *     --subject 127.0.0.1:9192,/tmp/data [--only TOPIC] [--dump-log COMMAND] [--save DIRECTORY]
 *
 * Each broker is given as `HOST:PORT,DATA_DIRECTORY`. Both must be local, use a short `log.cleaner.backoff.ms` and not
 * have the topics yet. COMMAND is a `kafka-dump-log` equivalent, run after the last round with comma-separated paths as
 * its last argument. `--save` stores the reference's files before and after each round as fixtures.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import { CASES, type CompactionCase, PHASES } from './compaction/cases.ts';
import { ClusterClients } from './compaction/clients.ts';
import { dumpPartition, listLogFiles, maskTimestamps } from './compaction/partition-dump.ts';

const CLEANING_TIMEOUT_MS = 60_000;
const QUIET_MS = 1500;

const { values: args } = parseArgs({
  options: {
    reference: { type: 'string', default: '' },
    subject: { type: 'string', default: '' },
    only: { type: 'string', default: '' },
    'dump-log': { type: 'string', default: '' },
    save: { type: 'string', default: '' },
  },
});

interface Cluster {
  readonly name: string;
  readonly data: string;
  readonly clients: ClusterClients;
}

function connectCluster(name: string, location: string, startMs: number): Cluster {
  const [bootstrap = '', data = ''] = location.split(',');
  if (bootstrap === '' || data === '') throw new Error(`--${name} must be HOST:PORT,DIRECTORY`);
  return { name, data, clients: new ClusterClients(bootstrap, startMs) };
}

/** Returns the offsets in `cleaner-offset-checkpoint` by topic. */
function readCleanerCheckpoint({ data }: Cluster): Map<string, number> {
  const lines = readFileSync(join(data, 'cleaner-offset-checkpoint'), 'utf8').split('\n').slice(2);
  return new Map(
    lines.map((line) => line.split(' ')).map(([topic = '', , offset]) => [topic, Number(offset)]),
  );
}

/** Enables compaction, waits until every topic is compacted, and disables it again. */
async function clean(
  cluster: Cluster,
  cases: readonly CompactionCase[],
  before: ReadonlyMap<string, number>,
): Promise<void> {
  const topics = cases.map(({ topic }) => topic);
  await cluster.clients.setTopicConfig(topics, 'min.cleanable.dirty.ratio', '0');
  const deadline = Date.now() + CLEANING_TIMEOUT_MS;
  const isDone = (topic: string): boolean =>
    topic === 'open' || (readCleanerCheckpoint(cluster).get(topic) ?? 0) > (before.get(topic) ?? 0);
  while (!topics.every(isDone)) {
    if (Date.now() > deadline)
      throw new Error(`${cluster.name} did not clean ${topics.filter((t) => !isDone(t))}`);
    await sleep(100);
  }
  await sleep(QUIET_MS);
  await cluster.clients.setTopicConfig(topics, 'min.cleanable.dirty.ratio', '1');
}

function findFirstDifference(expected: readonly string[], actual: readonly string[]): string | undefined {
  const at = expected.findIndex((line, i) => line !== actual[i]);
  if (at < 0 && expected.length === actual.length) return undefined;
  const line = at < 0 ? expected.length : at;
  return `line ${line + 1}:\n    kafka ${expected[line] ?? '(nothing)'}\n    here  ${actual[line] ?? '(nothing)'}`;
}

function dumpLog(command: string, { data, clients }: Cluster, topic: string): string[] {
  const directory = join(data, `${topic}-0`);
  const [program = '', ...options] = command.split(' ');
  const files = listLogFiles(directory).map((name) => join(directory, name));
  return execFileSync(program, [...options, files.join(',')], {
    encoding: 'utf8',
    maxBuffer: 1e8,
    stdio: ['ignore', 'pipe', 'ignore'],
  })
    .split('\n')
    .map((line) => maskTimestamps(line).replaceAll(data, ''))
    .map((line) =>
      line.replace(/producerId: (\d+)/, (_, id: string) => `of ${clients.getProducerName(Number(id))}`),
    );
}

/** Copies the small, uncompressed topics as fixtures, omitting files that recovery rebuilds. */
function saveFixtures(cluster: Cluster, cases: readonly CompactionCase[], into: string): void {
  mkdirSync(into, { recursive: true });
  for (const name of ['meta.properties', 'cleaner-offset-checkpoint']) {
    cpSync(join(cluster.data, name), join(into, name));
  }
  for (const { topic, isLarge, isCompressed } of cases) {
    if (isLarge === true || isCompressed === true) continue;
    const directory = join(cluster.data, `${topic}-0`);
    const active = listLogFiles(directory).at(-1)?.slice(0, -4) ?? '';
    mkdirSync(join(into, `${topic}-0`), { recursive: true });
    for (const name of readdirSync(directory)) {
      const isWanted = name.startsWith(active) ? name.endsWith('.log') : !/\.(deleted|snapshot)$/.test(name);
      if (isWanted) cpSync(join(directory, name), join(into, `${topic}-0`, name));
    }
  }
}

/** Returns each topic's settings and the time of its compaction, derived from the delete horizons. */
function describeTopics(root: string, cases: readonly CompactionCase[]): object {
  const descriptions: { [topic: string]: object } = {};
  for (const { topic, settings } of cases) {
    const retentionMs = Number(settings['delete.retention.ms'] ?? 86_400_000);
    const directory = join(root, 'after', `${topic}-0`);
    if (!existsSync(directory)) continue;
    const horizons = listLogFiles(directory).flatMap((name) =>
      [...iterateBatches(readFileSync(join(directory, name)))]
        .filter((batch) => batch.hasDeleteHorizon)
        .map((batch) => batch.baseTimestamp),
    );
    const cleanedAtMs = horizons.length > 0 ? Math.max(...horizons) - retentionMs : Date.now();
    descriptions[topic] = { cleanedAtMs, settings };
  }
  return descriptions;
}

async function run(): Promise<number> {
  const startMs = Date.now();
  const reference = connectCluster('reference', args.reference, startMs);
  const subject = connectCluster('subject', args.subject, startMs);
  const clusters = [reference, subject];
  const cases = CASES.filter(({ topic }) => topic.startsWith(args.only));
  for (const { clients } of clusters) {
    for (const { topic, settings } of cases) await clients.createTopic(topic, settings);
  }
  let failures = 0;
  for (let phase = 0; phase < PHASES; phase++) {
    for (const { clients } of clusters) {
      clients.phase = phase;
      for (const testCase of cases) await testCase.write(clients, phase);
    }
    if (phase % 2 === 0) continue;
    const round = (phase + 1) / 2;
    const fixtureDirectory = args.save === '' ? '' : join(args.save, `round-${round}`);
    if (fixtureDirectory !== '') saveFixtures(reference, cases, join(fixtureDirectory, 'data'));
    await Promise.all(clusters.map((cluster) => clean(cluster, cases, readCleanerCheckpoint(cluster))));
    if (fixtureDirectory !== '') {
      saveFixtures(reference, cases, join(fixtureDirectory, 'after'));
      writeFileSync(
        join(fixtureDirectory, 'topics.json'),
        `${JSON.stringify(describeTopics(fixtureDirectory, cases), null, 2)}\n`,
      );
    }
    for (const testCase of cases) if (!(await compareTopic(reference, subject, testCase, round))) failures++;
  }
  await Promise.all(clusters.map(({ clients }) => clients.close()));
  return failures;
}

async function compareTopic(
  reference: Cluster,
  subject: Cluster,
  testCase: CompactionCase,
  round: number,
): Promise<boolean> {
  const readLines = ({ data, clients }: Cluster): Promise<string[]> =>
    dumpPartition(join(data, `${testCase.topic}-0`), {
      nameOf: (producerId) => clients.getProducerName(producerId),
      isCompressed: testCase.isCompressed ?? false,
    });
  const expected = await readLines(reference);
  let difference = findFirstDifference(expected, await readLines(subject));
  const ends = [reference, subject].map((cluster) => `${readCleanerCheckpoint(cluster).get(testCase.topic)}`);
  difference ??= findFirstDifference([`cleaned to ${ends[0]}`], [`cleaned to ${ends[1]}`]);
  const command = args['dump-log'];
  if (command !== '' && round === PHASES / 2) {
    difference ??= findFirstDifference(
      dumpLog(command, reference, testCase.topic),
      dumpLog(command, subject, testCase.topic),
    );
  }
  const result = difference === undefined ? 'same' : 'DIFFERS';
  process.stdout.write(
    `${result}  ${testCase.topic}, round ${round}: ${expected.length} lines ${difference ?? ''}\n`,
  );
  return difference === undefined;
}

process.exitCode = (await run()) === 0 ? 0 : 1;
