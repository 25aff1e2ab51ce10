/** Applies the scope of an export to its events and captured requests. */
import type { Task } from '#core/base/task.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { EventType } from '#core/events/events.ts';
import type { DatedTopic } from '#core/lab-api/views/lab-views.ts';
import { decodeRequestFrame, decodeResponseFrame } from '#core/protocol/decode-frame.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { TRANSACTION_KEY_TYPE } from '#core/protocol/request-resources.ts';
import type { RecordedFrame, SnapshotHistory } from '../archive/write-archive.ts';
import { isCoordinatorTopic } from '../source/log-snapshot.ts';
import { narrowMessage, tryCodec } from './coordinator-records.ts';
import { type AllowedNames, listNames, type Name, type NameScope, narrow } from './names.ts';

/** The events that hold the state of an ID or a group, which is needed even while it uses only other topics. */
const STATE_EVENTS: readonly EventType[] = ['txn.stateChanged', 'txn.described', 'group.described'];

/** The APIs in whose messages every name can be found. A filtered export omits the bytes of the others. */
export const FILTERABLE_APIS = new Set([
  ...['ApiVersions', 'Metadata', 'FindCoordinator', 'DescribeCluster', 'DescribeTopicPartitions'],
  ...['Produce', 'Fetch', 'ListOffsets', 'OffsetForLeaderEpoch', 'DeleteRecords', 'ElectLeaders'],
  ...['CreateTopics', 'CreatePartitions', 'DeleteTopics', 'GetTelemetrySubscriptions', 'UpdateFeatures'],
  ...['DescribeConfigs', 'AlterConfigs', 'IncrementalAlterConfigs'],
  ...[
    'JoinGroup',
    'SyncGroup',
    'Heartbeat',
    'LeaveGroup',
    'ConsumerGroupHeartbeat',
    'OffsetCommit',
    'OffsetFetch',
  ],
  ...['OffsetDelete', 'ListGroups', 'DescribeGroups', 'ConsumerGroupDescribe', 'DeleteGroups'],
  ...[
    'InitProducerId',
    'AddPartitionsToTxn',
    'AddOffsetsToTxn',
    'TxnOffsetCommit',
    'EndTxn',
    'WriteTxnMarkers',
  ],
  ...['ListTransactions', 'DescribeTransactions', 'DescribeProducers'],
]);
/** Kafka's `ConfigResource.Type.GROUP`. */
const GROUP_RESOURCE_TYPE = 32;

/** Returns the names in an event and the topics of its request. An incremental fetch has its topics only in the response. */
export function listEventNames(
  { type, data }: AnyEvent,
  history: Pick<SnapshotHistory, 'findFrame'>,
): readonly Name[] {
  return listNames(
    type === 'frame.exchanged' ? [data, { topics: history.findFrame(data.frame)?.topics }] : data,
  );
}

/** Returns a history without the names that are out of scope. A frame is never edited, so one that has such a name is only marked. */
export async function narrowHistory(
  history: SnapshotHistory,
  scope: NameScope,
  task: Task,
): Promise<SnapshotHistory> {
  const frames = new Map<number, RecordedFrame>();
  const narrowAll = async (events: readonly AnyEvent[]) => {
    const kept: AnyEvent[] = [];
    const isOwnerKept = new Map<string, boolean>();
    for (const event of events) {
      const narrowed = narrowEvent(event, listEventNames(event, history), scope);
      for (const key of listOwnedKeys(event))
        isOwnerKept.set(key, isOwnerKept.get(key) || narrowed !== undefined);
      if (narrowed !== undefined) kept.push(narrowed);
      const frame = narrowed?.type === 'frame.exchanged' && history.findFrame(narrowed.data.frame);
      // The topic can also be replaced while the request waits.
      const isInScope = (each: RecordedFrame) =>
        isFrameInScope(each, scope.at({ seq: event.seq })) &&
        listRecordTopics(each).every(scope.at({ atMs: each.atMs }).isWhole);
      if (frame) frames.set(frame.frame, { ...frame, isOutOfScope: !isInScope(frame) });
      await task.yieldIfDue();
    }
    return kept.filter((event) => isOwnerKept.get(findOwnerKey(event)) ?? true);
  };
  return {
    ...history,
    baseline: await narrowAll(history.baseline),
    events: await narrowAll(history.events),
    findFrame: (frame) => frames.get(frame),
  };
}

