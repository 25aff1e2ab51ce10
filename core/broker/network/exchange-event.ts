/** Summarizes a request and its response, of any API, for the timeline. */

import type { EventPayload } from '#core/events/events.ts';
import type { SentBatch } from '#core/events/sent-batch.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import type { CompletedExchange, Exchange } from '#core/protocol/interceptor.ts';
import { closesFetchSession, Fetch, READ_COMMITTED } from '#core/protocol/messages/01-fetch.ts';
import { LATEST_TIMESTAMP, ListOffsets } from '#core/protocol/messages/02-list-offsets.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { LeaveGroup } from '#core/protocol/messages/13-leave-group.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import { BATCH_HEADER_SIZE, NONE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import {
  findTopicName,
  listTransactionalIds,
  type TopicNameResolver,
} from '#core/protocol/request-resources.ts';
import type { RequestData, ResponseData } from '#core/protocol/schema/api.ts';
import type { FetchSessionCache } from '../replica/fetch-session.ts';

type Message = { readonly [field: string]: unknown };
/** The fields that describe the response of one API. */
type Result = Partial<EventPayload<'frame.exchanged'>>;

/** Maximum number of partitions listed in an event. */
const PARTITIONS_MAX = 20;
/** Maximum number of a consumer's positions in an event. */
const POSITIONS_MAX = 100;
/** Maximum nesting depth of topics and partitions in a message. */
const DEPTH_MAX = 4;

/** The APIs whose arrival is published. Polling requests such as Fetch and Heartbeat would flood the journal. */
export const ARRIVAL_APIS: ReadonlySet<string> = new Set([
  'Produce',
  'FindCoordinator',
  'InitProducerId',
  'AddPartitionsToTxn',
  'AddOffsetsToTxn',
  'EndTxn',
  'WriteTxnMarkers',
  'TxnOffsetCommit',
  'OffsetCommit',
  'OffsetFetch',
  'JoinGroup',
  'SyncGroup',
  'LeaveGroup',
]);

/** Builds the payload of a `frame.received` event. */
export function toArrivalEvent(
  exchange: Exchange,
  batches: readonly SentBatch[],
  topics: TopicNameResolver,
): EventPayload<'frame.received'> {
  const { frame, connection, clientId, api, request } = exchange;
  const markers = request['markers'] as readonly Message[] | undefined;
  return {
    frame,
    connection,
    clientId,
    api: api.name,
    correlationId: exchange.correlationId,
    transactionalId: listTransactionalIds(exchange)[0] ?? null,
    groupId: (request['groupId'] as string | undefined) || null,
    memberId: (request['memberId'] as string | undefined) || undefined,
    ...findProducer({ request, response: null }),
    partitions: listPartitions(request, topics),
    isCommit: (request['committed'] ?? markers?.[0]?.['transactionResult']) as boolean | undefined,
    acks: request['acks'] as number | undefined,
    batches,
  };
}

/** Builds the payload of a `frame.exchanged` event. */
export function toExchangeEvent(
  exchange: CompletedExchange,
  topics: TopicNameResolver,
  sessions: FetchSessionCache,
): EventPayload<'frame.exchanged'> {
  const { api, request, response, responseFrame } = exchange;
  const software = request['clientSoftwareName'];
  const leaveReason =
    api === LeaveGroup ? (request as RequestData<typeof LeaveGroup>).members[0]?.reason : undefined;
  const partitionErrors: { topic: string; partition: number; errorCode: number }[] = [];
  visitPartitions(response ?? {}, topics, (entry) => {
    if (entry.errorCode !== 0) partitionErrors.push(entry);
  });
  return {
    frame: exchange.frame,
    connection: exchange.connection,
    clientId: exchange.clientId,
    apiKey: api.key,
    api: api.name,
    version: exchange.version,
    correlationId: exchange.correlationId,
    requestSize: exchange.requestFrame.length,
    responseSize: responseFrame === null ? -1 : responseFrame.reduce((sum, chunk) => sum + chunk.length, 0),
    receivedAtMs: exchange.receivedAtMs,
    tookMs: exchange.tookMs,
    errorCode: response === null ? 0 : findErrorCode(response),
    partitionErrors,
    transactionalId: listTransactionalIds(exchange)[0] ?? null,
    ...findProducer(exchange),
    partitions: listPartitions(request, topics),
    groupId: (request['groupId'] as string | undefined) || undefined,
    memberId: ((request['memberId'] || response?.['memberId']) as string | undefined) || undefined,
    memberEpoch: request['memberEpoch'] as number | undefined,
    closesSession: (api === Fetch && closesFetchSession(request)) || undefined,
    isPollTimeout: leaveReason?.includes('poll timeout'),
    software: software ? `${software} ${request['clientSoftwareVersion']}` : undefined,
    ...describeResult(exchange, topics, sessions),
  };
}

