/** Runs every lab call that reads an opened source, for tests of untrusted files. */
import fs from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import path from 'pathe';
import type { BatchView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { createTestDirectory, removeRecursively } from '../system/files.ts';

/** The calls that read opened files. The compiler requires a new one to be added to `SOURCE_CALLS`. */
type SourceCallName = Exclude<
  {
    [N in CallName]: N extends `opened.${string}` ? N : 'source' extends keyof InputOf<N> ? N : never;
  }[CallName],
  | 'opened.open'
  | 'opened.openUpload'
  | 'opened.openSample'
  | 'opened.close'
  | 'snapshots.startCopy'
  | `experiments.${'start' | 'listQuestions' | 'answer'}`
>;

/** The outcome of `exerciseSource`. */
export interface ExerciseResult {
  /** The reason why the source could not be opened, or null if it opened. */
  readonly openFailure: LabFailure | null;
  /** The successful calls. */
  readonly responses: readonly { readonly call: CallName; readonly value: unknown }[];
  /** The calls that failed with a user-facing error. */
  readonly failures: readonly { readonly call: CallName; readonly failure: LabFailure }[];
  /** The names and contents of the exported files. */
  readonly exports: readonly { readonly name: string; readonly bytes: Buffer }[];
}

/** The time after which a call counts as hanging. */
const HANG_MS = 60_000;
const POLL_MS = 5;
/** The number of partitions, batches, groups and requests that are used as inputs of further calls. */
const SAMPLE_SIZE = 4;

/** The codes of errors that the lab did not anticipate. */
const INTERNAL_CODES: ReadonlySet<string> = new Set(['INTERNAL_ERROR', 'FAILED', 'DISCONNECTED']);
/** Messages of V8 and Node.js, which must not reach the user inside any error. */
const RUNTIME_MESSAGE =
  /Cannot (read|set) propert|Cannot (convert|destructure|create a string)|is not (a function|iterable)|Maximum call stack|Invalid (array|string|typed array) length|Invalid time value|is out of range\. It must|outside buffer bounds|allocation failed|in JSON at position/;

/** Makes calls for one source and records their outcomes. */
class Exercise {
  readonly responses: ExerciseResult['responses'][number][] = [];
  readonly failures: ExerciseResult['failures'][number][] = [];
  readonly outputDirectory = createTestDirectory();
  readonly #client: LabClient;
  #outputCount = 0;

  constructor(client: LabClient) {
    this.#client = client;
  }

  /** Returns the result of a call, or undefined if it fails with a user-facing error. Throws on any other outcome. */
  async call<N extends CallName>(call: N, input: InputOf<N>): Promise<OutputOf<N> | undefined> {
    const describeCall = (): string => `${call} ${JSON.stringify(input).slice(0, 300)}`;
    let timer: NodeJS.Timeout | undefined;
    const hang = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(new Error(`${describeCall()} did not respond`)), HANG_MS);
    });
    try {
      const value = await Promise.race([this.#client.call(call, input), hang]);
      this.responses.push({ call, value });
      return value;
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      const { failure } = error;
      if (INTERNAL_CODES.has(failure.code) || RUNTIME_MESSAGE.test(failure.message))
        throw new Error(`${describeCall()} failed with ${failure.code}: ${failure.message}`);
      this.failures.push({ call, failure });
      return undefined;
    } finally {
      clearTimeout(timer);
    }
  }

  /** Returns the results of the successful calls with a name. */
  listResults<N extends CallName>(name: N): readonly OutputOf<N>[] {
    return this.responses.filter(({ call }) => call === name).map(({ value }) => value as OutputOf<N>);
  }

  createOutputPath(extension: string): string {
    return path.join(this.outputDirectory, `${++this.#outputCount}.${extension}`);
  }
}

/** The inputs that earlier calls have discovered. */
interface Discovered {
  readonly source: string;
  readonly exercise: Exercise;
  readonly partitions: readonly PartitionInput[];
}

interface PartitionInput {
  readonly ref: { readonly source: string; readonly topic: string; readonly partition: number };
  readonly view: SourcePartitionView;
  readonly batches: readonly BatchView[];
}

/** Returns evenly spaced items, including the first and the last. */
function sample<T>(items: readonly T[]): readonly T[] {
  if (items.length <= SAMPLE_SIZE) return items;
  const step = (items.length - 1) / (SAMPLE_SIZE - 1);
  return Array.from({ length: SAMPLE_SIZE }, (_, i) => items[Math.round(i * step)] as T);
}

const forSource = ({ source }: Discovered) => [{ source }];
const forBatches = ({ partitions }: Discovered) =>
  partitions.flatMap(({ ref, view, batches }) => [
    ...batches.map(({ segment, position, baseOffset }) => ({ ...ref, segment, position, baseOffset })),
    ...sample(view.corruptions).map(({ segment, position }) => ({
      ...ref,
      segment,
      position,
      baseOffset: 0,
    })),
  ]);
