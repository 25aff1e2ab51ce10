/**
 * ConsumerGroupHeartbeat (68), v0 to v1: handles joins, heartbeats, assignment acknowledgements and leaves in the
 * consumer protocol, and returns the member's assignment (KIP-848). v1 adds regex subscriptions (RE2) and
 * client-generated member IDs.
 *
 * Returns UNSUPPORTED_VERSION if group.version is 0 or group.coordinator.rebalance.protocols does not include
 * `consumer`.
 */
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { toOrderedPartitionEpochs } from '#core/coordinator/group/consumer/assignment.ts';
import type { ConsumerHeartbeatResult } from '#core/coordinator/group/consumer/consumer-requests.ts';
import { GroupError } from '#core/coordinator/group/group-result.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { isConsumerGroupProtocolEnabled } from '../groups/consumer-protocol-enabled.ts';
import { validateConsumerHeartbeat } from '../groups/validate-consumer-heartbeat.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

type HeartbeatResponse = EncodableResponse<typeof ConsumerGroupHeartbeat>;

export const consumerGroupHeartbeat = defineHandler(ConsumerGroupHeartbeat, handle);

function handle(
  request: RequestData<typeof ConsumerGroupHeartbeat>,
  { version, clientId, clientHost, services }: RequestContext,
): MaybePromise<HeartbeatResponse> {
  if (!isConsumerGroupProtocolEnabled(services))
    return toErrorResponse(new GroupError('UNSUPPORTED_VERSION'));
  const assignors = services.settings.values['group.consumer.assignors'];
  const validationError = validateConsumerHeartbeat(request, version, assignors);
  if (validationError !== undefined) return toErrorResponse(validationError);
  const result = services.groups.consumerHeartbeat({ ...request, clientId: clientId ?? '', clientHost });
  return services.groups.whenCommitted(request.groupId, toResponse(result), (error) =>
    toErrorResponse(new GroupError(error)),
  );
}

function toResponse(result: ConsumerHeartbeatResult): HeartbeatResponse {
  if (result instanceof GroupError) return toErrorResponse(result);
  const { memberId, memberEpoch, heartbeatIntervalMs, assignment } = result;
  return {
    errorCode: 0,
    memberId,
    memberEpoch,
    heartbeatIntervalMs,
    assignment: assignment === null ? null : { topicPartitions: toOrderedPartitionEpochs(assignment) },
  };
}

function toErrorResponse({ error, message }: GroupError): HeartbeatResponse {
  return { errorCode: errorCode(error), errorMessage: message, memberEpoch: 0, heartbeatIntervalMs: 0 };
}
