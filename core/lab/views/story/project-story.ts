/** Derives a story from a history, for the sandbox and for log snapshots that contain none. */
import type { YieldingTask } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { isEpochError } from '#core/history/handlers/producer-responses.ts';
import type { History } from '#core/history/history.ts';
import { getTransactionStatus } from '#core/history/transaction.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import {
  createStory,
  type FigureSpec,
  type Narration,
  type NarrationValues,
  STORY_LIMITS,
  type Story,
  type StoryStep,
} from '#core/lab-api/views/story-views.ts';
import { findWriteOutcome } from '../diagrams/outcome/write-outcome.ts';
import { findClientId, listMoments, type Moment } from './list-moments.ts';

type MomentNarration = Extract<Narration, { kind: 'moment' }>;

/** A topic with more partitions is drawn only with the one that a step concerns. */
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
  let topic: string | undefined;
  for (const moment of all.filter((each) => kept.has(each))) {
    await task.yieldIfDue();
    topic = findTopic(history, moment) ?? topic;
    const narration = narrate(history, moment);
    if (narration === undefined || JSON.stringify(narration) === JSON.stringify(steps.at(-1)?.narration))
      continue;
    steps.push({ seq: moment.seq, narration, figure: chooseFigure(history, moment, narration, topic) });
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

function chooseFigure(
  history: History,
  { process, partition, seq }: Moment,
  { name }: MomentNarration,
  topicName: string | undefined,
): FigureSpec {
  const topic = history.cluster.findTopic(topicName ?? '', seq);
  const topics = topicName === undefined ? [] : [topicName];
  // Earlier versions did not record the state of topics, without which lanes cannot be drawn.
  if (topic === undefined || SEQUENCE_MOMENTS.includes(name)) {
    const clientId = process ? findClientId(history, process) : undefined;
    return { diagram: 'sequence', panels: [{ clientIds: clientId ? [clientId] : [], topics }] };
  }
  const isReplicas = topic.minIsr !== null && REPLICA_MOMENTS.includes(name);
  const isSingle = isReplicas || topic.partitionCount > LANES_MAX;
  return {
    diagram: isReplicas ? 'replicas' : 'lanes',
    panels: [{ clientIds: [], topics, ...(isSingle && { partition: partition?.partition ?? 0 }) }],
  };
}
