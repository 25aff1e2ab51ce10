/** Divides a history into the moments that a story can narrate. */

import { isExternalProcess, toExternalClientId } from '#core/base/external-process.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { Copy, Request } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';

/** The requests with which a client begins something new, so that the previous moment ends before them. */
const OPENING_APIS = ['Produce', 'EndTxn', 'InitProducerId', 'AddPartitionsToTxn', 'AddOffsetsToTxn'];

/** The cause of a moment, and the client and partition that it concerns. */
interface Cause {
  readonly entry: Entry;
  /** The process ID of a lab process or external client. */
  readonly process?: string | null | undefined;
  readonly partition?: TopicPartition | undefined;
  /** Consecutive causes with the same key, such as the markers of one transaction, are one moment. */
  readonly key?: unknown;
  /** True for a write or a commit that went as usual. Long stretches of these are summarised. */
  readonly isRoutine?: boolean;
  /** The position of the request, or of the first attempt of its batch, from which the result can be explained. */
  readonly originSeq?: Seq;
}

/** A change that a user would recognise, with its immediate consequences. */
export interface Moment extends Cause {
  readonly history: History;
  /** The last position before anything else began. */
  readonly seq: Seq;
  /** Equal for moments that repeat each other, such as two kills. */
  readonly kind: string;
  /** The batches and markers that it appended. */
  readonly copies: readonly Copy[];
  readonly isOfDemo: boolean;
}

/** Returns the moments of a history, oldest first, in time linear in its length. */
export function listMoments(history: History): readonly Moment[] {
  const moments: { cause: Cause; seq?: Seq | undefined; readonly copies: Copy[] }[] = [];
  for (const entry of history.listEntries()) {
    const cause = findCause(history, entry);
    const last = moments.at(-1);
    if (cause?.key !== undefined && cause.key === last?.cause.key) {
      // A failed send() only repeats the rejection before it.
      if (entry.kind !== 'sendFailed') last.cause = cause;
      last.seq = undefined;
    } else if (cause !== undefined || isOpening(entry)) {
      if (last !== undefined) last.seq ??= Math.max(last.cause.entry.seq, entry.seq - 1);
      if (cause !== undefined) moments.push({ cause, copies: [] });
    }
    if (cause !== undefined && entry.kind === 'appended') moments.at(-1)?.copies.push(entry.copy);
  }
  return moments.map(({ cause, seq = history.last, copies }) => ({
    ...cause,
    history,
    seq,
    copies,
    kind: `${cause.entry.kind} ${findVariant(cause.entry)}`,
    isOfDemo: isOfDemo(history, cause),
  }));
}

/** Returns the client.id of a lab process or external client. */
export function findClientId(history: History, process: string): string | undefined {
  return isExternalProcess(process)
    ? toExternalClientId(process)
    : history.clients.findInstance(process)?.clientId;
}

function findVariant(entry: Entry): unknown {
  switch (entry.kind) {
    case 'processChanged':
    case 'brokerChanged':
      return entry.change;
    case 'appended':
      return entry.copy.markerCause;
    case 'rejected':
      return entry.write.errorCode;
    case 'coordinatorRejected':
      return entry.rejection.errorCode;
    case 'logChanged':
      return entry.change.name;
    case 'faultApplied':
      return entry.fault.action;
    default:
      return '';
  }
}

function isOfDemo(history: History, { entry, process, partition }: Cause): boolean {
  const owner = partition
    ? history.cluster.findTopic(partition.topic, entry.seq)
    : history.processes.find(process ?? '', entry.seq);
  return owner?.workspace === 'demo';
}

function describeRequest(request: Request): Omit<Cause, 'entry'> {
  const [attempt] = request.attempts;
  const { seq: originSeq } = attempt?.batch.attempts[0]?.request ?? request;
  return { process: request.process, partition: attempt?.sent, key: request, originSeq };
}

