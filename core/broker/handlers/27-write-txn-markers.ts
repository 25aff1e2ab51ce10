/**
 * WriteTxnMarkers (27), v1 to v2: writes transaction markers to partitions and waits for their replication. It is sent by
 * coordinators on other brokers, and by administrators who abort a hanging transaction (KIP-664).
 *
 * v2 includes the transaction version. Under transaction version 2, a marker for an open transaction must have a higher
 * epoch. A producer ID or epoch of −1 fails the whole request, as in Kafka.
 */

import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { WriteTxnMarkers } from '#core/protocol/messages/27-write-txn-markers.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';

/** The result of writing one marker to one partition. */
interface MarkerResult {
  readonly producerId: number;
  readonly topic: string;
  readonly partition: number;
  readonly error: ErrorName;
}

type WritableTxnMarker = RequestData<typeof WriteTxnMarkers>['markers'][number];
type WriteTxnMarkersResponse = EncodableResponse<typeof WriteTxnMarkers>;

export const writeTxnMarkers = defineHandler(WriteTxnMarkers, handle);

function handle(
  { markers }: RequestData<typeof WriteTxnMarkers>,
  { services }: RequestContext,
): MaybePromise<WriteTxnMarkersResponse> {
  const results: MaybePromise<MarkerResult[]>[] = [];
  for (const marker of markers) {
    const markerResults = writeMarker(marker, services);
    // Fail every marker in the response, although the markers already written stay in the log.
    if (markerResults === undefined) return buildResponse(markers, markers.flatMap(toFailedResults));
    results.push(markerResults);
  }
  return andThen(awaitAll(results), (resolved) => buildResponse(markers, resolved.flat()));
}

/**
 * Writes a marker to its partitions. Returns undefined if it lacks a producer ID or epoch and targets an existing
 * partition outside `__consumer_offsets`.
 */
function writeMarker(
  marker: WritableTxnMarker,
  { markers, metadata }: BrokerServices,
): MaybePromise<MarkerResult[]> | undefined {
  const { producerId, producerEpoch, transactionResult, coordinatorEpoch, transactionVersion } = marker;
  const partitions = listPartitions(marker);
  const lacksProducer = producerId === NONE || producerEpoch === NONE;
  const exists = (topicPartition: TopicPartition) => metadata.partition(topicPartition) !== undefined;
  const isDirectAppend = (topicPartition: TopicPartition) =>
    topicPartition.topic !== CONSUMER_OFFSETS && exists(topicPartition);
  if (lacksProducer && partitions.some(isDirectAppend)) return undefined;
  if (lacksProducer || transactionVersion === NONE) {
    return partitions.map((topicPartition) => ({
      producerId,
      ...topicPartition,
      error: exists(topicPartition) ? 'UNKNOWN_SERVER_ERROR' : 'UNKNOWN_TOPIC_OR_PARTITION',
    }));
  }
  const markerFields = { producerId, producerEpoch, coordinatorEpoch, transactionVersion, partitions };
  return andThen(markers.write({ ...markerFields, commit: transactionResult }), (errors) =>
    partitions.map((topicPartition, i) => ({
      producerId,
      ...topicPartition,
      error: errors[i] ?? 'UNKNOWN_SERVER_ERROR',
    })),
  );
}

function toFailedResults(marker: WritableTxnMarker): MarkerResult[] {
  const { producerId } = marker;
  return listPartitions(marker).map((topicPartition) => ({
    producerId,
    ...topicPartition,
    error: 'UNKNOWN_SERVER_ERROR',
  }));
}

function listPartitions({ topics }: WritableTxnMarker): TopicPartition[] {
  return topics.flatMap(({ name, partitionIndexes }) =>
    partitionIndexes.map((partition) => ({ topic: name, partition })),
  );
}

function buildResponse(
  markers: readonly WritableTxnMarker[],
  results: readonly MarkerResult[],
): WriteTxnMarkersResponse {
  // The response has one entry per producer ID, even if the request has several markers for it.
  const byProducer = Map.groupBy(results, ({ producerId }) => producerId);
  const producerIds = new Set(markers.map(({ producerId }) => producerId));
  return {
    markers: [...producerIds].map((producerId) => ({
      producerId,
      topics: toTopicResults(byProducer.get(producerId) ?? []),
    })),
  };
}

function toTopicResults(results: readonly MarkerResult[]) {
  return [...Map.groupBy(results, ({ topic }) => topic)].map(([name, entries]) => ({
    name,
    partitions: entries.map(({ partition, error }) => ({
      partitionIndex: partition,
      errorCode: errorCode(error),
    })),
  }));
}
