import fs from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { present } from '#core/base/assert.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { directorySide } from '#core/evidence/compare/snapshot-side.ts';
import { browse } from '#core/inspect/browse/browse-window.ts';
import { listPath } from '#core/inspect/browse/listing.ts';
import { surveyPartition, viewOfEnd } from '#core/inspect/browse/survey.ts';
import { ScanControl } from '#core/inspect/scan/scan-control.ts';
import { ProducerHistory } from '#core/lab/history/producer-history.ts';
import { readWindow } from '#core/lab/logs/batch-window.ts';
import { readXray } from '#core/lab/xray/read-xray.ts';
import { determineVisibility } from '#core/lab-api/record-visibility.ts';
import type { BatchView } from '#core/lab-api/views.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { SimClock } from '#core/platform/sim/sim-clock.ts';
import {
  aBatch,
  append,
  appendVerified,
  createOrders,
  end,
  fixture,
  LogWorld,
} from '../../../../support/log-world.ts';

/** A partition as recorded from Apache Kafka, with the offsets that Java consumers received. */
interface Recorded extends TopicPartition {
  readonly read_committed: { readonly offsets: readonly number[] };
  readonly read_uncommitted: { readonly offsets: readonly number[] };
}

const SETS = fs.readdirSync(fixture('log-dirs')).filter((name) => !name.includes('.'));
const ORDERS_0 = { topic: 'orders', partition: 0 };
const disk = new NodeDisk();
const control = new ScanControl({ clock: new SimClock() });

function loadRecorded(set: string): readonly Recorded[] {
  return JSON.parse(fs.readFileSync(fixture(`log-dirs/${set}/verdicts.json`), 'utf8')).partitions;
}

function copyFixture(set: string): LogWorld {
  const world = new LogWorld().copy(`log-dirs/${set}`);
  // Some fixtures hold only partitions.
  fs.cpSync(fixture('log-dirs/plain/data/meta.properties'), `${world.directory}/meta.properties`, {
    force: false,
  });
  onTestFinished(() => world.remove());
  return world;
}

async function openPartition(directory: string, partition: TopicPartition) {
  const listed = present(
    (await listPath(disk, `${directory}/${partitionName(partition)}`, control)).partitions[0],
    'the partition',
  );
  const { files } = listed;
  const view = await surveyPartition(disk, { files, end: await viewOfEnd(disk, listed, control) }, control);
  const source = {
    disk,
    files,
    logStartOffset: view.logStartOffset,
    openTransactions: async () => view.openTransactions,
  };
  const batches = await browse(
    source,
    { fromOffset: view.logStartOffset, direction: 'up', recordsMax: 100_000 },
    control,
  );
  return describeOffsets(batches, view);
}

async function startLive(world: LogWorld) {
  const logs = await world.open();
  onTestFinished(() => logs.close());
  const history = new ProducerHistory(world.bus, () => null);
  return async (partition: TopicPartition) => {
    const log = present(logs.get(partition), 'the partition');
    log.becomeLeader(log.leaderEpoch);
    return describeOffsets(
      await readWindow({ log, history, breathe: () => undefined }, { fromOffset: log.logStartOffset }),
      log,
    );
  };
}

function describeOffsets(
  batches: readonly BatchView[],
  partition: Parameters<typeof determineVisibility>[2],
) {
  return batches.flatMap((batch) =>
    Array.from({ length: batch.lastOffset - batch.baseOffset + 1 }, (_, delta) => {
      const { verdict, markerOffset, baseOffset } = batch;
      const offset = baseOffset + delta;
      return { offset, verdict, markerOffset, visibility: determineVisibility(batch, offset, partition) };
    }),
  );
}

async function createTracer(directory: string) {
  const logs = await directorySide(disk, { directory, label: 'files' });
  const source = { disk, logs, lab: null, pace: { expect: () => undefined, pulse: () => undefined } };
  return async ({ topic, partition }: TopicPartition, offset: number) => {
    const { nodes } = await readXray(source, { kind: 'record', topic, partition, offset });
    return nodes
      .filter(
        ({ column, place }) => column === 'reader' && place?.topic === topic && place.partition === partition,
      )
      .map(({ say }) => say);
  };
}

describe('the status of a record', () => {
  it.each(SETS)(
    "is the same live and opened, and matches Kafka's consumers, for every offset of %s",
    async (set) => {
      const readLive = await startLive(copyFixture(set));
      for (const recorded of loadRecorded(set)) {
        const opened = await openPartition(fixture(`log-dirs/${set}/data`), recorded);
        expect(await readLive(recorded), partitionName(recorded)).toEqual(opened);
        const select = (...wanted: string[]) =>
          opened.filter(({ visibility }) => wanted.includes(visibility)).map(({ offset }) => offset);
        expect(select('both')).toEqual(recorded.read_committed.offsets);
        expect(select('both', 'aborted', 'aboveLso')).toEqual(recorded.read_uncommitted.offsets);
      }
    },
  );

  it.each(['txn-basic', 'delete-records'])(
    "matches Kafka's consumers in the transaction traces of %s",
    async (set) => {
      const trace = await createTracer(fixture(`log-dirs/${set}/data`));
      for (const recorded of loadRecorded(set).filter(({ topic }) => !topic.startsWith('__'))) {
        for (const offset of recorded.read_uncommitted.offsets) {
          const statements = await trace(recorded, offset);
          const covers = (wanted: string) =>
            statements.some(
              ({ key, params }) =>
                key === wanted &&
                Number(params['firstOffset']) <= offset &&
                offset <= Number(params['lastOffset']),
            );
          expect(covers('reader.uncommittedGets')).toBe(true);
          expect(covers('reader.committedGets'), `${partitionName(recorded)}@${offset}`).toBe(
            recorded.read_committed.offsets.includes(offset),
          );
        }
      }
    },
  );

  it('is aborted above the LSO even if the marker is too far away to be read', async () => {
    const world = new LogWorld();
    onTestFinished(() => world.remove());
    const logs = await world.open();
    onTestFinished(() => logs.close());
    const log = createOrders(logs);
    appendVerified(log, { producerId: 1, epoch: 0 });
    appendVerified(log, { producerId: 2, epoch: 0 });
    for (let count = 0; count < 9; count++) append(log, aBatch({ valueSize: 1_000_000 }));
    end(log, 'ABORT', { producerId: 2 });
    const source = { log, history: new ProducerHistory(world.bus, () => null), breathe: () => undefined };
    expect(await readWindow(source, { fromOffset: 1, recordsMax: 1 })).toMatchObject([
      { verdict: 'aborted', markerOffset: 11 },
    ]);
  });

  it('accounts for a checkpointed high watermark below the record', async () => {
    const { directory } = copyFixture('txn-basic');
    fs.writeFileSync(`${directory}/replication-offset-checkpoint`, '0\n1\norders 0 0\n');
    expect((await openPartition(directory, ORDERS_0))[0]?.visibility).toBe('aboveHw');
    expect(await (await createTracer(directory))(ORDERS_0, 0)).toMatchObject([
      { key: 'reader.aboveHighWatermark' },
    ]);
  });

  it('accounts for an abort that is missing from the transaction index', async () => {
    const world = copyFixture('txn-basic');
    fs.rmSync(`${world.directory}/orders-0/00000000000000000000.txnindex`);
    const opened = await openPartition(world.directory, ORDERS_0);
    expect(opened.find(({ verdict }) => verdict === 'aborted')?.visibility).toBe('both');
    expect(await (await startLive(world))(ORDERS_0)).toEqual(opened);
  });
});
