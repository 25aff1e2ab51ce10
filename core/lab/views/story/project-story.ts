/** Derives a story from a history, for the sandbox and for log snapshots that contain none. */
import type { YieldingTask } from '#core/base/task.ts';
import { isSamePartition, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { isEpochError } from '#core/history/handlers/producer-responses.ts';
import type { History } from '#core/history/history.ts';
import { type Seq, sliceBy } from '#core/history/timeline.ts';
import { type Epoch, getTransactionStatus } from '#core/history/transaction.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import {
  createStory,
  FIGURE_NAMES_MAX,
  type FigureSpec,
  type Narration,
  type NarrationValues,
  STORY_LIMITS,
  type Story,
  type StoryStep,
} from '#core/lab-api/views/story-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { findWriteOutcome } from '../diagrams/outcome/write-outcome.ts';
import { findClientId, listMoments, type Moment } from './list-moments.ts';

type MomentNarration = Extract<Narration, { kind: 'moment' }>;

/** A topic with more partitions is drawn only with those that a step concerns. */
const LANES_MAX = 4;
/** The moments that are about requests, which lanes do not show. */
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
 * Returns a step for each fault, process change, fencing and write result. If there are too many, it keeps the latest unusual ones,
 * and then the latest ordinary writes.
 */
export async function projectStory(
  history: History,
  { includesDemo }: { readonly includesDemo: boolean },
  task: YieldingTask,
): Promise<Story> {
  const all = listMoments(history).filter((moment) => includesDemo || !isOfDemo(history, moment));
  const byPriority = [
    ...all.filter(({ isRoutine }) => isRoutine),
    ...all.filter(({ isRoutine }) => !isRoutine),
  ];
  const kept = new Set(byPriority.slice(-STORY_LIMITS.steps));
  const steps: StoryStep[] = [];
  const explained = new Set<Epoch>();
  let topic: string | undefined;
  let previous: string | undefined;
  for (const moment of all.filter((each) => kept.has(each))) {
    await task.yieldIfDue();
    topic = findTopic(history, moment) ?? topic;
    const narration = narrate(history, moment);
    if (narration === undefined || JSON.stringify(narration) === previous) continue;
    previous = JSON.stringify(narration);
    const values = { ...narration.values, ...describeEpochRise(history, moment, narration, explained) };
    steps.push({
      seq: moment.seq,
      narration: { ...narration, values },
      figure: chooseFigure(history, moment, narration, topic),
    });
  }
  return createStory('sandbox', steps, kept.size < all.length || !history.isComplete);
}

function isOfDemo(history: History, { entry, process, partition }: Moment): boolean {
  const owner = partition
    ? history.cluster.findTopic(partition.topic, entry.seq)
    : history.processes.find(process ?? '', entry.seq);
  return owner?.workspace === 'demo';
}

function findTopic(history: History, { entry, process, partition }: Moment): string | undefined {
  return partition?.topic ?? history.processes.find(process ?? '', entry.seq)?.settings.topic;
}

function narrate(history: History, moment: Moment): MomentNarration | undefined {
  const { entry, process, seq } = moment;
  const settings = history.processes.find(process ?? '', entry.seq)?.settings;
  const create = (name: MomentNarration['name'], values: NarrationValues): MomentNarration => ({
    kind: 'moment',
    name,
    values: process
      ? {
          client: toProcessLabel(process),
          role: settings?.consumer?.role ?? (settings ? 'producer' : 'external'),
          ...values,
        }
      : values,
  });
  switch (entry.kind) {
    case 'brokerChanged':
      return create('broker', { nodeId: entry.nodeId ?? 1, change: entry.change ?? '' });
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
    case 'transactionChanged': {
      const { producerId, producerEpoch: epoch, transactionalId } = entry.change;
      const by = toProcessLabel(history.epochs.findFencing(producerId, epoch - 1)?.by ?? null) ?? '?';
      return create('zombie', { by, transactionalId, epoch, oldEpoch: epoch - 1 });
    }
  }
  if (entry.kind === 'faultApplied') {
    const { request, fault } = entry;
    // The outcome of the write describes a lost Produce request or ACK more precisely.
    if (request.api !== 'Produce' || !fault.action.startsWith('lose'))
      return create('fault', { api: request.api, action: fault.action, phase: fault.phase });
  }
  const clientId = process ? findClientId(history, process) : undefined;
  const outcome = clientId === undefined ? null : findWriteOutcome(history, clientId, seq);
  if (outcome === null) return undefined;
  const by =
    outcome.name === 'rejected' && isEpochError(outcome.errorCode) ? findFencer(history, moment) : null;
  const { name, ...values } = outcome;
  // The outcome counts only the latest request, whereas a step shows all of a client's consecutive writes.
  if (name === 'stored' && moment.storedCount !== undefined)
    return create(name, { ...values, count: moment.storedCount });
  return by === null ? create(name, values) : create('fenced', { ...values, by: toProcessLabel(by) });
}