function isOpening(entry: Entry): boolean {
  if (entry.kind === 'transactionBegun' || entry.kind === 'processReplaced') return true;
  return (
    entry.kind === 'requestReceived' &&
    entry.request.process !== null &&
    OPENING_APIS.includes(entry.request.api)
  );
}

function findCause(history: History, entry: Entry): Cause | undefined {
  const ofRequest = (request: Request | undefined, rest?: Partial<Cause>): Cause | undefined =>
    request?.process ? { entry, ...describeRequest(request), ...rest } : undefined;
  const ofFailure = (process: Cause['process'], partition?: TopicPartition): Cause | undefined =>
    process ? { entry, process, partition, key: `failed ${process}` } : undefined;
  switch (entry.kind) {
    case 'appended': {
      const { append, attempt, transaction, markerCause } = entry.copy;
      if (isInternalTopic(append.topic)) return undefined;
      if (append.marker !== '')
        return (
          transaction && {
            entry,
            process: transaction.process,
            partition: append,
            key: transaction,
            isRoutine: markerCause === 'commit',
          }
        );
      const isRoutine = attempt?.evidence === null && attempt.request.faults.length === 0;
      const key = `stored ${attempt?.request.process}`;
      return ofRequest(attempt?.request, isRoutine ? { isRoutine, key } : {});
    }
    case 'deduplicated':
      return ofRequest(entry.attempt?.request);
    case 'rejected':
      return ofFailure(entry.write.process, entry.write);
    case 'coordinatorRejected':
      // The client retries until the coordinator has completed the previous transaction.
      return entry.rejection.errorCode === ERRORS.CONCURRENT_TRANSACTIONS.code
        ? undefined
        : ofFailure(entry.request?.process);
    case 'faultApplied':
    case 'faultReleased':
      return ofRequest(entry.request, entry.kind === 'faultReleased' ? { key: undefined } : {});
    case 'sendFailed':
      return ofFailure(history.clients.findProcessId(entry.clientId));
    case 'processChanged':
      return entry.change === undefined || entry.change === 'failed'
        ? undefined
        : { entry, process: entry.process };
    case 'groupRebalanced':
      return entry.process === null || isExternalProcess(entry.process)
        ? undefined
        : { entry, process: entry.process };
    case 'transactionChanged':
      return findZombieCause(history, entry);
    case 'brokerChanged':
      // The brokers start before the first position at which the cluster's state is recorded.
      return entry.change === undefined || history.cluster.listTopics(entry.seq).length === 0
        ? undefined
        : { entry };
    case 'leadershipChanged': {
      const { leadership, previous, partition } = entry;
      const isElection = previous !== undefined && previous.leader !== leadership.leader;
      return isElection && !isInternalTopic(partition.topic)
        ? { entry, partition, key: `leader ${partition.topic}` }
        : undefined;
    }
    case 'logChanged':
      return { entry, partition: entry.partition };
    case 'copiesRemoved': {
      const { partition, missingFromOffset } = entry;
      const lost = partition.copies.findLast(
        ({ seq, append }) => seq < entry.seq && append.lastOffset >= missingFromOffset,
      );
      const isDeleted = history.partitions.find(partition, entry.seq) !== partition;
      return isDeleted || isInternalTopic(partition.topic)
        ? undefined
        : ofRequest(lost?.attempt?.request, { partition, key: undefined });
    }
    default:
      return undefined;
  }
}

function findZombieCause(history: History, entry: Entry<'transactionChanged'>): Cause | undefined {
  const { producerId, producerEpoch, cause, to } = entry.change;
  const isNewInstance = cause === 'fence' ? to.startsWith('Prepare') : cause === 'initProducerId';
  const fencing = isNewInstance ? history.epochs.findFencing(producerId, producerEpoch - 1) : undefined;
  if (fencing === undefined || fencing.by === fencing.fenced) return undefined;
  // A process that has ended cannot be a zombie.
  return history.clients.hasEnded(fencing.fenced, entry.seq) ? undefined : { entry, process: fencing.fenced };
}
