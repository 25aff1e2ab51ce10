/**
 * FindCoordinator (10), v0 to v6: returns this broker for every group and transactional ID. v4 batches keys.
 *
 * The first request creates the internal topic and succeeds, whereas Kafka returns COORDINATOR_NOT_AVAILABLE at first.
 *
 * Not implemented: share groups (key type 2 in v6), which return INVALID_REQUEST.
 */
import type { ErrorName } from '#core/protocol/errors.ts';
import { ERRORS, errorCode } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

const BATCHED_SINCE = 4;
const TOPIC_BY_KEY_TYPE: readonly string[] = [CONSUMER_OFFSETS, TRANSACTION_STATE];

export const findCoordinator = defineHandler(FindCoordinator, handle);

function handle(
  request: RequestData<typeof FindCoordinator>,
  { version, services, advertised }: RequestContext,
): EncodableResponse<typeof FindCoordinator> {
  const topic = TOPIC_BY_KEY_TYPE[request.keyType];
  const error: ErrorName = topic === undefined ? 'INVALID_REQUEST' : 'NONE';
  if (topic !== undefined) services.topicCreation.getOrCreateInternalTopic(topic);
  const node =
    error === 'NONE' ? { nodeId: services.nodeId, ...advertised } : { nodeId: -1, host: '', port: -1 };
  const code = errorCode(error);
  if (version < BATCHED_SINCE) {
    return { errorCode: code, errorMessage: error === 'NONE' ? 'NONE' : ERRORS[error].description, ...node };
  }
  return {
    coordinators: request.coordinatorKeys.map((key) => ({
      key,
      ...node,
      errorCode: code,
      errorMessage: error === 'NONE' ? '' : ERRORS[error].description,
    })),
  };
}