function listPartitions(request: Message, topics: TopicNameResolver): readonly string[] {
  const partitions: string[] = [];
  visitPartitions(request, topics, ({ topic, partition }) => {
    if (partitions.length < PARTITIONS_MAX) partitions.push(`${topic}-${partition}`);
  });
  return partitions;
}

function describeFetch(
  { clientId, request, response }: CompletedExchange,
  topics: TopicNameResolver,
  sessions: FetchSessionCache,
): Result {
  const { responses = [], sessionId = 0 } = response as Partial<ResponseData<typeof Fetch>>;
  const fetched = responses.flatMap((topic) =>
    topic.partitions.flatMap(({ partitionIndex: partition, records }) =>
      records?.length ? { topic, partition, records } : [],
    ),
  );
  const fetchedBytes = fetched.reduce((sum, { records }) => sum + records.length, 0);
  if (isBrokerClientId(clientId)) return { fetchedBytes };
  const isReadCommitted = request['isolationLevel'] === READ_COMMITTED;
  if (fetchedBytes === 0) {
    const { topics: named } = request as RequestData<typeof Fetch>;
    const requested =
      sessions.listPartitions(sessionId) ??
      named.flatMap((topic) => topic.partitions.map((each) => ({ ...topic, ...each })));
    const offsets = requested
      .slice(0, POSITIONS_MAX)
      .map(({ topic, topicId, partition, fetchOffset: offset }) => ({
        topic: findTopicName({ topic, topicId }, topics) ?? '',
        partition,
        offset,
      }));
    return { fetchedBytes, positions: { isReadCommitted, offsets } };
  }
  const ranges = fetched.slice(0, PARTITIONS_MAX).map(({ topic, partition, records }) => ({
    topic: findTopicName(topic, topics) ?? '',
    partition,
    ...findOffsetRange(records),
  }));
  return { fetchedBytes, fetched: { isReadCommitted, ranges } };
}

/** Returns the offsets of the complete batches, up to the first one that is corrupt or in a legacy format. */
function findOffsetRange(records: Buffer): { fromOffset: number; toOffset: number } {
  const range = { fromOffset: 0, toOffset: 0 };
  try {
    for (const batch of iterateBatches(records)) {
      if (batch.magic < 2) break;
      if (batch.start === 0) range.fromOffset = batch.baseOffset;
      range.toOffset = batch.lastOffset + 1;
    }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
  }
  return range;
}

function listLatestOffsets({ request, response }: CompletedExchange) {
  const { topics: requested = [] } = request as Partial<RequestData<typeof ListOffsets>>;
  const { topics = [] } = response as Partial<ResponseData<typeof ListOffsets>>;
  const offsets = topics.flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, offset }) => ({ topic, partition, offset })),
  );
  return offsets
    .slice(0, PARTITIONS_MAX)
    .filter(({ topic, partition }) =>
      requested
        .find(({ name }) => name === topic)
        ?.partitions.some((each) => each.partitionIndex === partition && each.timestamp === LATEST_TIMESTAMP),
    );
}

function describeUnknownTopics({ request, response }: CompletedExchange): Result {
  const { topics = [] } = response as Partial<ResponseData<typeof Metadata>>;
  const unknownTopics = topics
    .flatMap(({ name, errorCode }) => (errorCode === ERRORS.UNKNOWN_TOPIC_OR_PARTITION.code && name) || [])
    .slice(0, PARTITIONS_MAX);
  return unknownTopics.length === 0 || request['allowAutoTopicCreation'] ? {} : { unknownTopics };
}

