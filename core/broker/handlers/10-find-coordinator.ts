/**
 * FindCoordinator (10), v0 to v6: returns the leader of the internal topic partition that owns a group or transactional ID.
 * v4 batches keys.
 *
 * The first request creates the internal topic and succeeds, whereas Kafka returns COORDINATOR_NOT_AVAILABLE at first.
 *
 * Not implemented: share groups (key type 2 in v6), which return INVALID_REQUEST.
 */

import { coordinatorPartition } from '#core/base/java-hash.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { ERROR_TEXTS, errorCode } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { listEndpoints, type NodeEndpoint } from '../metadata/broker-endpoints.ts';
import type { Topic } from '../metadata/metadata-cache.ts';

const BATCHED_SINCE = 4;
const TOPIC_BY_KEY_TYPE: readonly string[] = [CONSUMER_OFFSETS, TRANSACTION_STATE];

export const findCoordinator = defineHandler(FindCoordinator, handle);

function handle(
  request: RequestData<typeof FindCoordinator>,
  context: RequestContext,
): EncodableResponse<typeof FindCoordinator> {
  const name = TOPIC_BY_KEY_TYPE[request.keyType];
  const topic =
    name === undefined ? undefined : context.services.topicCreation.getOrCreateInternalTopic(name);
  const toCoordinator = (key: string, successMessage: string) => {
    const node = topic && findLeader(topic, key, context);
    if (node !== undefined) return { ...node, errorCode: 0, errorMessage: successMessage };
    const error: ErrorName = topic === undefined ? 'INVALID_REQUEST' : 'COORDINATOR_NOT_AVAILABLE';
    return {
      nodeId: -1,
      host: '',
      port: -1,
      errorCode: errorCode(error),
      errorMessage: ERROR_TEXTS[error].description,
    };
  };
  if (context.version < BATCHED_SINCE) return toCoordinator(request.key, 'NONE');
  return { coordinators: request.coordinatorKeys.map((key) => ({ key, ...toCoordinator(key, '') })) };
}

function findLeader(
  { name, partitionCount }: Topic,
  key: string,
  context: RequestContext,
): NodeEndpoint | undefined {
  const state = context.services.metadata.partition({
    topic: name,
    partition: coordinatorPartition(key, partitionCount),
  });
  return state && listEndpoints(context, [state.leader])[0];
}
