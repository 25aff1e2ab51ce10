/**
 * Copies every code box of the course, compiles it with the current and an older client, and runs it on a default lab and on Apache
 * Kafka. Exits with 1 on failure.
 *
 *   node test/compat/code-boxes.ts [PART OF A CHECK'S NAME…]
 *
 * The lessons share their topics, as they do for a learner. It needs POSIX signals.
 */
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { locateExcerpt } from '#core/course/excerpts.ts';
import { saveExample } from '#core/host/example-projects.ts';
import {
  type ExampleProject,
  STARTER_FILES,
  STARTER_PROGRAMS,
  STARTER_PROJECT,
  type StarterProgram,
} from '#core/lab-api/course-outline.ts';
import type { Excerpt } from '#core/lab-api/views/lesson-views.ts';
import { formatStarterCommand } from '../../renderer/features/course/code/starter-command.ts';
import { CODE_BOXES, copyBox, EXAMPLES } from '../support/code-boxes.ts';
import { compileExample, Example, editFiles, fetchDependencies, Shop } from './advice/example.ts';
import { FaultProxy } from './advice/fault-proxy.ts';
import type { Program } from './advice/program.ts';
import {
  complete,
  consumeUntil,
  createLauncher,
  listPrinted,
  PROMPT,
  saveStarter,
} from './advice/starter.ts';
import { Trial } from './advice/trial.ts';
import { assertEqual, expect } from './own-client/compat-harness.ts';
import { type Cluster, startKafka, startLab } from './support/clusters.ts';
import { fetchJars } from './support/java.ts';

const KAFKA_PORT = 19296;
const LAB_PORT = 19298;
const OLD_CLIENT = '3.9.1';
const LANGUAGES = ['en', 'ko'] as const;
const TIMEOUT_MS = 300_000;

let checkCount = 0;
const directory = await mkdtemp(join(tmpdir(), 'compat-boxes-'));
const oldJars = fetchJars(`kafka-clients-${OLD_CLIENT}`, [`org.apache.kafka:kafka-clients:${OLD_CLIENT}`]);
const starterLessons = CODE_BOXES.filter(({ boxes }) =>
  boxes.some((box) => locateExcerpt(box).project === STARTER_PROJECT),
);
const quotedProjects = new Set(
  CODE_BOXES.flatMap(({ boxes }) => boxes.map((box) => locateExcerpt(box).project)).filter(
    (project) => project !== STARTER_PROJECT,
  ),
);
const toPackage = (lesson: string, language: string) => `${language}.${lesson.replaceAll('-', '_')}`;
/** Returns a project's jars, and the same behind the older client's. */
const listClients = (jars: string) => [jars, `${oldJars}/*${delimiter}${jars}`] as const;

/** Saves a starter project for each lesson and language. Each gets its own package, so that one call of javac compiles them all. */
async function pasteAll(): Promise<string[]> {
  const sources = ['test/compat/java/SendObserver.java'];
  for (const { id, boxes } of starterLessons)
    for (const language of LANGUAGES) {
      const paths = await saveStarter(join(directory, id, language), boxes, language);
      await editFiles(paths, [
        ['package example', `package ${toPackage(id, language)}`],
        [
          /new Properties\(\);(?=.*new KafkaProducer)/s,
          '$& props.put("interceptor.classes", "SendObserver");',
        ],
      ]);
      sources.push(...paths);
    }
  return sources;
}

/** Returns the topic and value of every record, in the form in which SendObserver prints them. */
async function readAll({ admin, harness }: Trial): Promise<string[]> {
  const reads = (await admin.describeTopics(await admin.listTopics())).flatMap(({ name, partitions }) =>
    partitions.map(async ({ partition }) =>
      (await harness.readValues(name, 'read_uncommitted', partition)).map(
        (value) => `Observed ${value}: ${name}`,
      ),
    ),
  );
  return (await Promise.all(reads)).flat();
}

/** Runs a producer, and requires that the log has grown by exactly the records that it sent, and that it reported each. */
async function produce(trial: Trial, start: () => Program): Promise<Program> {
  const before = await readAll(trial);
  const producer = await complete(start());
  const sent = producer.lines.filter((line) => line.startsWith('Observed'));
  expect(sent.length > 0, 'The producer sent nothing.');
  assertEqual(
    listPrinted(producer, 'Stored').toSorted(),
    listPrinted(producer, 'Observed').toSorted(),
    'the reported records',
  );
  assertEqual((await readAll(trial)).toSorted(), [...before, ...sent].toSorted(), 'the stored records');
  return producer;
}

async function consume(trial: Trial, start: () => Program): Promise<Program> {
  const consumer = start();
  await consumer.waitForLine(/^Waiting/);
  const last = trial.harness.uniqueName('last');
  // A box may seek, so the partition needs some length.
  await trial.write('orders', [...'0123456789', last]);
  return consumeUntil(consumer, last);
}

