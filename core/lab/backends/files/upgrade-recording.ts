/** Brings the events of earlier versions into today's form, so that the history and its views have no cases for them. */

import { createExternalProcessId, isExternalInstance } from '#core/base/external-process.ts';
import type { EventPayload, EventType } from '#core/events/events.ts';
import type { History } from '#core/history/history.ts';
import { ERRORS, type ErrorName } from '#core/protocol/errors.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { TimelineLine } from '#core/snapshot/archive/timeline.ts';
import { InstanceTracker } from '../../clients/external/instance-tracker.ts';

const REQUESTED_CAUSES = ['initProducerId', 'fence', 'addPartitions', 'endTxn'];

/** The events of a single broker do not name it. */
export const ONLY_NODE_ID = 1;
const UPGRADED_PARTITIONS_MAX = 10_000;
const UNRECORDED_TOPIC = {
  workspace: 'sandbox',
  isForeign: false,
  retentionBytes: null,
  minIsr: null,
} as const;
/** With several brokers, later events replace the leader and the ISR. */
const EMPTY_PARTITION = {
  ...{
    leader: ONLY_NODE_ID,
    leaderEpoch: 0,
    replicas: [],
    isr: [],
    segments: [],
    openTransactions: [],
    sizeBytes: 0,
  },
  ...{ logStartOffset: 0, lastStableOffset: 0, highWatermark: 0, logEndOffset: 0 },
};

/** Returns a timeline with the events and fields that its version did not record, as far as the others imply them. */
export function upgradeRecording(
  baseline: readonly TimelineLine[],
  lines: readonly TimelineLine[],
): readonly TimelineLine[] {
  const hasType = (wanted: EventType) =>
    [baseline, lines].some((each) => each.some(({ type }) => type === wanted));
  const numbered = (hasType('frame.received') ? lines : addArrivals(lines)).map(addException);
  const described = hasType('topic.described') ? numbered : addTopicStates(numbered);
  return hasType('log.recordsDeleted') ? described : addDeletions(described);
}

/** Upgrades a recording from before DeleteRecords had an event. A log start offset that rises during such a request is its effect. */
function addDeletions(lines: readonly TimelineLine[]): readonly TimelineLine[] {
  let receivedAtMs = Infinity;
  const upgrade = (line: TimelineLine): TimelineLine[] => {
    if (line.type === 'frame.exchanged' && line.data.api === 'DeleteRecords')
      receivedAtMs = Math.min(receivedAtMs, line.data.receivedAtMs);
    if (line.type !== 'log.startRaised' || line.atMs < receivedAtMs) return [line];
    const { logStartOffset: endOffset, ...partition } = line.data;
    return [{ ...line, type: 'log.recordsDeleted', data: { ...partition, endOffset } }, line];
  };
  return lines.toReversed().flatMap(upgrade).reverse();
}

/**
 * Upgrades a recording from before arrivals were exported, whose coordinator events lack their request. That request is the next one
 * of the transactional ID to complete, because the requests for one ID are handled in order.
 */
function addArrivals(lines: readonly TimelineLine[]): readonly TimelineLine[] {
  const nextRequests = new Map<string | null, EventPayload<'frame.exchanged'>>();
  const upgrade = (line: TimelineLine): TimelineLine[] => {
    if (line.type === 'frame.exchanged' && line.data.api !== 'FindCoordinator')
      nextRequests.set(line.data.transactionalId, line.data);
    const isChange = line.type === 'txn.stateChanged' && REQUESTED_CAUSES.includes(line.data.cause);
    if (!isChange && line.type !== 'txn.refused') return [line];
    const request = nextRequests.get(line.data.transactionalId);
    const numbered = {
      ...line,
      data: { ...line.data, frame: line.data.frame ?? request?.frame },
    } as TimelineLine;
    if (!isChange || (request?.api !== 'InitProducerId' && request?.api !== 'EndTxn')) return [numbered];
    // If InitProducerId had no epoch, its completion has that of the response.
    const hadNoEpoch = request.api === 'InitProducerId' && request.producerEpoch === line.data.producerEpoch;
    const data = {
      ...request,
      groupId: null,
      batches: [],
      ...(hadNoEpoch && { producerId: -1, producerEpoch: -1 }),
    };
    return [numbered, { ...line, atMs: request.receivedAtMs, type: 'frame.received', data }];
  };
  return lines.toReversed().flatMap(upgrade).reverse();
}

/**
 * Upgrades a batch's failure from before its exception was recorded. UNKNOWN_SERVER_ERROR also stood for the exceptions without an error
 * code, so it implies only their superclass.
 */
function addException(line: TimelineLine): TimelineLine {
  if (line.type !== 'producer.batchCompleted' && line.type !== 'producer.batchRetried') return line;
  const { error = 'NONE' } = line.data;
  if (error === 'NONE' || line.data.exception !== undefined) return line;
  const isSpecific = error !== 'UNKNOWN_SERVER_ERROR' && Object.hasOwn(ERRORS, error);
  const exception = isSpecific ? ERRORS[error as ErrorName].exception : 'KafkaException';
  return { ...line, data: { ...line.data, exception } } as TimelineLine;
}

/** Upgrades a recording from before topics were described. A topic that it creates begins empty, and its appends advance it. */
function addTopicStates(lines: readonly TimelineLine[]): readonly TimelineLine[] {
  let partitionsLeft = UPGRADED_PARTITIONS_MAX;
  return lines.flatMap((line): TimelineLine[] => {
    if (line.type !== 'topic.created') return [line];
    const { topic, topicId: id, partitions: partitionCount } = line.data;
    if (partitionCount < 0 || partitionCount > partitionsLeft) return [line];
    partitionsLeft -= partitionCount;
    const state = {
      name: topic,
      id,
      partitionCount,
      isInternal: isInternalTopic(topic),
      ...UNRECORDED_TOPIC,
    };
    const changed = Array.from({ length: partitionCount }, (_, partition) => ({
      partition,
      ...EMPTY_PARTITION,
    }));
    return [line, { ...line, type: 'topic.described', data: { topic, state, changed } }];
  });
}

/**
 * Upgrades a recording from before instances were recorded, in which the connections of each client.id are one client. The result must
 * observe each event after `history`. Returns undefined for a later recording.
 */
export function createUpgradeTracker(
  lines: readonly TimelineLine[],
  history: History,
): InstanceTracker | undefined {
  if (
    lines.some(
      ({ type, process: processId }) =>
        type === 'client.observed' || (processId && isExternalInstance(processId)),
    )
  )
    return undefined;
  return new InstanceTracker(
    history,
    (data) =>
      history.add({
        seq: history.last,
        atMs: history.timeAt(history.last) ?? 0,
        type: 'client.observed',
        data,
      }),
    createExternalProcessId,
  );
}
