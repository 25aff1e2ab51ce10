/**
 * ConsumerGroupDescribe (69), v0 to v1: returns the state, epochs and members of consumer protocol groups (KIP-848). v1
 * adds each member's type (classic or consumer).
 *
 * Returns UNSUPPORTED_VERSION for each group if group.version is 0 or group.coordinator.rebalance.protocols does not
 * include `consumer`.
 */
import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import type { ConsumerGroupDescription } from '#core/coordinator/group/group-descriptions.ts';
import { GroupError } from '#core/coordinator/group/group-result.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { ConsumerGroupDescribe } from '#core/protocol/messages/69-consumer-group-describe.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { isConsumerGroupProtocolEnabled } from '../groups/consumer-protocol-enabled.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { AUTHORIZED_OPERATIONS_OMITTED, GROUP_OPERATIONS } from '../security/authorized-operations.ts';

type DescribedGroup = EncodableResponse<typeof ConsumerGroupDescribe>['groups'][number];

const CLASSIC_MEMBER = 0;
const CONSUMER_MEMBER = 1;

export const consumerGroupDescribe = defineHandler(ConsumerGroupDescribe, handle);

function handle(
  { groupIds, includeAuthorizedOperations }: RequestData<typeof ConsumerGroupDescribe>,
  { services }: RequestContext,
): MaybePromise<EncodableResponse<typeof ConsumerGroupDescribe>> {
  const isEnabled = isConsumerGroupProtocolEnabled(services);
  const authorizedOperations = includeAuthorizedOperations ? GROUP_OPERATIONS : AUTHORIZED_OPERATIONS_OMITTED;
  const results = groupIds.map((groupId): MaybePromise<DescribedGroup> => {
    if (!isEnabled) return toErrorResponse(groupId, new GroupError('UNSUPPORTED_VERSION'));
    const group = services.groups.describeConsumerGroup(groupId);
    const response =
      group instanceof GroupError
        ? toErrorResponse(groupId, group)
        : { ...toDescribedGroup(group), authorizedOperations };
    return services.groups.whenDescribable(groupId, response, (error) =>
      toErrorResponse(groupId, new GroupError(error)),
    );
  });
  return andThen(awaitAll(results), (groups) => ({ groups }));
}

function toErrorResponse(groupId: string, { error, message }: GroupError): DescribedGroup {
  return {
    errorCode: errorCode(error),
    errorMessage: message,
    groupId,
    groupState: '',
    groupEpoch: 0,
    assignmentEpoch: 0,
    assignorName: '',
    members: [],
  };
}

function toDescribedGroup({
  groupId,
  state,
  groupEpoch,
  assignmentEpoch,
  assignorName,
  members,
}: ConsumerGroupDescription): DescribedGroup {
  return {
    errorCode: 0,
    groupId,
    groupState: state,
    groupEpoch,
    assignmentEpoch,
    assignorName,
    members: members.map(({ assignment, targetAssignment, isClassic, ...member }) => ({
      ...member,
      assignment: { topicPartitions: assignment },
      targetAssignment: { topicPartitions: targetAssignment },
      memberType: isClassic ? CLASSIC_MEMBER : CONSUMER_MEMBER,
    })),
  };
}