const listTransactions = ({ exercise }: Discovered) =>
  sample(exercise.listResults('transactions.list').flatMap(({ value }) => value ?? []));
const forFrames = ({ source, exercise }: Discovered) =>
  sample(exercise.listResults('requests.list').flatMap(({ requests }) => requests)).map(({ frame }) => ({
    source,
    frame,
  }));
const selectAll = (source: string) => ({
  source,
  topics: [],
  transactionalIds: [],
  fromMs: null,
  toMs: null,
});

/** The inputs of each call, in the order in which the calls run. */
const SOURCE_CALLS: { readonly [N in SourceCallName]: (found: Discovered) => readonly InputOf<N>[] } = {
  'opened.list': () => [null],
  'opened.time': ({ source }) => [{ id: source }],
  'opened.offsetGaps': ({ source, partitions }) => partitions.map(({ ref }) => ({ ...ref, id: source })),
  'logs.partitions': forSource,
  'logs.batches': ({ partitions }) =>
    partitions.flatMap(({ ref, view }) => [
      { ...ref, fromOffset: Number.MAX_SAFE_INTEGER, direction: 'down', recordsMax: 100 },
      { ...ref, fromOffset: view.logStartOffset + 1, direction: 'up', recordsMax: 100, unit: 'batches' },
    ]),
  'logs.record': (found) =>
    forBatches(found).map((batch) => ({ ...batch, offset: batch.baseOffset, bytesMax: 65_536 })),
  'logs.transaction': ({ partitions }) =>
    partitions.flatMap(({ ref, batches }) =>
      batches.map(({ baseOffset, transactionalId }) => ({ ...ref, baseOffset, transactionalId })),
    ),
  'logs.search': ({ source, partitions }) =>
    [null, ...new Set(partitions.map(({ ref }) => ref.topic))].map((topic) => ({ source, topic, text: 'a' })),
  'logs.offsetForTime': ({ partitions }) =>
    partitions.flatMap(({ ref }) => [0, Date.now()].map((timestampMs) => ({ ...ref, timestampMs }))),
  'logs.gaps': ({ partitions }) => partitions.map(({ ref }) => ref),
  'logs.batchBytes': forBatches,
  'logs.nextBatch': forBatches,
  'logs.fileBytes': ({ source, exercise, partitions }) => [
    ...exercise
      .listResults('opened.open')
      .flatMap(({ files }) => files)
      .map(({ name }) => ({ source, topic: null, partition: 0, file: name, position: 0 })),
    ...partitions.flatMap(({ ref, view }) => {
      const listed = sample(view.segments).flatMap(({ files }) => files.map(({ name }) => name));
      const names = new Set([...listed, ...sample(view.corruptions).map(({ file }) => file)]);
      return [...names].map((file) => ({ ...ref, file, position: 0 }));
    }),
  ],
  'logs.summary': ({ source }) => [{ source, topic: null, partition: 0 }],
  'groups.list': forSource,
  'groups.lag': ({ source, exercise }) =>
    sample(exercise.listResults('groups.list').flatMap((groups) => groups ?? [])).map(({ groupId }) => ({
      source,
      groupId,
    })),
  'transactions.list': forSource,
  'transactions.records': (found) =>
    listTransactions(found).map(({ transactionalId }) => ({ source: found.source, transactionalId })),
  'doctor.diagnose': ({ source }) => [false, true].map((verifiesFiles) => ({ source, verifiesFiles })),
  'producers.list': forSource,
  'clients.external': forSource,
  'verify.output': forSource,
  'source.describe': forSource,
  'faults.list': forSource,
  'topics.list': forSource,
  'lab.ownership': forSource,
  'lanes.list': ({ source }) => [{ source, topics: [], recordsMax: 100 }],
  'rejectedWrites.withoutLane': forSource,
  'rejectedWrites.find': ({ source }) => [0, 1].map((id) => ({ source, id })),
  'experiments.read': forSource,
  'story.read': forSource,
  'story.scene': ({ source, exercise }) =>
    sample(exercise.listResults('story.read').flatMap((story) => story?.steps ?? [])).map(
      ({ seq, figure }) => ({ source, at: seq, figure }),
    ),
  'diagrams.system': forSource,
  'story.headline': forSource,
  'diagrams.sequence': ({ source }) =>
    [[], ['unknown']].map((clientIds) => ({ source, clientIds, topics: [] })),
  'diagrams.producer': ({ source }) => [{ source, clientIds: [], topics: [] }],
  'diagrams.replicas': ({ partitions }) =>
    partitions.map(({ ref: { topic, ...ref } }) => ({ ...ref, clientIds: [], topics: [topic] })),
  'story.moments': ({ source }) => [{ source, sinceSeq: 0 }],
  'timeline.read': ({ source }) => [{ source, sinceSeq: 0 }],
  'requests.list': ({ source }) =>
    ['', 'a'].map((text) => ({
      source,
      clientIds: [],
      apis: [],
      topics: [],
      text,
      onlyErrors: false,
      includeIdle: true,
      untilFrame: null,
    })),
  'requests.read': forFrames,
  'requests.frameBytes': (found) =>
    forFrames(found).flatMap((frame) =>
      (['request', 'response'] as const).map((side) => ({ ...frame, side })),
    ),
  'snapshots.plan': (found) => [
    selectAll(found.source),
    ...listTransactions(found)
      .slice(0, 1)
      .map(({ transactionalId }) => ({ ...selectAll(found.source), transactionalIds: [transactionalId] })),
  ],
  'snapshots.listNames': ({ source, partitions }) => [
    selectAll(source),
    { ...selectAll(source), topics: partitions.slice(0, 1).map(({ ref }) => ref.topic) },
  ],
  'snapshots.export': ({ source, exercise }) => [
    { ...selectAll(source), scenario: null, path: exercise.createOutputPath('fence') },
  ],
  'snapshots.listTopics': ({ source }) => [{ source }],
  'snapshots.listUnticked': ({ source }) => [{ source }],
  'snapshots.setTicked': ({ source }) => [{ source, topics: ['orders'], isTicked: true }],
  'snapshots.planCopy': ({ source }) => [{ source }],
  'snapshots.save': ({ exercise, partitions }) =>
    partitions.flatMap(({ ref, view }) => [
      { ...ref, path: exercise.createOutputPath('zip'), part: { kind: 'partition' as const } },
      ...view.segments.slice(0, 1).map(({ baseOffset }) => ({
        ...ref,
        path: exercise.createOutputPath('log'),
        part: { kind: 'segment' as const, baseOffset },
      })),
      ...(['csv', 'json'] as const).map((format) => ({
        ...ref,
        path: exercise.createOutputPath(format),
        part: { kind: 'records' as const, format, fromOffset: 0, toOffset: null },
      })),
    ]),
};

