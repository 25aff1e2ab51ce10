/** Derives a story from a history, for the sandbox and for log snapshots that contain none. */

import { isExternalInstance } from '#core/base/external-process.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { isSamePartition, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { isEpochError } from '#core/history/handlers/producer-responses.ts';
import type { History } from '#core/history/history.ts';
import { type Seq, sliceBy } from '#core/history/timeline.ts';
import { getTransactionStatus } from '#core/history/transaction.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import {
  createStory,
  FIGURE_NAMES_MAX,
  type FigureSpec,
  type Narration,
  type NarrationValues,
  type Story,
  type StoryStep,
} from '#core/lab-api/views/story-views.ts';
import type { WriteOutcome } from '#core/lab-api/views/write-outcome.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { findWriteOutcome } from '../diagrams/outcome/write-outcome.ts';
import { type ChosenMoment, chooseMoments } from './choose-moments.ts';
import { findClientId, listMoments, type Moment } from './list-moments.ts';

type MomentNarration = Extract<Narration, { kind: 'moment' }>;

/** A topic with more partitions is drawn only with those that a step concerns. */
const LANES_MAX = 4;
/** The moments that are about the order of requests, which the system view does not show. */
const SEQUENCE_MOMENTS: readonly MomentNarration['name'][] = [
  ...([
    'fault',
    'ackLost',
    'requestLost',
    'retried',
    'deduplicated',
    'duplicated',
    'storedLate',
    'recordsLost',
    'sendFailed',
  ] as const),
  ...(['overtaken', 'lateApplied', 'lateIgnored', 'lateRejected'] as const),
];
const REPLICA_MOMENTS: readonly MomentNarration['name'][] = ['broker', 'leader', 'lostInFailover'];

/**
 * Returns a step for each moment that `chooseMoments` keeps.
 * @param histories The periods of one recording, oldest first.
 */
export async function projectStory(
  histories: readonly History[],
  { includesDemo, pinned = [] }: { readonly includesDemo: boolean; readonly pinned?: readonly Seq[] },
  task: YieldingTask,
): Promise<Story> {
  const { chosen, isPartial } = chooseMoments(
    histories.flatMap(listMoments).filter(({ isOfDemo }) => includesDemo || !isOfDemo),
    pinned,
  );
  const steps: StoryStep[] = [];
  const explained = new Set<string>();
  let topic: string | undefined;
  let previous: string | undefined;
  for (const moment of chosen) {
    await task.yieldIfDue();
    topic = findTopic(moment, topic);
    const narration = narrate(moment);
    if (narration === undefined || JSON.stringify(narration) === previous) continue;
    previous = JSON.stringify(narration);
    const values = { ...narration.values, ...describeEpochRise(moment, narration, explained) };
    steps.push({
      seq: moment.seq,
      narration: { ...narration, values },
      figure: { ...chooseFigure(moment, narration, topic), atMs: moment.history.timeAt(moment.seq) },
    });
  }
  return createStory('sandbox', steps, isPartial || histories.some(({ isComplete }) => !isComplete));
}

/** Ends each stored step about a process with its moment. Version 0.3.0 stored a position after the next launch had begun. */
export function alignProcessSteps(story: Story, history: History): Story {
  const moments = listMoments(history);
  const align = (step: StoryStep): StoryStep => {
    if (step.narration.kind !== 'moment' || step.narration.name !== 'process') return step;
    const moment = moments.findLast(({ entry }) => entry.seq <= step.seq);
    return moment && moment.seq < Math.min(step.seq, history.last) ? { ...step, seq: moment.seq } : step;
  };
  return { ...story, steps: story.steps.map(align) };
}

/** A change of a broker is drawn on a topic of the sandbox's clients, so that it stays in an export without the other topics. */
function findTopic(
  { history, entry, process, partition }: Moment,
  previous: string | undefined,
): string | undefined {
  if (entry.kind !== 'brokerChanged')
    return partition?.topic ?? history.processes.find(process ?? '', entry.seq)?.settings.topic ?? previous;
  const own = history.processes
    .list(entry.seq)
    .flatMap(({ workspace, settings }) => (workspace === 'sandbox' ? settings.topic : []));
  return own.find((topic) => topic === previous) ?? own.at(-1) ?? previous;
}

