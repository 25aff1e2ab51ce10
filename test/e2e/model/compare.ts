/** Compares the ledger, the broker as kafkajs reads it, and the page. */
import { expect } from '@playwright/test';
import { expectToAddUp } from '../adds-up.ts';
import {
  checkClients,
  checkConnectors,
  checkCoordinators,
  findAssignment,
  predictCards,
} from './compare-system.ts';
import type { ModelContext } from './context.ts';
import { formatName, type Ledger, type LedgerGroup, type LedgerPartition, predictFetch } from './ledger.ts';
import { readConnectors, readPage } from './read-page.ts';

const POLLING = { intervals: [50, 100, 250, 500], timeout: 60_000 };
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
  const { ui, ledger } = context;
  ledger.advanceConsumers();
  // During an outage, the page must keep showing the state that kafkajs last read.
  if (ledger.brokerState === 'running') await expect(() => checkBroker(context)).toPass(POLLING);

  // The screen is first read as it is, because a change of the selection could hide a missed live update.
  await expect(async () => {
    const shown = await readSandbox(context, null);
    expect(shown.overview).toEqual(predictOverview(ledger));
    const lanes = mapByName(ledger.partitions, (partition) => predictLane(ledger, partition));
    for (const lane of shown.lanes) expect(lane).toEqual(lanes[lane.name]);
    checkCoordinators(ledger, shown.coordinators);
    checkConnectors(ledger, await readConnectors(ui.page));
    const dark = await ui.page.locator('button.primary').all();
    expect([[], [true]]).toContainEqual(await Promise.all(dark.map((button) => button.isEnabled())));
  }).toPass(POLLING);
  ledger.sentKey = undefined;
  await expect(async () => {
    const shown = await readSandbox(context, topics);
    const opened = topics.flatMap((topic) => ledger.listPartitions(topic));
    expect(shown.lanes).toEqual(opened.map((partition) => predictLane(ledger, partition)));
    checkClients(ledger, shown.clients);
  }).toPass(POLLING);
  if (ledger.brokerState === 'running') await expectToAddUp(ui.page.getByRole('main'), context.lab);
}

/** Reads the page. With several brokers, omits a write that a failover rejected, unless the ledger expects a rejection there. */
async function readSandbox(context: ModelContext, topics: Parameters<typeof readPage>[1]) {
  const { ui, ledger } = context;
  // The session of a paused or killed consumer can expire at any time.
  for (const consumer of ledger.brokerState === 'running' ? ledger.consumers : [])
    if (
      consumer.group.description?.members.some(({ label }) => label === consumer.label) &&
      consumer.state !== 'running'
    )
      await checkGroup(context, consumer.group);
  const shown = await readPage(ui.page, topics);
  if (ledger.brokerCount === 1) return shown;
  for (const partition of ledger.partitions) {
    const cells = shown.lanes.find(({ name }) => name === formatName(partition))?.cells;
    if (
      !partition.rejections.includes(partition.entries.length) &&
      cells?.at(-1)?.match(`rejected with (${FAILOVER_ERRORS}),`)
    )
      cells.pop();
  }
  return shown;
}

/** Returns the topics with records or consumers. */
export function listUsedTopics({ partitions, groups }: Ledger): string[] {
  const used = partitions.filter(({ entries, rejections }) => entries.length + rejections.length > 0);
  return [...new Set([...used, ...groups].map(({ topic }) => topic))];
}

function mapByName<T>(partitions: readonly LedgerPartition[], map: (partition: LedgerPartition) => T) {
  return Object.fromEntries(partitions.map((partition) => [formatName(partition), map(partition)]));
}

