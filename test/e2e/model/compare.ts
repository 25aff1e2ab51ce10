/** Compares the ledger, the broker as kafkajs reads it, and the page. */
import { expect, type Page } from '@playwright/test';
import type { ModelContext } from './actions.ts';
import { type LedgerPartition, type LedgerProducer, type ProducerIdentity, predictFetch } from './ledger.ts';

const POLLING = { intervals: [20, 50, 100] };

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

  await expect
    .poll(() => readPage(ui.page), { ...POLLING, message: 'the page matches kafkajs and the ledger' })
    .toEqual({
      protocol: `TV${ledger.transactionVersion}`,
      lanes: mapPartitions((partition) =>
        predictLane(partition, fetched[formatName(partition)]?.epochs ?? []),
      ),
      cards: ledger.producers.map((producer) => predictCard(producer, findIdentity(producer))),
    });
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

function predictCard(
  { label, state, transactionalId, transaction, isStale, identity }: LedgerProducer,
  coordinator: ProducerIdentity | undefined,
) {
  const pattern =
    transactionalId === null
      ? 'no transactional.id'
      : `PID ${identity?.producerId} transactional.id=${transactionalId} producer ${label} epoch ${identity?.epoch} .* coordinator epoch ${coordinator?.epoch} `;
  return {
    name: `Producer ${label}, ${state}`,
    text: expect.stringMatching(pattern),
    hasCountdown: transaction === 'written' && !isStale,
  };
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
    return {
      protocol: [...document.querySelectorAll('[role="radio"][aria-checked="true"]')]
        .map(readText)
        .find((text) => text.startsWith('TV')),
      lanes: Object.fromEntries(lanes),
      cards: [...document.querySelectorAll('main section[aria-label^="Producer "]')].map((card) => ({
        name: card.ariaLabel,
        text: readText(card),
        hasCountdown: readText(card).includes('Times out in'),
      })),
    };
  });
}
