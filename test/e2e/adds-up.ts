/** Checks that the lanes and consumers on a page show every record of the logs, or state how many they leave out. */
import { expect, type Locator } from '@playwright/test';
import { partitionName } from '#core/base/topic-partition.ts';
import { formatRecordName } from '#core/format/record-content.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import type { LabFixture } from './lab-fixture.ts';

type Position = InputOf<'logs.partitions'>;
type Picture = ReturnType<typeof readPicture>;
type Log = Awaited<ReturnType<typeof readLogs>>[number];

/** Runs in the page, in either language. Returns only what can be seen without scrolling sideways. */
function readPicture(root: Element) {
  const findAll = (selector: string, parent: Element) => [...parent.querySelectorAll<HTMLElement>(selector)];
  const isOver = (element: Element, other: Element) => {
    const [{ x, width }, { left, right }] = [element.getBoundingClientRect(), other.getBoundingClientRect()];
    return width > 0 && left < x + width / 2 && x + width / 2 <= right;
  };
  const listVisible = (selector: string, parent: Element) =>
    findAll(selector, parent).filter((element) => isOver(element, parent));
  const readOmitted = (side: string, parent: Element) =>
    Number(listVisible(`[data-omitted="${side}"]`, parent)[0]?.textContent.replace(/\D/g, '') ?? 0);

  const lanes = findAll('.lane:has([role="grid"])', root).map((lane) => {
    const section = lane.closest('section:has(> [data-node^="topic:"])');
    return {
      name: lane.querySelector('[role="grid"]')?.ariaLabel ?? '',
      earlier: readOmitted('earlier', lane),
      later: readOmitted('later', lane),
      omittedPartitions: section
        ? Number(listVisible(':scope > p > [data-omitted]', section)[0]?.textContent.replace(/\D/g, '') ?? 0)
        : null,
      cells: listVisible('[role="gridcell"][data-key^="c"]', lane.querySelector('.scroller') ?? lane)
        .filter((cell) => !findAll('.edge', lane).some((edge) => isOver(cell, edge)))
        .sort((a, b) => a.offsetLeft - b.offsetLeft)
        .map(({ ariaLabel }) => ariaLabel ?? ''),
    };
  });
  const consumers = findAll(':is(section, ol)[aria-label^="read_"], .open[data-node^="client:"]', root).map(
    (card) => ({
      name: card.dataset['node'] ?? card.ariaLabel ?? '',
      /** Names the topic or the partition of an isolation level's list. */
      caption:
        card.closest('.preview')?.querySelector('p')?.textContent ??
        card.closest('section')?.querySelector('[role="grid"]')?.ariaLabel,
      earlier: readOmitted('earlier', card.closest('.box.consumer') ?? card),
      labels: listVisible(':scope li > :is(bdi, .label)', card).map(({ textContent }) => textContent),
    }),
  );
  return { lanes, consumers };
}

/** Reads whole topics as Logs does, which is independent of the lanes' views. */
async function readLogs(lab: LabFixture, position: Position, names: readonly string[]) {
  const { value: all } = await lab.call('logs.partitions', position);
  const topics = all.filter((log) => names.includes(partitionName(log))).map(({ topic }) => topic);
  const logs = [];
  for (const log of all.filter(({ topic }) => topics.includes(topic))) {
    const { topic, partition } = log;
    const batches: BatchView[] = [];
    for (let fromOffset = log.logStartOffset; fromOffset < log.logEndOffset;) {
      const query = { ...position, topic, partition, fromOffset, direction: 'up', recordsMax: 5000 } as const;
      const { value: page } = await lab.call('logs.batches', query);
      batches.push(...page);
      fromOffset = (page.at(-1)?.slice?.to ?? page.at(-1)?.lastOffset ?? Infinity) + 1;
    }
    const records = batches.flatMap(({ marker, verdict, records }) =>
      marker ? [] : records.map((record) => ({ ...record, verdict, label: formatRecordName(record) })),
    );
    logs.push({ ...log, name: partitionName(log), records });
  }
  return logs;
}

