import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { inspect } from '#core/inspect/inspect.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import { NodeRandom } from '#core/platform/node/node-random.ts';
import { CODECS } from '#core/protocol/compression/compression.ts';
import { buildBatchAsync } from '#core/protocol/records/batch-builder.ts';
import { iterateBatches, readRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { decodeStored, encodeStored } from '#core/protocol/schema/codec.ts';
import { ConsumerProtocolSubscription } from '#core/protocol/stored/consumer-protocol.ts';
import { GroupMetadataKey, GroupMetadataValue } from '#core/protocol/stored/group-metadata.ts';
import { OffsetCommitKey, OffsetCommitValue } from '#core/protocol/stored/offset-commit.ts';
import { openArchive } from '#core/snapshot/archive/read-archive.ts';
import { writeRedactedArchive } from '#core/snapshot/redact/redact-archive.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { copyRecursively, fixturePath } from '../../../support/system/files.ts';

const FIXTURES = fixturePath();
const SEGMENT = '00000000000000000000.log';
const MARK = Buffer.from('MARK-secret');
const TOKEN = /^#[0-9a-f]{16}$/;

let harness: ArchiveHarness;
beforeEach(() => {
  harness = new ArchiveHarness();
});
afterEach(() => harness.close());

/** Exports a directory with redaction, and opens the result in the folder `out`. */
async function redact(directory: string, task = harness.createTask()) {
  const { disk, clock, codecs } = harness;
  const target = { disk, clock, codecs, path: harness.path('redacted.fence'), task };
  const createTempDirectory = () => mkdirSync(harness.path('temporary'), { recursive: true }) as string;
  await writeRedactedArchive(
    { ...target, random: new NodeRandom(), createTempDirectory },
    {
      snapshot: await snapshotDirectory({ ...target, directory, partitionFilter: () => true, nowMs: 0 }),
      selection: { topics: [], transactionalIds: [], fromMs: null, toMs: null },
      history: null,
      scenario: { id: 'a-run', definition: {}, verdicts: [{ observed: String(MARK) }] },
      checks: [],
      writtenBy: 'a test',
    },
  );
  disk.removeDirectory(harness.path('out'));
  return openArchive(target, harness.path('out'));
}

async function readReports(directory: string): Promise<PartitionReport[]> {
  const reports = [];
  for await (const report of inspect(harness.disk, directory)) reports.push(report);
  return reports;
}

function writeSegment(partition: string, chunks: readonly Buffer[]): void {
  mkdirSync(harness.path(`data/${partition}`), { recursive: true });
  writeFileSync(harness.path(`data/${partition}/${SEGMENT}`), Buffer.concat(chunks));
}

/** Returns the exported files, and the decompressed records of a partition, in which the marker occurs. */
async function findMarker(partition: string): Promise<string[]> {
  const files = new Map(harness.readFiles('out'));
  for (const batch of iterateBatches(files.get(`logs/${partition}/${SEGMENT}`) as Buffer))
    for (const { key, value, headers } of await readRecordsAsync(batch)) {
      const fields = [key, value, ...headers.map((header) => header.value)];
      files.set(`offset ${batch.baseOffset}`, Buffer.concat(fields.filter((field) => field !== null)));
    }
  return [...files].filter(([name, bytes]) => `${name}${bytes}`.includes('MARK')).map(([name]) => name);
}

describe('the redacted copy of a directory that Kafka wrote', () => {
  const listContents = (reports: readonly PartitionReport[]) =>
    reports
      .filter(({ topic }) => !topic.startsWith('__'))
      .flatMap(({ records }) => records.filter(({ kind }) => kind === 'data'))
      .flatMap(({ key, value, headers }) => [key, value, ...headers.map((header) => header[1])]);
  const omitContents = ({ records, batches, ...report }: PartitionReport) => ({
    ...report,
    batches: batches.map(({ position, size, ...batch }) => batch),
    records: records.map(({ key, value, keySize, valueSize, headers, ...record }) => ({
      ...record,
      headerKeys: headers.map(([name]) => name),
      ...((record.kind === 'control' || report.topic === '__transaction_state') && { key, value }),
    })),
  });

  it.each(readdirSync(join(FIXTURES, 'log-dirs')).filter((name) => name !== 'README.md'))(
    'differs only in its contents: %s',
    async (set) => {
      const directory = join(FIXTURES, 'log-dirs', set, 'data');
      const { checks, corruptions } = await redact(directory);
      expect([...corruptions, ...checks.filter(({ outcome }) => outcome === 'bad')]).toEqual([]);
      const [before, after] = [await readReports(directory), await readReports(harness.path('out/logs'))];
      expect(after.map(omitContents)).toEqual(before.map(omitContents));

      const [originals, tokens] = [listContents(before), listContents(after)];
      expect(tokens).toEqual(originals.map((text) => text && expect.stringMatching(TOKEN)));
      // A truncated preview does not identify its contents.
      const pairs = originals.flatMap((text, i) => (text?.endsWith('…') ? [] : [[text, tokens[i]]]));
      const countDistinct = (items: readonly unknown[]) =>
        new Set(items.map((item) => JSON.stringify(item))).size;
      expect(countDistinct(pairs.map(([text]) => text))).toBe(countDistinct(pairs));
      expect(countDistinct(pairs.map(([, token]) => token))).toBe(countDistinct(pairs));
    },
  );

  it('has other tokens in each export', async () => {
    const readTokens = async () => {
      await redact(join(FIXTURES, 'log-dirs/logappendtime/data'));
      return listContents(await readReports(harness.path('out/logs'))).filter(Boolean);
    };
    const [first, second] = [await readTokens(), await readTokens()];
    expect(first).not.toEqual([]);
    expect(first.filter((token) => second.includes(token))).toEqual([]);
  });
});

describe.each([
  ['a clean shutdown', true],
  ['a crash', false],
])('after %s', (_, isClean) => {
  beforeEach(() => {
    mkdirSync(harness.path('data'));
    if (isClean) writeFileSync(harness.path('data/.kafka_cleanshutdown'), MARK);
  });

  it('no marker remains in batches, corrupt regions or other files', async () => {
    const record = { timestamp: 1, key: MARK, value: MARK, headers: [{ key: 'h', value: MARK }] };
    const build = (baseOffset: number, codec = 0) =>
      buildBatchAsync({ baseOffset, codec, records: [record] });
    const corrupt = (await build(5)).fill(0xff, 17, 21);
    const valid = await Promise.all(CODECS.map((_, codec) => build(codec, codec)));
    writeSegment('t-0', [...valid, corrupt, await build(6), Buffer.alloc(90, MARK)]);
    for (const name of ['index', 'timeindex', 'txnindex', 'log.deleted'])
      writeFileSync(harness.path(`data/t-0/${SEGMENT.replace('log', name)}`), Buffer.alloc(408, MARK));
    for (const name of [
      '00000000000000000007.snapshot',
      'leader-epoch-checkpoint',
      'partition.metadata',
      'MARK.log',
      'notes',
    ])
      writeFileSync(harness.path(`data/t-0/${name}`), MARK);
    writeFileSync(harness.path('data/meta.properties'), `#${MARK}\nversion=1\nnode.id=1\ncluster.id=c`);

    const { checks, corruptions, manifest } = await redact(harness.path('data'));
    expect(await findMarker('t-0')).toEqual([]);
    expect(corruptions).toEqual([]);
    // Kafka's recovery would truncate the log at the first corrupt batch.
    const bytes = corrupt.length * (isClean ? 1 : 2) + 90;
    expect(manifest.partitions).toMatchObject([{ logEndOffset: isClean ? 7 : 5 }]);
    expect(checks).toContainEqual(
      expect.objectContaining({ check: 'notRedactable', params: { file: `t-0/${SEGMENT}`, bytes } }),
    );
    expect(checks.map(({ check }) => check)).toEqual(expect.arrayContaining(['filesOmitted', 'redacted']));
  });

  it.each([
    'bit-in-length-high',
    'bit-in-offset',
    'cut-middle-segment',
    'duplicate-batch',
    'empty-log',
    'magic-3',
    'zero-tail',
  ])('a corrupt log becomes a valid one: %s', async (variant) => {
    copyRecursively(join(FIXTURES, 'corrupt', variant, 'data'), harness.path('data'));
    const { corruptions } = await redact(harness.path('data'));
    // An omitted batch leaves an offset gap.
    expect(corruptions.filter(({ params }) => !/offset/.test(String(params['expected'])))).toEqual([]);
    expect(await readReports(harness.path('out/logs'))).toMatchObject([{ damage: null }]);
  });
});

it("keeps a group's offsets and subscriptions, but not what its application stored with them", async () => {
  const subscription = encodeStored(ConsumerProtocolSubscription, 3, { topics: ['orders'], userData: MARK });
  const member = {
    memberId: 'm',
    clientId: 'c',
    clientHost: 'h',
    sessionTimeout: 1,
    subscription,
    assignment: MARK,
  };
  const encodeGroup = (protocolType: string) => ({
    key: encodeStored(GroupMetadataKey, 2, { group: 'g' }),
    value: encodeStored(GroupMetadataValue, 3, {
      protocolType,
      generation: 1,
      protocol: 'p',
      leader: 'm',
      members: [member],
    }),
  });
  const key = encodeStored(OffsetCommitKey, 1, { group: 'g', topic: 'orders', partition: 0 });
  const value = encodeStored(OffsetCommitValue, 3, {
    offset: 42,
    metadata: String(MARK),
    commitTimestamp: 1,
  });
  const records = [
    { key: Buffer.concat([key, MARK]), value: Buffer.concat([value, MARK]) },
    encodeGroup('consumer'),
    encodeGroup('connect'),
    { key, value: MARK },
    { key: MARK, value: MARK },
  ];
  writeSegment('__consumer_offsets-0', [
    await buildBatchAsync({ records: records.map((record) => ({ ...record, timestamp: 1 })) }),
  ]);

  await redact(harness.path('data'));
  expect(await findMarker('__consumer_offsets-0')).toEqual([]);
  const [batch] = iterateBatches(
    harness.disk.readFile(harness.path(`out/logs/__consumer_offsets-0/${SEGMENT}`)),
  );
  const [commit, consumers, connectors] = await readRecordsAsync(batch as NonNullable<typeof batch>);
  const getSubscription = (record: typeof commit) =>
    decodeStored(GroupMetadataValue, record?.value as Buffer).value.members[0]?.subscription as Buffer;
  expect(commit?.key).toEqual(key);
  expect(decodeStored(OffsetCommitValue, commit?.value as Buffer).value.offset).toBe(42);
  expect(decodeStored(ConsumerProtocolSubscription, getSubscription(consumers)).value.topics).toEqual([
    'orders',
  ]);
  expect(String(getSubscription(connectors))).toMatch(TOKEN);
});

it('leaves no file if it is cancelled', async () => {
  const controller = new AbortController();
  const task = new Task({
    clock: harness.clock,
    signal: controller.signal,
    onProgress: ({ phase }) => phase === 'redact' && controller.abort(),
  });
  await expect(redact(join(FIXTURES, 'log-dirs/plain/data'), task)).rejects.toThrow(TaskCancelledError);
  expect(readdirSync(harness.folder)).toEqual([]);
});
