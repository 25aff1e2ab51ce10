/** Compares the ledger, the broker as kafkajs reads it, and the page. */
import { expect } from '@playwright/test';
import type { ModelContext } from './context.ts';
import {
  type Ledger,
  type LedgerConsumer,
  type LedgerPartition,
  type LedgerProducer,
  predictFetch,
} from './ledger.ts';
import { readPage } from './read-page.ts';

const POLLING = { intervals: [50, 100, 250, 500], timeout: 60_000 };
/** The number of latest records that a consumer's panel lists. */
const LISTED_RECORDS_MAX = 20;
/** NOT_LEADER_OR_FOLLOWER and NOT_ENOUGH_REPLICAS, which a producer receives or not depending on when it detects a failover. */
const FAILOVER_ERRORS = '6|19';

/**
 * Waits until all three agree, and fails with their difference if they never do.
 *
 * @param topics The topics to open on the page. Defaults to those with records or consumers.
 */
export async function expectAgreement(
  context: ModelContext,
  topics = listUsedTopics(context.ledger),
): Promise<void> {
  const { ledger } = context;
  ledger.advanceConsumers();
  // During an outage, the page must keep showing the state that kafkajs last read.
  if (ledger.brokerState === 'running') await expect(() => checkBroker(context)).toPass(POLLING);

  const lanes = mapByName(ledger.partitions, (partition) => predictLane(ledger, partition));
  // The screen is first read as it is, because switching topics could hide a missed live update.
  await expect(async () => {
    const shown = await readSandbox(context, null);
    expect(shown.overview).toEqual(predictOverview(ledger));
    for (const [name, lane] of Object.entries(shown.lanes)) expect(lane).toEqual(lanes[name]);
  }).toPass(POLLING);
  await expect(async () => {
    const shown = await readSandbox(context, topics);
    const opened = topics.flatMap((topic) => ledger.listPartitions(topic));
    expect(shown.lanes).toEqual(mapByName(opened, (partition) => lanes[formatName(partition)]));
    expect(shown.producers).toEqual(ledger.producers.map(predictProducer));
    for (const [index, consumer] of ledger.consumers.entries())
      checkReceived(ledger, consumer, shown.received[index] ?? []);
  }).toPass(POLLING);
}

/** Reads the page. With several brokers, omits a write that a failover rejected, unless the ledger expects a rejection there. */
async function readSandbox({ ui, ledger }: ModelContext, topics: Parameters<typeof readPage>[1]) {
  const shown = await readPage(ui.page, topics);
  if (ledger.brokerCount === 1) return shown;
  for (const partition of ledger.partitions) {
    const cells = shown.lanes[formatName(partition)]?.cells;
    if (partition.rejectedCount === 0 && cells?.at(-1)?.match(`rejected with (${FAILOVER_ERRORS}),`))
      cells.pop();
  }
  return shown;
}

/** Returns the topics with records or consumers. */
export function listUsedTopics({ partitions, consumers }: Ledger): string[] {
  const used = partitions.filter(({ entries, rejectedCount }) => entries.length + rejectedCount > 0);
  return [...new Set([...used, ...consumers].map(({ topic }) => topic))];
}

function mapByName<T>(partitions: readonly LedgerPartition[], map: (partition: LedgerPartition) => T) {
  return Object.fromEntries(partitions.map((partition) => [formatName(partition), map(partition)]));
}

/** Compares kafkajs with the ledger, and copies the PIDs and epochs, which the ledger does not predict. */
async function checkBroker({ ledger, client }: ModelContext): Promise<void> {
  const fetched = await client.readPartitions(ledger.topics);
  expect(fetched, 'kafkajs matches the ledger').toMatchObject(mapByName(ledger.partitions, predictFetch));
  for (const { label, offsets } of ledger.consumers)
    expect(await client.readCommittedOffsets(`group-${label}`), `committed offsets of ${label}`).toEqual(
      offsets,
    );
  for (const partition of ledger.partitions) partition.epochs = fetched[formatName(partition)]?.epochs ?? [];
  if (ledger.producers.every(({ transactionalId }) => transactionalId === null)) return;
  const identities = await client.readCoordinator();
  for (const producer of ledger.producers) {
    producer.coordinator = identities.get(producer.transactionalId ?? '');
    if (!producer.isStale) producer.identity = producer.coordinator;
  }
}

/** Ignores rows marked as received again, which depend on whether a session expired during a pause or an outage. */
function checkReceived(
  ledger: Ledger,
  { topic, isolation, offsets }: LedgerConsumer,
  rows: readonly string[],
): void {
  for (const { index, entries } of ledger.listPartitions(topic)) {
    const expected = entries
      .slice(0, offsets[index])
      .flatMap(({ key, status }, offset) =>
        key === null || (status === 'aborted' && isolation === 'read_committed')
          ? []
          : `${index} ${offset} ${key}`,
      )
      .reverse();
    const shown = rows.filter((row) => row.startsWith(`${index} `) && !row.includes('redelivered'));
    expect(shown).toEqual(rows.length < LISTED_RECORDS_MAX ? expected : expected.slice(0, shown.length));
  }
}

