/** Compares the ledger, the broker as kafkajs reads it, and the page. */
import { expect } from '@playwright/test';
import type { ModelContext } from './actions.ts';
import {
  type Ledger,
  type LedgerPartition,
  type LedgerProducer,
  type ProducerIdentity,
  predictFetch,
} from './ledger.ts';
import { readPage } from './read-page.ts';

const POLLING = { intervals: [20, 50, 100], timeout: 30_000 };

/** Waits until all three agree, and fails with their difference if they never do. */
export async function expectAgreement({ ledger, client, ui }: ModelContext): Promise<void> {
  const mapPartitions = <T>(map: (partition: LedgerPartition) => T) =>
    Object.fromEntries(ledger.partitions.map((partition) => [formatName(partition), map(partition)]));

  await expect
    .poll(() => client.readPartitions(ledger.topics), { ...POLLING, message: 'kafkajs matches the ledger' })
    .toMatchObject(mapPartitions(predictFetch));
  const fetched = await client.readPartitions(ledger.topics);
  const hasTransactions = ledger.producers.some(({ transactionalId }) => transactionalId !== null);
  const coordinator = hasTransactions ? await client.readCoordinator() : undefined;
  const findIdentity = ({ transactionalId }: LedgerProducer) => coordinator?.get(transactionalId ?? '');
  for (const producer of ledger.producers) {
    if (!producer.isStale) producer.identity = findIdentity(producer);
    producer.epochLag = (findIdentity(producer)?.epoch ?? 0) - (producer.identity?.epoch ?? 0);
  }

  const lanes = mapPartitions((partition) =>
    predictLane(partition, fetched[formatName(partition)]?.epochs ?? []),
  );
  // The lanes on screen come first, because switching topics would hide a missed live update.
  await expect(async () => {
    const shown = await readPage(ui.page, 'current');
    for (const [name, lane] of Object.entries(shown.lanes)) expect(lane).toEqual(lanes[name]);
  }).toPass(POLLING);
  await expect
    .poll(() => readPage(ui.page, 'all'), { ...POLLING, message: 'the page matches kafkajs and the ledger' })
    .toEqual({
      ...predictOverview(ledger),
      lanes,
      producers: ledger.producers.map((producer) => predictProducer(producer, findIdentity(producer))),
    });
}

function predictOverview({ transactionVersion, producers, openIds }: Ledger) {
  const [oldest = '', ...others] = openIds;
  return {
    protocol: `TV${transactionVersion}`,
    clients: producers.map(({ label, state }) => expect.stringMatching(`^${label} .* ${state}$`)),
    countdown: others.length > 0 ? `${oldest} + ${others.length}` : oldest,
  };
}

function formatName({ topic, index }: LedgerPartition): string {
  return `${topic}-${index}`;
}

function predictLane(partition: LedgerPartition, epochs: readonly number[]) {
  const name = formatName(partition);
  const { lastStableOffset, highWatermark, readCommitted, readUncommitted } = predictFetch(partition);
  const waiting = lastStableOffset < highWatermark ? `, waits at LSO ${lastStableOffset}` : '';
  const cells = partition.entries.map(
    ({ status, key }, offset) =>
      `offset ${offset}, ${status}, ${key === null ? '' : `key ${key}, `}[^,]+ epoch ${epochs[offset]}\\b`,
  );
  if (partition.rejectedCount > 0) {
    const earlier = partition.rejectedCount > 1 ? `, ${partition.rejectedCount - 1} more rejected` : '';
    cells.push(`rejected with 47, not appended, 1 record, .*epoch \\d+${earlier}$`);
  }
  return {
    offsets: `${name}, LSO ${lastStableOffset}, HW ${highWatermark}, LEO ${highWatermark}`,
    consumers: [
      `${name}, lab consumer read_committed, received ${readCommitted.length}${waiting}`,
      `${name}, lab consumer read_uncommitted, received ${readUncommitted.length}`,
    ],
    cells: cells.map((pattern) => expect.stringMatching(`^${name}, ${pattern}`)),
  };
}

function predictProducer(
  { label, state, transactionalId, transaction, isStale, identity }: LedgerProducer,
  coordinator: ProducerIdentity | undefined,
) {
  const name = `Producer ${label}, ${state}`;
  const hasOpenTransaction = transaction === 'written' && !isStale;
  if (transactionalId === null) {
    const panel = expect.not.stringContaining('transactional.id');
    return { name, panel, identities: expect.any(Array), hasOpenTransaction };
  }
  const identities = [identity, coordinator].map((item) => `PID ${item?.producerId}, epoch ${item?.epoch}`);
  const panel = expect.stringMatching(`${identities[0]} .*transactional.id=${transactionalId} `);
  return { name, panel, identities, hasOpenTransaction };
}
