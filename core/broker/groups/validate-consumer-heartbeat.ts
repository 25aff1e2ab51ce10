import { GroupError } from '#core/coordinator/group/group-result.ts';
import type { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';

const MEMBER_ID_REQUIRED_SINCE = 1;
const JOIN_EPOCH = 0;
const LEAVE_EPOCH = -1;
const STATIC_LEAVE_EPOCH = -2;

type HeartbeatRequest = RequestData<typeof ConsumerGroupHeartbeat>;

/**
 * Validates the fields of a heartbeat independently of group state. Returns undefined if they are valid.
 * @see Kafka's `GroupCoordinatorService.throwIfConsumerGroupHeartbeatRequestIsInvalid`
 */
export function validateConsumerHeartbeat(
  request: HeartbeatRequest,
  version: number,
  assignors: readonly string[],
): GroupError | undefined {
  const message = validateNonEmptyIds(request, version) ?? validateMemberEpoch(request);
  if (message !== undefined) return new GroupError('INVALID_REQUEST', message);
  const { serverAssignor } = request;
  if (serverAssignor === null || assignors.includes(serverAssignor)) return undefined;
  return new GroupError(
    'UNSUPPORTED_ASSIGNOR',
    `ServerAssignor ${serverAssignor} is not supported. Supported assignors: ${assignors.join(', ')}.`,
  );
}

function validateNonEmptyIds(request: HeartbeatRequest, version: number): string | undefined {
  const { memberId, memberEpoch, groupId, instanceId, rackId } = request;
  const mustHaveId = version >= MEMBER_ID_REQUIRED_SINCE || memberEpoch > 0 || memberEpoch === LEAVE_EPOCH;
  if (mustHaveId && isBlank(memberId)) return "MemberId can't be empty.";
  if (isBlank(groupId)) return "GroupId can't be empty.";
  if (isBlank(instanceId)) return "InstanceId can't be empty.";
  return isBlank(rackId) ? "RackId can't be empty." : undefined;
}

function isBlank(text: string | null): boolean {
  return text !== null && text.trim() === '';
}

function validateMemberEpoch(request: HeartbeatRequest): string | undefined {
  const { memberEpoch, instanceId } = request;
  if (memberEpoch === JOIN_EPOCH) return validateJoin(request);
  if (memberEpoch === STATIC_LEAVE_EPOCH && instanceId === null) return "InstanceId can't be null.";
  return memberEpoch < STATIC_LEAVE_EPOCH ? 'MemberEpoch is invalid.' : undefined;
}

function validateJoin(request: HeartbeatRequest): string | undefined {
  const { rebalanceTimeoutMs, topicPartitions, subscribedTopicNames, subscribedTopicRegex } = request;
  if (rebalanceTimeoutMs === -1) return 'RebalanceTimeoutMs must be provided in first request.';
  if (topicPartitions === null || topicPartitions.length > 0)
    return 'TopicPartitions must be empty when (re-)joining.';
  if (subscribedTopicNames === null && subscribedTopicRegex === null)
    return 'Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.';
  return undefined;
}
