/** Compares the ledger, the broker as kafkajs reads it, and the page. */
import { expect, type Page } from '@playwright/test';
import type { LabPage } from '../pages/lab-page.ts';
import type { ModelContext } from './actions.ts';
import {
  type Ledger,
  type LedgerPartition,
  type LedgerProducer,
  type ProducerIdentity,
  predictFetch,
} from './ledger.ts';

const POLLING = { intervals: [20, 50, 100] };

/** Waits until all three agree, and fails with their difference if they never do. */
export async function expectAgreement({ ledger, client, ui }: ModelContext): Promise<void> {
  const mapPartitions = <T>(map: (partition: LedgerPartition) => T, partitions = ledger.partitions) =>
    Object.fromEntries(partitions.map((partition) => [formatName(partition), map(partition)]));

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

  await expectShown(ui, 'overview', predictOverview(ledger));
  // The topic on screen comes first, because switching topics would hide a missed live update.
  const shownTopic = (await findTopicSelect(ui).textContent())?.trim() ?? '';
  for (const topic of new Set([shownTopic, ...ledger.topics])) {
    if (topic !== shownTopic) await showTopic(ui, topic, ledger.topics.length);
    const lanes = mapPartitions(
      (partition) => predictLane(partition, fetched[formatName(partition)]?.epochs ?? []),
      ledger.partitions.filter((partition) => partition.topic === topic),
    );
    await expectShown(ui, 'lanes', lanes);
  }
  for (const producer of ledger.producers) {
    await ui.clients.getByText(producer.label, { exact: true }).dispatchEvent('click');
    await ui.button('Output and details').dispatchEvent('click');
    await expectShown(ui, 'producer', predictProducer(producer, findIdentity(producer)));
  }
}

function expectShown(ui: LabPage, part: 'overview' | 'lanes' | 'producer', expected: object): Promise<void> {
  const message = `the page matches kafkajs and the ledger: ${part}`;
  return expect.poll(async () => (await readPage(ui.page))[part], { ...POLLING, message }).toEqual(expected);
}

function findTopicSelect({ page }: LabPage) {
  return page.locator('[aria-label="Views"] [aria-haspopup="listbox"]');
}

/** Selects a topic. A real click waits for animation frames, which is too slow for every topic after every action. */
async function showTopic(ui: LabPage, topic: string, topicCount: number): Promise<void> {
  const options = ui.page.locator('[data-select-item]');
  await findTopicSelect(ui).dispatchEvent('keydown', { key: 'Enter' });
  await expect(options).toHaveCount(topicCount);
  await options.getByText(topic, { exact: true }).dispatchEvent('pointerup');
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
    return { name, panel, identities: [expect.any(String)], hasOpenTransaction };
  }
  const identities = [identity, coordinator].map((item) => `PID ${item?.producerId}, epoch ${item?.epoch}`);
  const panel = expect.stringMatching(`${identities[0]} .*transactional.id=${transactionalId} `);
  return { name, panel, identities, hasOpenTransaction };
}

function readPage(page: Page) {
  return page.evaluate(() => {
    const listNames = (root: ParentNode, selector: string) =>
      [...root.querySelectorAll(selector)].map((element) => element.ariaLabel);
    const readText = (element: Element | null) => element?.textContent?.replace(/\s+/g, ' ').trim() ?? '';
    const lanes = [...document.querySelectorAll('main [role="grid"]')].map((grid) => [
      grid.ariaLabel,
      {
        offsets: readText(document.getElementById(grid.getAttribute('aria-describedby') ?? '')),
        consumers: listNames(document, `[aria-label^="${grid.ariaLabel}, lab consumer"]`),
        cells: listNames(grid, '[role="gridcell"]'),
      },
    ]);
    const listTexts = (selector: string) => [...document.querySelectorAll(selector)].map(readText);
    const panel = document.querySelector('main section[aria-label^="Producer "]');
    return {
      overview: {
        protocol: listTexts('[role="radio"][aria-checked="true"]').find((text) => text.startsWith('TV')),
        clients: listTexts('[aria-label="Clients"] li').filter((text) => !text.includes('External')),
        countdown: readText(document.querySelector('[role="timer"] span')),
      },
      lanes: Object.fromEntries(lanes),
      producer: {
        name: panel?.ariaLabel,
        panel: readText(panel),
        // The inspector lists the producer's PID and epoch, then the coordinator's.
        identities: listTexts('aside dd').filter((text) => text.startsWith('PID ')),
        hasOpenTransaction:
          document.querySelector(
            'aside :is(.inTransaction, .pausedWithTransaction, .deadWithTransaction)',
          ) !== null,
      },
    };
  });
}
