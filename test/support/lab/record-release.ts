/**
 * Uses this checkout as a user would, and stores what it wrote in `test/fixtures/releases/<version>`. See the README there.
 *
 *   node test/support/lab/record-release.ts
 */

import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { startLab } from '#core/host/start-lab.ts';
import { LabClient } from '#core/lab-api/client.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import { chooseAction, isInProgress } from '#core/lab-api/views/demo-views.ts';
import type { ProcessView } from '#core/lab-api/views/lab-views.ts';
import type { CourseProgress } from '#core/lab-api/views/lesson-views.ts';
import { type Draft, type StoryText, toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { createTestDirectory, fixturePath, removeRecursively, repositoryPath } from '../system/files.ts';
import { sendRecords } from './send-records.ts';
import { setList } from './set-list.ts';
import { createTransportPair } from './transport-pair.ts';

/** The contents of `written.json`: what the user entered. A field is absent if the release could not store it. */
export interface Written {
  /** A time shortly after the lab quit. */
  readonly atMs: number;
  /** The records of the topic `payments`, each as `offset key value status`. */
  readonly records: readonly string[];
  /** The offset of the group `billing`. */
  readonly committedOffset: number;
  /** The values in the topic `replicated`, on three brokers. */
  readonly replicated?: readonly string[];
  readonly clients?: readonly ProcessView['settings'][];
  /** The producer's own records, which it has not sent yet. */
  readonly list?: readonly ListRecord[];
  /** The calls of the experiment's steps in the log snapshot. */
  readonly steps?: readonly string[];
  readonly progress?: CourseProgress;
  readonly windowSettings?: InputOf<'lab.updateWindowSettings'>;
  readonly connection?: InputOf<'connections.save'>;
  readonly verifyCommand?: string;
  readonly drafts?: readonly Draft[];
  /** The text of the log snapshot, and of the visit's saved run. */
  readonly text?: StoryText;
  /** The file names of the saved runs. */
  readonly savedRuns?: readonly string[];
}

const PAYMENTS = [
  ['customer-17', '{"paymentId":"p-1001","amount":12900}', 'committed'],
  ['customer-42', '{"paymentId":"p-1002","amount":4500}', 'aborted'],
  ['고객-8', '{"paymentId":"p-1003","memo":"환불 요청"}', 'committed'],
  ['customer-17', '{"paymentId":"p-1004","amount":700}', 'open'],
] as const;
const LIST: readonly ListRecord[] = [
  {
    key: '고객-8',
    value: '{"paymentId":"p-2001","amount":3300}',
    headers: [{ key: 'trace', value: 'a1f3' }],
  },
  { key: 'customer-42', value: null, headers: [] },
];
const PRODUCER = {
  recordsPerTransaction: 1,
  transactionsPerSecond: 0,
  transactionTimeoutMs: 900_000,
  config: {},
};

const { version } = JSON.parse(fs.readFileSync(repositoryPath('package.json'), 'utf8'));
const output = fixturePath(`releases/${version}`);
// This fails if the folder exists, because later code must never replace what a release wrote.
fs.mkdirSync(output);
const folder = createTestDirectory();
const running = await startLab({ data: `${folder}/data`, port: 0 });
const [windowEnd, labEnd] = createTransportPair();
running.serveWindow(labEnd);
const client = new LabClient(windowEnd);

const replicated = await writeToThreeBrokers();
await runDemo();
const payments = await writePayments();
const settings = await saveSettings();
const texts = await writeNotesAndExport();
await running.stop();

const savedRuns = ['data', 'data-3-brokers']
  .flatMap((name) => fs.readdirSync(`${folder}/${name}`))
  .filter((name) => name.endsWith('.fence'));
const written: Written = { atMs: Date.now(), replicated, ...payments, ...settings, ...texts, savedRuns };
fs.writeFileSync(`${output}/written.json`, `${JSON.stringify(written, null, 2)}\n`);
// The reserve holds no data, and the lab creates it again.
execFileSync(
  'tar',
  [
    '-czf',
    `${output}/data.tar.gz`,
    '--format=posix',
    '--numeric-owner',
    '--exclude=.fencepost-reserve',
    ...fs.readdirSync(folder),
  ],
  { cwd: folder },
);
removeRecursively(folder);

async function poll<T>(read: () => Promise<T | undefined | false>): Promise<T> {
  for (;;) {
    const value = await read();
    if (value) return value;
    await setTimeout(50);
  }
}

function waitForProcess(process: string, isReady: (view: ProcessView) => boolean): Promise<ProcessView> {
  return poll(async () =>
    (await client.call('producers.list', {})).value.find((view) => view.id === process && isReady(view)),
  );
}

async function send(process: string, key: string, value: string): Promise<void> {
  const { availableCommands } = await waitForProcess(process, (view) =>
    view.availableCommands.some((name) => name === 'begin' || name === 'send'),
  );
  if (availableCommands.includes('begin')) await client.call('producers.begin', { process });
  await sendRecords(client.call.bind(client), { process, count: 1, template: { key, value, headers: [] } });
  await client.call('producers.flush', { process });
}

async function writeToThreeBrokers(): Promise<readonly string[]> {
  const value = '{"sensor":"door-3","isOpen":true}';
  await client.call('lab.setBrokerCount', { brokerCount: 3 });
  await client.call('topics.create', { topic: 'replicated', partitions: 1 });
  const { id } = await client.call('producers.start', {
    ...PRODUCER,
    name: 'sensors',
    topic: 'replicated',
    transactionalId: null,
  });
  await send(id, 'door-3', value);
  await client.call('lab.setBrokerCount', { brokerCount: 1 });
  return [value];
}

async function runDemo(): Promise<void> {
  for (;;) {
    const view = await poll(async () => {
      const { value } = await client.call('demo.describe', {});
      return !isInProgress(value.situation) && value;
    });
    const action = chooseAction(view, 'kill');
    if (action === undefined) return;
    await client.call('demo.act', action);
  }
}

async function writePayments(): Promise<Pick<Written, 'records' | 'committedOffset' | 'clients' | 'list'>> {
  await client.call('topics.create', { topic: 'payments', partitions: 1 });
  const producer = await client.call('producers.start', {
    ...PRODUCER,
    name: 'checkout',
    topic: 'payments',
    transactionalId: 'checkout-1',
    config: { 'linger.ms': '7' },
    resendsUnconfirmed: true,
  });
  const process = producer.id;
  for (const [key, value, status] of PAYMENTS) {
    await send(process, key, value);
    if (status !== 'open')
      await client.call(status === 'committed' ? 'producers.commit' : 'producers.abort', { process });
  }
  const consumer = await client.call('consumers.start', {
    topic: 'payments',
    groupId: 'billing',
    isolation: 'read_committed',
    commitMode: 'auto',
    output: null,
  });
  // Each record is followed by its marker, and the consumer stops at the open transaction.
  const committedOffset = 2 * (PAYMENTS.length - 1);
  await poll(
    async () =>
      (await client.call('groups.lag', { groupId: 'billing' }))[0]?.committedOffset === committedOffset,
  );
  const records = PAYMENTS.map((payment, index) => [2 * index, ...payment].join(' '));
  await setList(client.call.bind(client), process, LIST);
  const { settings } = await waitForProcess(process, () => true);
  return { records, committedOffset, clients: [settings, consumer.settings], list: LIST };
}

async function saveSettings(): Promise<
  Pick<Written, 'progress' | 'windowSettings' | 'connection' | 'verifyCommand'>
> {
  const { program } = (await client.call('challenges.list', null)).find(({ id }) => id === 'lost-ack') ?? {};
  if (program === undefined) throw new Error('The challenge lost-ack is missing.');
  const fix = { ...program, settings: { ...program.settings, 'enable.idempotence': 'true' } };
  const progress = {
    duplicates: { isFinished: true, isMissed: true },
    'record-keys': { isFinished: true },
    'lost-ack': {
      isFinished: true,
      solution: { attack: ['lose-response', 'deliver'], program: fix },
      work: { part: 'break', moves: ['lose-response'], program, hintCounts: { break: 1, fix: 0 } },
    },
  } as const;
  for (const lesson of Object.keys(progress) as (keyof typeof progress)[])
    await client.call('lessons.updateProgress', { lesson, ...progress[lesson] });
  const windowSettings = { theme: 'dark', language: 'ko' } as const;
  await client.call('lab.updateWindowSettings', windowSettings);
  const connection = {
    name: 'staging',
    mode: 'form',
    bootstrap: 'kafka.example.com:9093',
    protocol: 'SASL_SSL',
    mechanism: 'SCRAM-SHA-512',
    username: 'billing',
    trustStore: '',
    keyStore: '',
    verifiesHostName: true,
    path: '',
    encryptedSecrets: null,
  } as const;
  await client.call('connections.save', connection);
  const verifyCommand = 'java -jar billing.jar';
  const application = {
    shape: 'processor',
    command: verifyCommand,
    directory: '',
    inputs: 'payments',
    outputs: 'invoices',
    deadLetters: '',
    send: '',
    read: '',
    reset: '',
    database: '',
    guarantee: 'exactly-once',
    key: '',
    value: '',
    options: '',
  } as const;
  await client.call('verify.saveForm', { application, allowedReset: null });
  return { progress, windowSettings, connection, verifyCommand };
}

async function writeNotesAndExport(): Promise<Pick<Written, 'drafts' | 'text' | 'steps'>> {
  const { startedAtMs } = await client.call('lab.describe', null);
  const step = (await client.call('story.read', { subject: 'sandbox' }))?.steps.at(-1);
  const topic = (await client.call('snapshots.listNoteTopics', null)).find(
    (each) => each.topic === 'payments',
  );
  if (step === undefined || topic === undefined) throw new Error('The visit has no step or no topic.');
  const onStep = { text: 'The consumer stops before the open transaction.', seq: step.seq };
  const onRecord = { text: '결제가 취소된 레코드', topic: 'payments', partition: 0, offset: 2 };
  const text = {
    title: 'Why billing lags: 열린 트랜잭션',
    description: 'p-1004 is never committed.',
    notes: [onStep, onRecord],
    questions: [{ topic: 'payments', settings: [], kill: { process: 'A', transaction: 0 } }],
  };
  const edited = { editedAtMs: Date.now(), isExported: false };
  const drafts = [
    { ...text, ...edited, key: toVisitDraftKey('lab', startedAtMs), notes: [onStep] },
    { title: '', description: '', ...edited, key: topic.key, notes: [onRecord] },
  ];
  for (const draft of drafts) await client.call('snapshots.saveDraft', draft);
  await client.call('snapshots.export', {
    topics: ['payments'],
    transactionalIds: [],
    fromMs: null,
    toMs: null,
    scenario: null,
    path: `${output}/snapshot.fence`,
    unsentRecords: 'final',
    story: { ...text, subject: 'sandbox' },
  });
  const view = await client.call('experiments.read', {});
  if ('missing' in view) throw new Error(`The visit has no experiment: ${view.missing}.`);
  return { drafts, text, steps: view.experiment.steps.map(({ call }) => call) };
}