function* checkLane(lane: Picture['lanes'][number], log: Log): Generator<string> {
  let next = log.logStartOffset + lane.earlier;
  for (const cell of lane.cells) {
    // A fold or a long offset gap is one cell for a range.
    const [, first, last = first] = /, \D+(\d+)(?:\.\.(\d+))?/.exec(cell) ?? [];
    const record = log.records.find(({ offset }) => offset === Number(first));
    if (Number(first) !== next) yield `${log.name} shows offset ${first} where ${next} is due`;
    if (first === last && record?.key && !cell.includes(record.label))
      yield `"${cell}" lacks ${record.label}`;
    next = Number(last) + 1;
  }
  if (next + lane.later !== log.logEndOffset)
    yield `${log.name} accounts for ${next + lane.later} of ${log.logEndOffset} offsets`;
}

/** Returns true if `labels` interleaves the ends of some lists, each in its order and without a gap. */
function isMergedTail(labels: readonly string[], lists: readonly (readonly string[])[]): boolean {
  return (
    labels.length === 0 ||
    lists.some(
      (list, index) =>
        list.at(-1) === labels.at(-1) &&
        isMergedTail(labels.slice(0, -1), lists.with(index, list.slice(0, -1))),
    )
  );
}

function listDeliverable({ records, lastStableOffset, highWatermark }: Log, isolation: string): string[] {
  return records
    .filter(({ offset, verdict }) =>
      isolation === 'read_committed'
        ? offset < lastStableOffset && verdict !== 'aborted'
        : offset < highWatermark,
    )
    .map(({ label }) => label);
}

async function findProblems({ lanes, consumers }: Picture, lab: LabFixture, position: Position) {
  const names = lanes.map(({ name }) => name);
  const logs = await readLogs(lab, position, names);
  const { value: processes } = await lab.call('producers.list', position);
  const problems: string[] = [];
  for (const lane of lanes) {
    const log = logs.find(({ name }) => name === lane.name);
    problems.push(...(log ? checkLane(lane, log) : [`${lane.name} has no log`]));
    // Only the system view stands for a whole topic. Other figures may leave out empty partitions.
    const undrawn = logs
      .filter(({ topic, name }) => topic === log?.topic && !names.includes(name))
      .filter(({ logEndOffset }) => lane.omittedPartitions !== null || logEndOffset > 0);
    if (undrawn.length !== (lane.omittedPartitions ?? 0))
      problems.push(`${log?.topic} omits ${undrawn.length} partitions and states ${lane.omittedPartitions}`);
  }
  for (const { name, caption, earlier, labels } of consumers) {
    // A real consumer can lag, share its topic or receive a record again, so its own reports are the reference.
    const consumption = processes.find(({ id }) => name === `client:${id}`)?.consumption;
    const lists = consumption
      ? [consumption.records.map(formatRecordName)]
      : logs
          .filter((log) => caption === log.name || caption?.split(' ').includes(log.topic))
          .map((log) => listDeliverable(log, name));
    const total = consumption?.receivedCount ?? lists.flat().length;
    if (earlier + labels.length !== total)
      problems.push(`${name} shows ${labels.length} and states ${earlier} more of ${total} records`);
    if (!isMergedTail(labels, lists)) problems.push(`${name} skips or reorders records: ${labels}`);
  }
  return problems;
}

/**
 * Waits until, in every lane and consumer inside `root`, the records that are shown and those that are stated as omitted equal the
 * total, in offset order within a partition. The caller must first wait for the picture, because an empty one passes.
 *
 * @param position The source and position that the picture shows. Defaults to the lab's cluster at present.
 */
export async function expectToAddUp(root: Locator, lab: LabFixture, position: Position = {}): Promise<void> {
  await expect.poll(async () => findProblems(await root.evaluate(readPicture), lab, position)).toEqual([]);
}
