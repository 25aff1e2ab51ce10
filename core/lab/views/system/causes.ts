/** Adds to the picture of a step the recorded facts that explain its result. */
import { partitionName } from '#core/base/topic-partition.ts';
import type { Request, Transaction } from '#core/history/entities.ts';
import { getBrokerOutcome, isDiscarded } from '#core/history/request.ts';
import { isBy } from '#core/history/timeline.ts';
import { findFirstKey, isEndedLate } from '#core/history/transaction.ts';
import type { Cause } from '#core/lab-api/views/cause-views.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { SystemClient, SystemView } from '#core/lab-api/views/system-views.ts';
import type { LabState } from '../../recording/lab-state.ts';
import { describeSequenceLosses, splitIntoCells } from '../write-views.ts';
import { findOvertaken, findResult, findSending } from './recorded-requests.ts';

/** Returns a system view and its lanes with their causes. A cause is listed until its producer sends again or its log grows, unless it is a loss. */
export function addCauses(
  state: LabState,
  view: SystemView,
  lanes: readonly LaneView[],
): { readonly system: SystemView; readonly lanes: readonly LaneView[] } {
  const requests = state.history
    .listEntries(state.at)
    .filter((entry) => entry.kind === 'requestReceived')
    .map(({ request }) => request);
  const faulted = requests.filter(({ faults }) => faults.length > 0);
  const causes = [
    ...view.clients.flatMap((client) => explainWrite(state, client, requests)),
    ...explainSequenceLosses(state, view),
    ...view.transactions.flatMap(({ transactionalId }) => explainLateEnd(state, transactionalId, faulted)),
    ...lanes.flatMap((lane) => explainCompaction(state, lane)),
  ];
  return {
    system: { ...view, causes },
    lanes: lanes.map((lane) => addLaneCauses(state, lane)),
  };
}

/** Returns a lane with the `.txnindex` entry of its latest abort, and with the records that compaction removed. */
export function addLaneCauses(state: LabState, lane: LaneView): LaneView {
  return { ...lane, ...findIndexEntry(lane), ...listRemoved(state, lane) };
}

/** Returns the sandbox's view with the causes that the broker's boxes draw. A note on a client's card would move the cards below it. */
export function addBrokerCauses(state: LabState, view: SystemView): SystemView {
  // Under heavy load the view has no messages, and a cause would disappear before the user could read it.
  if (view.messages.length === 0) return { ...view, causes: explainSequenceLosses(state, view) };
  // Each of the other causes follows from a fault, so a history without faults need not be scanned.
  if (state.history.faults.lastAppliedSeq < state.history.first)
    return { ...view, causes: explainSequenceLosses(state, view) };
  const { causes = [] } = addCauses(state, view, []).system;
  return { ...view, causes: causes.filter(({ node }) => !node.startsWith('client:')) };
}

/** Returns the losses of each partition's latest producer that had one. */
function explainSequenceLosses({ history, at }: LabState, { topics }: SystemView): Cause[] {
  const latest = new Map(
    history.partitions
      .listSequenceLosses(at)
      .filter(({ sent }) => topics.some(({ name }) => name === sent.topic))
      .map((attempt) => [partitionName(attempt.sent), attempt]),
  );
  return [...latest].flatMap(
    ([
      name,
      {
        sent,
        request: { processId },
      },
    ]) => {
      const lost = describeSequenceLosses(history, sent, at, (request) => request.processId === processId);
      return lost ? { kind: 'sequenceReused', node: `partition:${name}`, processId, ...lost } : [];
    },
  );
}

function explainWrite(
  { history, at }: LabState,
  { id, transactionalId }: SystemClient,
  requests: readonly Request[],
): Cause[] {
  // A transactional producer's picture needs the room for its coordinator.
  if (transactionalId !== null) return [];
  const request = requests.findLast(({ processId, api }) => processId === id && api === 'Produce');
  const attempt = request?.attempts[0];
  if (!request?.arrival || !attempt || history.processes.hasRestarted(id, request.seq, at)) return [];
  // The note does not name its producer, so it would seem to describe another producer's later write.
  const { topic } = attempt.sent;
  if (requests.findLast(({ attempts }) => attempts.some(({ sent }) => sent.topic === topic)) !== request)
    return [];
  const { acks, producerId } = request.arrival;
  const { outcome } = findResult(request, at, attempt);
  const [client, node] = [`client:${id}`, `partition:${partitionName(attempt.sent)}`] as const;
  if (acks === 0) return outcome === 'lost' ? [{ kind: 'unnoticedLoss', node: client }] : [];
  // Equal contents alone do not prove a retry.
  const lost = (attempt.evidence === 'sameContent' ? [attempt] : attempt.batch.attempts).find((each) =>
    isDiscarded(each.request, 'response', at),
  );
  const partition = history.partitions.find(attempt.sent, at);
  if (partition === undefined || lost?.copy?.partition !== partition) return [];
  const lostAck = { kind: 'lostAck', node: client, isResent: lost !== attempt } as const;
  if (producerId < 0)
    return [
      { ...lostAck, producerId: null, sequence: null },
      { kind: 'noProducerState', node, isDuplicated: outcome === 'duplicated' },
    ];
  const sequence = attempt.sent.baseSequence;
  const lastSequence = partition.findProducer(producerId, at)?.lastSequence ?? null;
  const repeated = outcome === 'deduplicated' ? sequence : null;
  const causes: Cause[] = [{ ...lostAck, producerId, sequence }];
  if (lastSequence !== null) causes.push({ kind: 'producerState', node, producerId, lastSequence, repeated });
  return causes;
}