/** Compares kafkajs with the ledger, and copies the PIDs and epochs, which the ledger does not predict. */
async function checkBroker(context: ModelContext): Promise<void> {
  const { ledger, client } = context;
  const fetched = await client.readPartitions(ledger.topics);
  expect(fetched, 'kafkajs matches the ledger').toMatchObject(mapByName(ledger.partitions, predictFetch));
  for (const group of ledger.groups) {
    await checkGroup(context, group);
    expect(await client.readCommittedOffsets(group.id), `committed offsets of ${group.id}`).toEqual(
      group.offsets,
    );
  }
  for (const partition of ledger.partitions) partition.epochs = fetched[formatName(partition)]?.epochs ?? [];
  if (ledger.markers.size === 0 && ledger.producers.every(({ transactionalId }) => transactionalId === null))
    return;
  ledger.coordinators = await client.readCoordinators();
  for (const [id, { state }] of ledger.coordinators)
    expect(state, id).toMatch(ledger.openIds.has(id) ? 'Ongoing' : /Empty|Complete/);
  for (const producer of ledger.producers)
    if (!producer.isStale) producer.identity = ledger.coordinators.get(producer.transactionalId ?? '');
}

/** Checks that a group's polling consumers share all its partitions, and copies the assignment, which the ledger does not predict. */
async function checkGroup({ ledger, client }: ModelContext, group: LedgerGroup): Promise<void> {
  group.description = await client.describeGroup(group.id);
  const { state, members } = group.description;
  const polling = ledger
    .listMembers(group)
    .flatMap((member) => (ledger.isPolling(member) ? member.label : []));
  // The others would otherwise wait ten seconds for the partitions of a paused or killed member.
  for (const { label, memberId } of members)
    if (polling.length > 0 && !polling.includes(label)) await client.removeMember(group.id, memberId);
  expect(state, group.id).toMatch(/Stable|Empty/);
  if (polling.length === 0) return;
  expect(members.map(({ label }) => label).sort()).toEqual(polling);
  expect(members.flatMap(({ partitions }) => partitions).sort()).toEqual(
    ledger.listPartitions(group.topic).map(formatName),
  );
}

function predictOverview(ledger: Ledger) {
  const { transactionVersion, producers, brokerState, held } = ledger;
  const faultCount = producers.filter(({ fault }) => fault).length;
  const outage =
    ledger.brokerCount === 1
      ? `^Broker ${brokerState}`
      : `^No broker is running .*${brokerState === 'crashed' ? 'log recovery' : 'last known state'}\\.$`;
  const banner = [brokerState !== 'running' && outage, faultCount > 0 && `^${faultCount} active fault`];
  return {
    protocol: `TV${transactionVersion}`,
    cards: predictCards(ledger),
    waiting: held ? [`EndTxn ${held.result.toUpperCase()}, ${held.producer.label} → coordinator`] : [],
    banner: banner.flatMap((pattern) => (pattern ? [expect.stringMatching(pattern)] : [])),
  };
}

function predictLane(ledger: Ledger, partition: LedgerPartition) {
  const name = formatName(partition);
  const { lastStableOffset, highWatermark, readCommitted, readUncommitted } = predictFetch(partition);
  const waiting = lastStableOffset < highWatermark ? `, waits at LSO ${lastStableOffset}` : '';
  const members = ledger.consumers
    .filter(({ group }) => group.topic === partition.topic)
    .map((consumer) => {
      const { label, group } = consumer;
      const { isolation, offsets } = group;
      const offset = offsets[partition.index] ?? 0;
      const lag = offset > highWatermark ? 'beyond the end of the log' : `lag ${highWatermark - offset}`;
      const progress = `committed offset ${offset}, ${lag}`;
      if (
        consumer.state === 'dead' ||
        (ledger.isPolling(consumer) && !findAssignment(consumer)?.includes(name))
      )
        return `${name}, Consumer ${label}, not assigned, ${progress}`;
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
  // Only the latest rejection at each offset is drawn.
  for (const [offset, earlier] of [
    ...new Map(partition.rejections.map((end, index) => [end, index])),
  ].reverse()) {
    const exact = `47, not appended, 1 record, .*epoch \\d+( stored for this PID)?${earlier > 0 ? `, ${earlier} more rejected` : ''}$`;
    cells.splice(
      offset,
      0,
      `rejected with ${ledger.brokerCount > 1 ? `(47|${FAILOVER_ERRORS}), not appended` : exact}`,
    );
  }
  return {
    name,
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