/**
 * Opens a log directory, a file or a `.fence` archive, makes every call that a source supports, including all exports, and
 * closes it. User-facing errors are expected and are returned.
 *
 * @param client A client of a lab that runs on the real clock.
 * @throws {Error} If a call hangs or fails with an internal error.
 */
export async function exerciseSource(client: LabClient, sourcePath: string): Promise<ExerciseResult> {
  const exercise = new Exercise(client);
  const { responses, failures, outputDirectory } = exercise;
  try {
    const source = sourcePath.endsWith('.fence')
      ? (await exercise.call('snapshots.open', { path: sourcePath, upload: null }))?.archiveId
      : (await exercise.call('opened.open', { path: sourcePath }))?.id;
    if (source === undefined)
      return { openFailure: failures[0]?.failure ?? null, responses, failures, exports: [] };
    try {
      await runSourceCalls(client, exercise, source);
    } finally {
      await client.call('opened.close', { id: source });
    }
    const exports = fs
      .readdirSync(outputDirectory)
      .map((name) => ({ name, bytes: fs.readFileSync(path.join(outputDirectory, name)) }));
    return { openFailure: null, responses, failures, exports };
  } finally {
    removeRecursively(outputDirectory);
  }
}

async function runSourceCalls(client: LabClient, exercise: Exercise, source: string): Promise<void> {
  await waitForCheck(client, source);
  const partitions: PartitionInput[] = [];
  const views = (await exercise.call('logs.partitions', { source }))?.value ?? [];
  const nonEmpty = views.filter(({ sizeBytes, corruptions }) => sizeBytes > 0 || corruptions.length > 0);
  for (const view of sample(nonEmpty)) {
    const ref = { source, topic: view.topic, partition: view.partition };
    const page = await exercise.call('logs.batches', {
      ...ref,
      fromOffset: 0,
      direction: 'up',
      recordsMax: 500,
    });
    partitions.push({ ref, view, batches: sample(page?.value ?? []) });
  }
  for (const name of Object.keys(SOURCE_CALLS) as SourceCallName[])
    for (const input of SOURCE_CALLS[name]({ source, exercise, partitions }))
      await exercise.call(name, input);
}

/** Waits until the background integrity check of a source has ended. */
async function waitForCheck(client: LabClient, source: string): Promise<void> {
  const deadlineMs = performance.now() + HANG_MS;
  const isRunning = async (): Promise<boolean> =>
    (await client.call('opened.list', null)).value.find(({ id }) => id === source)?.check.state === 'running';
  while (await isRunning()) {
    if (performance.now() > deadlineMs) throw new Error(`The integrity check of ${source} did not end`);
    await delay(POLL_MS);
  }
}