/** Runs the English text with the current client, and then the Korean text with the older one, which also shows that it can run again. */
async function runLesson(trial: Trial, id: string, boxes: readonly Excerpt[]): Promise<void> {
  const [current, older] = listClients(await fetchDependencies(STARTER_PROJECT, trial.directory));
  const needsBrokers = boxes.some((box) => copyBox(box, 'en').includes('// Needs three brokers'));
  const programs = STARTER_PROGRAMS.filter((program) =>
    boxes.some((box) => locateExcerpt(box).file === STARTER_FILES[program]),
  );
  expect(programs.length > 0, 'The boxes belong to no program.');
  for (const language of LANGUAGES) {
    const classPath = await trial.compile(language === 'en' ? current : older, pastedSources);
    const start = createLauncher(trial, classPath, toPackage(id, language));
    for (const program of programs) {
      const { lines } = await (program === 'consumer' ? consume : produce)(trial, () => start(program));
      const exceptions = lines.flatMap((line) => line.match(/\w+(Exception|Error)/g) ?? []);
      assertEqual(exceptions, needsBrokers ? ['InvalidReplicationFactorException'] : [], 'the exceptions');
      await requireNoOpenTransaction(trial);
    }
  }
}

/** Compiles a saved project. With the older client, only lines that say so may fail. */
async function compileProject(trial: Trial, name: ExampleProject): Promise<void> {
  const [current, older] = listClients(await fetchDependencies(name, trial.directory));
  for (const language of LANGUAGES) {
    const saved = await saveExample(EXAMPLES, { name, parent: join(trial.directory, language), language });
    const root = join(saved, 'src/main/java/example');
    const sources = (await readdir(root)).map((file) => join(root, file));
    await trial.compile(current, sources);
    await trial.compile(older, sources).catch((error: Error) => {
      const failedLines = error.message.match(/(?<=\.java:\d+: .*\n).*/g);
      if (!failedLines?.every((line) => /\/\/.* 4\.x/.test(line))) throw error;
    });
  }
}

async function runProject(trial: Trial, project: ExampleProject): Promise<void> {
  const example = new (project === 'spring-outbox' ? Shop : Example)(
    trial,
    await compileExample(trial, project, []),
  );
  for (const topic of ['orders', 'invoices', 'orders-dlt']) await trial.createTopic(example.name(topic));
  await example.warmUp();
  await example.order('o-2', 'o-3');
  await example.waitForInvoice('o-3');
  assertEqual((await example.readInvoices()).toSorted(), example.expected, 'the invoices');
  await requireNoOpenTransaction(trial);
}

/** Runs the window's commands in a shell, on a project whose path needs quoting. */
async function runCommands(trial: Trial): Promise<void> {
  const parent = join(trial.directory, "Kim's $projects");
  await saveStarter(parent, CODE_BOXES.find(({ id }) => id === 'producer-restart')?.boxes ?? [], 'ko');
  const start = (program: StarterProgram, bootstrap = trial.proxy.bootstrap) =>
    trial.start([
      'sh',
      '-c',
      `exec ${formatStarterCommand(join(parent, STARTER_PROJECT), program, bootstrap)}`,
    ]);
  await (await complete(start('producer'))).waitForLine(/^Stored book/);
  const first = start('transaction');
  await first.waitForLine(PROMPT);
  const second = start('transaction');
  await second.waitForLine(PROMPT);
  await (await complete(first)).waitForLine(/^Fenced/);
  await (await complete(second)).waitForLine(/^Committed/);
  await (await complete(start('transaction'), 'a')).waitForLine(/^Aborted/);
  const consumer = start('consumer');
  await consumer.waitForLine(/^Paid/);
  await consumeUntil(consumer, 'book');
  await start('producer', '127.0.0.1:1').waitForLine(/No broker responds/);
  await requireNoOpenTransaction(trial);
}

async function requireNoOpenTransaction({ admin }: Trial): Promise<void> {
  assertEqual(
    (await admin.listTransactions()).filter(({ state }) => state === 'Ongoing'),
    [],
    'the open transactions',
  );
}

async function check(
  name: string,
  { bootstrap }: Cluster,
  run: (trial: Trial) => Promise<void>,
): Promise<void> {
  const selected = process.argv.slice(2);
  if (selected.length > 0 && !selected.some((part) => name.includes(part))) return;
  checkCount++;
  const trial = new Trial(true, bootstrap, await FaultProxy.start(bootstrap), directory);
  const failure = await Promise.race([
    run(trial).catch(String),
    setTimeout(TIMEOUT_MS, 'a timeout', { ref: false }),
  ]);
  await trial.close();
  process.stdout.write(`${name}: ${failure ? `FAILED ${failure}\n${trial.outputTail}` : 'passed'}\n`);
  if (failure) process.exitCode = 1;
}

async function checkAll(cluster: Cluster): Promise<void> {
  for (const { id, boxes } of starterLessons)
    await check(`${id} on ${cluster.name}`, cluster, (trial) => runLesson(trial, id, boxes));
  for (const project of quotedProjects)
    await check(`${project} on ${cluster.name}`, cluster, (trial) => runProject(trial, project));
  if (cluster.name === 'kafka') return;
  for (const project of quotedProjects)
    await check(`${project} compiles`, cluster, (trial) => compileProject(trial, project));
  await check('the commands', cluster, runCommands);
}

const pastedSources = await pasteAll();
try {
  for (const start of [() => startLab(LAB_PORT), () => startKafka(KAFKA_PORT)]) {
    const cluster = await start();
    await checkAll(cluster).finally(cluster.stop);
  }
  if (checkCount === 0) throw new Error('No check has that name. Run without arguments to see all names.');
} finally {
  await rm(directory, { recursive: true, force: true });
}