function describeResult(
  exchange: CompletedExchange,
  topics: TopicNameResolver,
  sessions: FetchSessionCache,
): Result {
  const { api, version, response } = exchange;
  if (response === null) return {};
  if (api.key === Fetch.key) return describeFetch(exchange, topics, sessions);
  if (api.key === Metadata.key) return describeUnknownTopics(exchange);
  if (api.key === ListOffsets.key) return { latestOffsets: listLatestOffsets(exchange) };
  if (api.key === FindCoordinator.key) {
    const { coordinators, nodeId } = response as Partial<ResponseData<typeof FindCoordinator>>;
    return { coordinatorId: coordinators?.[0]?.nodeId ?? nodeId };
  }
  // Ignore the producer ID if this response version does not encode it. Handlers set it for every version.
  const field = api.response['producerId'];
  if (field === undefined || version < (field.options.since ?? 0)) return {};
  const assigned = findProducer({ request: {}, response });
  return assigned.producerId === NONE ? {} : { assigned };
}

/** Returns the top-level error code or, without one, the first non-zero error code in a top-level array. */
function findErrorCode(response: Message): number {
  if (typeof response['errorCode'] === 'number') return response['errorCode'];
  for (const list of Object.values(response)) {
    if (!Array.isArray(list)) continue;
    for (const element of list) {
      const code = (element as Message | null)?.['errorCode'];
      if (typeof code === 'number' && code !== 0) return code;
    }
  }
  return 0;
}

interface ProducerIdAndEpoch {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** Returns the producer ID and epoch from the request, the response or the first record batch. */
function findProducer({
  request,
  response,
}: Pick<CompletedExchange, 'request' | 'response'>): ProducerIdAndEpoch {
  const candidates = [
    request,
    ...((request['transactions'] ?? request['markers'] ?? []) as readonly Message[]).slice(0, 1),
    ...(response === null ? [] : [response]),
  ];
  for (const candidate of candidates) {
    const producerId = candidate['producerId'] ?? candidate['v3AndBelowProducerId'];
    const producerEpoch = candidate['producerEpoch'] ?? candidate['v3AndBelowProducerEpoch'];
    if (typeof producerId === 'number' && typeof producerEpoch === 'number' && producerId > NONE) {
      return { producerId, producerEpoch };
    }
  }
  return findProducerInRecords(request) ?? { producerId: NONE, producerEpoch: NONE };
}

function findProducerInRecords(request: Message): ProducerIdAndEpoch | undefined {
  const topics = (request['topicData'] ?? []) as readonly {
    readonly partitionData: readonly { readonly records: Buffer | null }[];
  }[];
  const records = topics[0]?.partitionData[0]?.records;
  if (!records || records.length < BATCH_HEADER_SIZE) return undefined;
  const { producerId, producerEpoch } = new RecordBatch(records);
  return { producerId, producerEpoch };
}

interface PartitionEntry {
  readonly topic: string;
  readonly partition: number;
  readonly errorCode: number;
}

/** Visits every topic partition in a message, at any nesting level. */
function visitPartitions(
  message: Message,
  topics: TopicNameResolver,
  visit: (entry: PartitionEntry) => void,
  depth = 0,
): void {
  if (depth > DEPTH_MAX) return;
  const topic = findTopicName(message, topics);
  for (const list of Object.values(message)) {
    if (!Array.isArray(list)) continue;
    for (const element of list as readonly (Message | number | string | null)[]) {
      if (typeof element === 'number') {
        if (topic !== undefined) visit({ topic, partition: element, errorCode: 0 });
      } else if (typeof element === 'object' && element !== null) {
        const partition = element['partitionIndex'] ?? element['index'] ?? element['partition'];
        const errorCode = element['errorCode'] ?? element['partitionErrorCode'] ?? 0;
        if (topic !== undefined && typeof partition === 'number' && typeof errorCode === 'number') {
          visit({ topic, partition, errorCode });
        } else {
          visitPartitions(element, topics, visit, depth + 1);
        }
      }
    }
  }
}