function explainLateEnd(state: LabState, transactionalId: string, requests: readonly Request[]): Cause[] {
  const { history, metadata, at } = state;
  const latest = history.transactions.findLatest(transactionalId, at);
  const causes = requests.flatMap((request) => {
    const { arrival } = request;
    if (!latest || arrival?.transactionalId !== transactionalId) return [];
    const intended = findOvertaken(state, request);
    const result = intended && findLateResult(state, request, latest);
    if (!result) return [];
    const hasBumped = intended.decision?.epoch !== intended.epoch;
    return {
      kind: 'lateEnd',
      node: `transaction:${transactionalId}`,
      ...result,
      version: hasBumped ? 2 : Math.min(1, metadata.transactionVersion()),
      seq: findSending(request, at).seq,
      marker: arrival.isCommit ? 'COMMIT' : 'ABORT',
      sent: arrival.producerEpoch,
      intendedKey: findFirstKey(intended, at),
      latestKey: findFirstKey(latest, at),
    } as const;
  });
  return causes.sort((a, b) => a.seq - b.seq).slice(-1);
}

function findLateResult({ history, at }: LabState, request: Request, latest: Transaction) {
  const { decision, epoch: current } = latest;
  const isDecided = isBy(decision, at);
  if (isDecided && isEndedLate(latest) && decision?.request === request)
    return { outcome: 'applied', current } as const;
  const isRejected = history
    .listEntries(at)
    .some(
      (entry) =>
        entry.kind === 'coordinatorRejected' &&
        entry.request === request &&
        entry.seq > latest.seq &&
        entry.rejection.producerEpoch < current,
    );
  if (isRejected) return isDecided ? undefined : ({ outcome: 'rejected', current } as const);
  return getBrokerOutcome(request, at) === 'held' ? ({ outcome: 'waiting', current } as const) : undefined;
}

function explainCompaction({ history, at }: LabState, lane: LaneView): Cause[] {
  const node = `partition:${partitionName(lane)}` as const;
  const last = lane.batches.at(-1);
  const { key, value } = (last?.verdict === 'plain' && last.records.at(-1)) || {};
  const { effect, endOffset } = history.partitions.find(lane, at)?.findCompaction(at) ?? {};
  const count = effect?.removed.superseded ?? 0;
  const causes: Cause[] = key && value === null ? [{ kind: 'tombstone', node, key }] : [];
  if (count > 0 && endOffset === lane.logEndOffset) causes.push({ kind: 'compacted', node, count });
  return causes;
}

/**
 * The entry follows from the marker, so it is also known at an earlier position, whose files are not kept. Compaction rewrites the index.
 * @see Kafka's `LogSegment.updateTxnIndex`
 */
function findIndexEntry({ batches, segments, isCompacted }: LaneView): Pick<LaneView, 'indexEntry'> {
  const last = batches.at(-1);
  if (last?.marker?.type !== 'ABORT' || segments.length < 2 || isCompacted) return {};
  const { segment, producerId, transactionFirstOffset: firstOffset, lastOffset } = last;
  if (firstOffset === null || firstOffset >= segment) return {};
  return { indexEntry: { segment, producerId, firstOffset, lastOffset } };
}

function listRemoved({ history, at }: LabState, lane: LaneView): Pick<LaneView, 'removedRecords'> {
  const partition = lane.isCompacted && history.partitions.find(lane, at);
  if (!partition) return {};
  const removedRecords = partition
    .read(at)
    .flatMap((copy) => splitIntoCells(copy))
    .filter((cell) => cell.offset >= lane.fromOffset && !partition.retains(cell, at))
    .flatMap(({ offset, record }) => (record ? { offset, ...record } : []));
  return { removedRecords };
}