function predictOverview(ledger: Ledger) {
  const { transactionVersion, processes, producers, openIds, brokerState, held } = ledger;
  const [oldest = '', ...others] = brokerState === 'running' ? openIds : [];
  const faultCount = producers.filter(({ fault }) => fault).length;
  const outage =
    ledger.brokerCount === 1
      ? `^Broker ${brokerState}`
      : `^No broker is running .*${brokerState === 'crashed' ? 'log recovery' : 'last known state'}\\.$`;
  const banner = [
    brokerState !== 'running' && outage,
    held && `^The EndTxn request from .*-${held.producer.label} is held`,
    faultCount > 0 && `^${faultCount} active fault`,
  ];
  return {
    protocol: `TV${transactionVersion}`,
    clients: processes.map((process) =>
      expect.stringMatching(`^${process.label} .* ${predictChip(ledger, process)}$`),
    ),
    countdown: others.length > 0 ? `${oldest} + ${others.length}` : oldest,
    banner: banner.flatMap((pattern) => (pattern ? [expect.stringMatching(pattern)] : [])),
  };
}

function predictChip(ledger: Ledger, process: LedgerProducer | LedgerConsumer): string {
  if (process.state !== 'running' || 'guarantee' in process) return process.state;
  const lag = ledger
    .listPartitions(process.topic)
    .reduce((sum, { index, entries }) => sum + entries.length - (process.offsets[index] ?? 0), 0);
  return lag > 0 ? `lag ${lag}` : 'running';
}

function formatName({ topic, index }: LedgerPartition): string {
  return `${topic}-${index}`;
}

function predictLane(ledger: Ledger, partition: LedgerPartition) {
  const name = formatName(partition);
  const { lastStableOffset, highWatermark, readCommitted, readUncommitted } = predictFetch(partition);
  const waiting = lastStableOffset < highWatermark ? `, waits at LSO ${lastStableOffset}` : '';
  const members = ledger.consumers
    .filter(({ topic }) => topic === partition.topic)
    .map((consumer) => {
      const { label, isolation, offsets } = consumer;
      const offset = offsets[partition.index] ?? 0;
      const progress = `committed offset ${offset}, lag ${highWatermark - offset}`;
      if (consumer.state === 'dead') return `${name}, Consumer ${label}, not assigned, ${progress}`;
      // A pause or an outage can interrupt a rebalance, so the assignment is known only while the consumer polls.
      return ledger.isPolling(consumer)
        ? `${name}, Consumer ${label}, ${isolation}, ${progress}${offset < highWatermark ? waiting : ''}`
        : expect.stringMatching(`^${name}, Consumer ${label}, [^,]+, ${progress}\\b`);
    });
  const cells = partition.entries.map(({ status, key, isDuplicate }, offset) => {
    const epoch = partition.epochs[offset];
    const writer = epoch === -1 ? '' : `, [^,]+ epoch ${epoch}\\b`;
    const details = key === null ? writer : `, key ${key}${writer}${isDuplicate ? ', duplicate' : ''}$`;
    return `offset ${offset}, ${status}${details}`;
  });
  if (partition.rejectedCount > 0 && ledger.brokerCount > 1)
    cells.push(`rejected with (47|${FAILOVER_ERRORS}), not appended`);
  else if (partition.rejectedCount > 0) {
    const earlier = partition.rejectedCount > 1 ? `, ${partition.rejectedCount - 1} more rejected` : '';
    cells.push(`rejected with 47, not appended, 1 record, .*epoch \\d+${earlier}$`);
  }
  return {
    offsets: `${name}, LSO ${lastStableOffset}, HW ${highWatermark}, LEO ${highWatermark}`,
    consumers:
      members.length > 0
        ? members
        : [
            `${name}, lab consumer read_committed, received ${readCommitted.length}${waiting}`,
            `${name}, lab consumer read_uncommitted, received ${readUncommitted.length}`,
          ],
    cells: cells.map((pattern) => expect.stringMatching(`^${name}, ${pattern}`)),
  };
}

function predictProducer({
  label,
  state,
  transactionalId,
  transaction,
  isStale,
  identity,
  coordinator,
  fault,
}: LedgerProducer) {
  const name = `Producer ${label}, ${state}`;
  const hasOpenTransaction = transaction === 'written' && !isStale;
  if (transactionalId === null) {
    const panel = expect.not.stringContaining('transactional.id');
    return { name, panel, fault: fault ?? '', identities: expect.any(Array), hasOpenTransaction };
  }
  const identities = [identity, coordinator].map((item) => `PID ${item?.producerId}, epoch ${item?.epoch}`);
  const panel = expect.stringMatching(`${identities[0]} .*transactional.id=${transactionalId} `);
  return { name, panel, fault: fault ?? '', identities, hasOpenTransaction };
}