/** Returns the client whose InitProducerId caused a rejection, or null. */
function findFencer(history: History, { entry, seq }: Moment): string | null {
  if (entry.kind === 'rejected') return entry.write.fencing?.by ?? null;
  if (entry.kind !== 'coordinatorRejected') return null;
  return (
    history.epochs.findFencing(entry.rejection.producerId, entry.rejection.producerEpoch, seq)?.by ?? null
  );
}

/** Returns the transactional ID of the client that a moment is about, if it has one. */
function findTransactionalId(history: History, { entry, process }: Moment): string | undefined {
  if (entry.kind === 'transactionChanged') return entry.change.transactionalId;
  if (entry.kind === 'appended') return entry.copy.transaction?.transactionalId;
  return history.processes.find(process ?? '', entry.seq)?.settings.transactionalId ?? undefined;
}

/** Returns the values that explain the latest rise of an ID's epoch, unless an earlier step or this step's own text has explained it. */
function describeEpochRise(
  history: History,
  moment: Moment,
  { name }: MomentNarration,
  explained: Set<Epoch>,
): NarrationValues {
  const latest = history.epochs.list(findTransactionalId(history, moment) ?? '', moment.seq).at(-1);
  if (latest === undefined || latest.epoch === 0 || explained.has(latest)) return {};
  explained.add(latest);
  if (name === 'zombie') return {};
  return { newEpoch: latest.epoch, epochCause: latest.cause, epochBy: toProcessLabel(latest.process) ?? '?' };
}

function chooseFigure(
  history: History,
  moment: Moment,
  { name }: MomentNarration,
  topicName: string | undefined,
): FigureSpec {
  const { process, partition, seq } = moment;
  const topic = history.cluster.findTopic(topicName ?? '', seq);
  const clientId = process ? findClientId(history, process) : undefined;
  const clientIds = clientId ? [clientId] : [];
  const own = topicName === undefined ? [] : [{ topic: topicName, partition: partition?.partition ?? 0 }];
  const transactionalId = findTransactionalId(history, moment);
  const written = [...listTransactionPartitions(history, transactionalId, seq), ...own];
  // Earlier versions did not record the state of topics, without which lanes cannot be drawn.
  if (topic === undefined || SEQUENCE_MOMENTS.includes(name))
    return { diagram: 'sequence', panels: [{ clientIds, topics: listTopics(written) }] };
  if (topic.minIsr !== null && REPLICA_MOMENTS.includes(name))
    return {
      diagram: 'replicas',
      panels: [{ clientIds: [], topics: [topic.name], partition: partition?.partition ?? 0 }],
    };
  const concerned = [...listInputPartitions(history, moment), ...written];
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
    diagram: 'lanes',
    panels: [{ clientIds, topics, partitions: partitions.slice(0, FIGURE_NAMES_MAX).map(partitionName) }],
    ...(transactionalId !== undefined && { transactionalId }),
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
function listInputPartitions(history: History, { entry, process, seq }: Moment): readonly TopicPartition[] {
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