function narrowEvent(event: AnyEvent, names: readonly Name[], scope: NameScope): AnyEvent | undefined {
  const { allows, isWhole } = scope.at({ seq: event.seq });
  // Its message can quote the request of any client.
  if (event.type === 'broker.handlerFailed')
    return { ...event, data: { ...event.data, message: '', stack: '' } };
  if (event.type === 'process.configured')
    return narrow({ ...event, data: clearSettings(event, scope) }, scope.allows);
  const topics = names.filter(([kind]) => kind === 'topic');
  const isRelevant =
    topics.length === 0 ||
    STATE_EVENTS.includes(event.type) ||
    topics.some(([, topic]) => isWhole(topic) || isCoordinatorTopic(topic)) ||
    // A topic whose log is not exported appears only in what the exported clients and groups did with it.
    (topics.some(allows) && topics.length < names.length);
  return isRelevant ? narrow(event, allows) : undefined;
}

/** Clears the side of a processor that is out of scope, so that the other side can still be replayed. */
function clearSettings({ data: settings }: LabEvent<'process.configured'>, scope: NameScope) {
  const { topic, consumer, recordTopics, launchTopics } = settings;
  const clear = (...name: Name) => (scope.allows(name) ? name[1] : '');
  const isWhole = ({ name, createdAtMs }: DatedTopic) => scope.at({ atMs: createdAtMs }).isWhole(name);
  return {
    ...settings,
    template: narrow(settings.template, scope.allows),
    topic: clear('topic', topic),
    recordTopics: recordTopics?.filter(isWhole),
    launchTopics: launchTopics?.filter(({ name, createdAtMs }) =>
      scope.at({ atMs: createdAtMs }).allows(['topic', name]),
    ),
    consumer: consumer && {
      ...consumer,
      topic: clear('topic', consumer.topic),
      groupId: clear('group', consumer.groupId),
    },
  };
}

/** Returns the keys by which events without a name of their own refer to this one. They are omitted with it. */
function listOwnedKeys({ type, data }: AnyEvent): readonly string[] {
  if (type === 'frame.received' || type === 'frame.exchanged')
    return [`frame ${data.frame}`, `connection ${data.connection}`];
  return type === 'txn.stateChanged'
    ? [`state ${data.logPartition} ${data.logOffset}`, `PID ${data.producerId}`]
    : [];
}

function findOwnerKey({ type, data }: AnyEvent): string {
  if (type === 'fault.applied' || type === 'fault.released') return `frame ${data.frame}`;
  if (type === 'log.appended' && isCoordinatorTopic(data.topic))
    return data.topic === TRANSACTION_STATE
      ? `state ${data.partition} ${data.baseOffset}`
      : `PID ${data.producerId}`;
  return 'connection' in data ? `connection ${data.connection}` : '';
}

function isFrameInScope(frame: RecordedFrame, { allows, isWhole }: AllowedNames): boolean {
  // A follower's fetch of a coordinator's topic returns the records of every ID or group.
  if (!FILTERABLE_APIS.has(frame.api.name) || !listRecordTopics(frame).every(isWhole)) return false;
  const decoded = decodeFrame(frame);
  return decoded !== undefined && narrowMessage(decoded, allows) === decoded;
}

/** Returns the topics whose records a frame can hold. */
export function listRecordTopics({ api, isIdle, topics }: RecordedFrame): readonly string[] {
  return !isIdle && (api.name === 'Produce' || api.name === 'Fetch') ? topics : [];
}

/** Returns a request and its response in the form that `narrowMessage` takes, or undefined if either is malformed. */
export function decodeFrame({ api, version, topics, ...frame }: RecordedFrame): object | undefined {
  return tryCodec(() => {
    const request = decodeRequestFrame(api, version, frame.request);
    const response = frame.response && decodeResponseFrame(api, version, frame.response);
    // The kind of these names depends on another field.
    const keyField = request['keyType'] === TRANSACTION_KEY_TYPE ? 'transactionalIds' : 'groupIds';
    const resources = (request['resources'] ?? []) as readonly {
      resourceType: number;
      resourceName: string;
    }[];
    const groups = resources.flatMap(({ resourceType, resourceName }) =>
      resourceType === GROUP_RESOURCE_TYPE ? resourceName : [],
    );
    return { request, response, topics, groups, [keyField]: [request['key'], request['coordinatorKeys']] };
  });
}