function narrate(moment: ChosenMoment): MomentNarration | undefined {
  const { history, entry, process, seq, summary } = moment;
  if (summary)
    return { kind: 'moment', name: 'routine', values: { ...summary, isCounted: String(summary.isCounted) } };
  const settings = history.processes.find(process ?? '', entry.seq)?.settings;
  const create = (name: MomentNarration['name'], values: NarrationValues): MomentNarration => ({
    kind: 'moment',
    name,
    values: process
      ? {
          client: toProcessLabel(process),
          role:
            settings?.consumer?.role ??
            (settings
              ? 'producer'
              : (isExternalInstance(process) && history.externalClients.find(process, seq)?.role) ||
                'external'),
          ...values,
        }
      : values,
  });
  switch (entry.kind) {
    case 'brokerChanged':
      return create('broker', { nodeId: entry.nodeId ?? 1, change: entry.change ?? '' });
    case 'logChanged': {
      const { name, ...values } = entry.change;
      return create(name, { ...values, partition: partitionName(entry.partition) });
    }
    case 'leadershipChanged': {
      const { leader, leaderEpoch, isr, isUnclean } = entry.leadership;
      return create('leader', {
        partition: partitionName(entry.partition),
        leader,
        leaderEpoch,
        isr: isr.join(', '),
        isUnclean: String(isUnclean),
      });
    }
    case 'processChanged': {
      const last = history.transactions.list(settings?.transactionalId ?? '', seq).at(-1);
      const isOpen = last?.process === entry.process && getTransactionStatus(last, seq) === 'open';
      return create('process', { change: entry.change ?? '', hasOpenTransaction: String(isOpen) });
    }
    case 'groupRebalanced': {
      const { joined, moves } = entry.rebalance;
      return create('rebalance', {
        groupId: entry.groupId,
        change: joined.length > 0 ? 'joined' : 'left',
        count: moves.length,
      });
    }
    case 'transactionChanged': {
      const { producerId, producerEpoch: epoch, transactionalId } = entry.change;
      const by = toProcessLabel(history.epochs.findFencing(producerId, epoch - 1)?.by ?? null) ?? '?';
      return create('zombie', { by, transactionalId, epoch, oldEpoch: epoch - 1 });
    }
  }
  return narrateRequest(moment, create);
}

function narrateRequest(
  moment: Moment,
  create: (name: MomentNarration['name'], values: NarrationValues) => MomentNarration,
): MomentNarration | undefined {
  const { history, entry, process, seq } = moment;
  if (entry.kind === 'faultApplied') {
    const { request, fault } = entry;
    // The outcome of the write describes a lost Produce request or ACK more precisely.
    if (request.api !== 'Produce' || !fault.action.startsWith('lose'))
      return create('fault', { api: request.api, action: fault.action, phase: fault.phase });
  }
  const clientId = process ? findClientId(history, process) : undefined;
  const outcome =
    (clientId === undefined ? null : findWriteOutcome(history, clientId, seq)) ?? describeEntry(moment);
  if (outcome === null) return undefined;
  const by = outcome.name === 'rejected' && isEpochError(outcome.errorCode) ? findFencer(moment) : null;
  const { name, ...values } = outcome;
  if ((name === 'committed' || name === 'aborted') && isStillBlocked(moment))
    return create('endedBlocked', { ...values, end: name });
  // The outcome counts only the latest request, whereas a step shows all of a client's consecutive writes.
  if (name === 'stored' && moment.isRoutine)
    return create(name, {
      ...values,
      count: moment.copies.reduce((sum, { append }) => sum + append.recordCount, 0),
    });
  return by === null ? create(name, values) : create('fenced', { ...values, by: toProcessLabel(by) });
}

/** Returns true if another open transaction keeps the LSO below one of a moment's markers. */
function isStillBlocked({ history, copies, seq }: Moment): boolean {
  return copies.some(({ append }) =>
    history.cluster
      .findPartition(append, seq)
      ?.openTransactions.some(({ firstOffset }) => firstOffset < append.baseOffset),
  );
}

/** Describes a rejection or an abort whose client has no outcome yet, as when another client's request ends the moment. */
function describeEntry({ entry }: Moment): WriteOutcome | null {
  if (entry.kind === 'rejected') return { name: 'rejected', errorCode: entry.write.errorCode };
  if (entry.kind !== 'appended' || entry.copy.append.marker !== 'ABORT') return null;
  const { append, markerCause } = entry.copy;
  return {
    name: 'aborted',
    cause: markerCause ?? 'other',
    partition: partitionName(append),
    offset: append.baseOffset,
  };
}

/** Returns the client whose InitProducerId caused a rejection, or null. */
function findFencer({ history, entry, seq }: Moment): string | null {
  if (entry.kind === 'rejected') return entry.write.fencing?.by ?? null;
  if (entry.kind !== 'coordinatorRejected') return null;
  return (
    history.epochs.findFencing(entry.rejection.producerId, entry.rejection.producerEpoch, seq)?.by ?? null
  );
}

/** Returns the transactional ID of the client that a moment is about, if it has one. */
function findTransactionalId({ history, entry, process }: Moment): string | undefined {
  if (entry.kind === 'transactionChanged') return entry.change.transactionalId;
  if (entry.kind === 'appended') return entry.copy.transaction?.transactionalId;
  return history.processes.find(process ?? '', entry.seq)?.settings.transactionalId ?? undefined;
}

/** Returns the values that explain the latest rise of an ID's epoch, unless an earlier step or this step's own text has explained it. */
function describeEpochRise(
  moment: Moment,
  { name }: MomentNarration,
  explained: Set<string>,
): NarrationValues {
  const latest = moment.history.epochs.list(findTransactionalId(moment) ?? '', moment.seq).at(-1);
  const key = `${latest?.producerId} ${latest?.epoch}`;
  if (latest === undefined || latest.epoch === 0 || explained.has(key)) return {};
  explained.add(key);
  if (name === 'zombie') return {};
  return { newEpoch: latest.epoch, epochCause: latest.cause, epochBy: toProcessLabel(latest.process) ?? '?' };
}

function chooseFigure(moment: Moment, { name }: MomentNarration, topicName: string | undefined): FigureSpec {
  const { history, process, partition, seq } = moment;
  const topic = history.cluster.findTopic(topicName ?? '', seq);
  const clientId = process ? findClientId(history, process) : undefined;
  const clientIds = clientId ? [clientId] : [];
  const own = topicName === undefined ? [] : [{ topic: topicName, partition: partition?.partition ?? 0 }];
  const transactionalId = findTransactionalId(moment);
  const written = [...listTransactionPartitions(history, transactionalId, seq), ...own];
  // Earlier versions did not record the state of topics, without which lanes cannot be drawn.
  if (topic === undefined || SEQUENCE_MOMENTS.includes(name))
    return {
      diagram: 'sequence',
      panels: [{ clientIds, process: process ?? undefined, topics: listTopics(written) }],
    };
  if (topic.minIsr !== null && REPLICA_MOMENTS.includes(name))
    return {
      diagram: 'replicas',
      panels: [{ clientIds: [], topics: [topic.name], partition: partition?.partition ?? 0 }],
    };
  const concerned = [...listInputPartitions(moment), ...written];
  const topics = listTopics(concerned);
  const partitions = topics.flatMap((each) => {
    const all = history.cluster
      .listPartitions(each, seq)
      .map(({ partition }) => ({ topic: each, partition }));
    return all.length <= LANES_MAX
      ? all
      : all.filter((one) => concerned.some((other) => isSamePartition(one, other)));
  });
  return {
    diagram: 'system',
    panels: [
      {
        clientIds,
        process: process ?? undefined,
        topics,
        partitions: partitions.slice(0, FIGURE_NAMES_MAX).map(partitionName),
      },
    ],
  };
}

/** Returns the partitions of user topics to which the latest transaction of an ID had written at a position. */
function listTransactionPartitions(
  history: History,
  transactionalId: string | undefined,
  at: Seq,
): readonly TopicPartition[] {
  const copies = history.transactions.list(transactionalId ?? '', at).at(-1)?.copies ?? [];
  return sliceBy(copies, at).flatMap(({ append }) => (isInternalTopic(append.topic) ? [] : append));
}

/** Returns the first partitions with records of the topic that a consumer or processor reads. */
function listInputPartitions({ history, entry, process, seq }: Moment): readonly TopicPartition[] {
  const topic = history.processes.find(process ?? '', entry.seq)?.settings.consumer?.topic;
  if (topic === undefined) return [];
  return history.cluster
    .listPartitions(topic, seq)
    .filter(({ logEndOffset }) => logEndOffset > 0)
    .slice(0, LANES_MAX)
    .map(({ partition }) => ({ topic, partition }));
}

function listTopics(partitions: readonly TopicPartition[]): readonly string[] {
  return [...new Set(partitions.map(({ topic }) => topic))].slice(0, FIGURE_NAMES_MAX);
}
