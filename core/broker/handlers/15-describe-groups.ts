/**
 * DescribeGroups (15), v0 to v6: returns the state, protocol and members of classic groups.
 *
 * An unknown group or a consumer protocol group is reported as Dead, with no error up to v5 and
 * GROUP_ID_NOT_FOUND in v6.
 */
import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { DescribeGroups } from '#core/protocol/messages/15-describe-groups.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { AUTHORIZED_OPERATIONS_OMITTED, GROUP_OPERATIONS } from '../security/authorized-operations.ts';

const NOT_FOUND_SINCE = 6;

type GroupResponse = EncodableResponse<typeof DescribeGroups>['groups'][number];

export const describeGroups = defineHandler(DescribeGroups, handle);

function handle(
  request: RequestData<typeof DescribeGroups>,
  { version, services }: RequestContext,
): MaybePromise<EncodableResponse<typeof DescribeGroups>> {
  const authorizedOperations = request.includeAuthorizedOperations
    ? GROUP_OPERATIONS
    : AUTHORIZED_OPERATIONS_OMITTED;
  const describeGroup = (groupId: string): GroupResponse => {
    const { error, group, isConsumerGroup } = services.groups.describe(groupId);
    if (error !== 'NONE') return toErrorResponse(groupId, error);
    if (group === undefined)
      return { ...toNotFoundResponse(groupId, { version, isConsumerGroup }), authorizedOperations };
    return {
      errorCode: 0,
      groupId,
      groupState: group.state,
      protocolType: group.protocolType,
      protocolData: group.protocol,
      members: group.members.map(({ metadata, assignment, ...member }) => ({
        ...member,
        memberMetadata: metadata,
        memberAssignment: assignment,
      })),
      authorizedOperations,
    };
  };
  const results = request.groups.map((groupId) =>
    services.groups.whenDescribable(groupId, describeGroup(groupId), (error) =>
      toErrorResponse(groupId, error),
    ),
  );
  return andThen(awaitAll(results), (groups) => ({ groups }));
}

function toErrorResponse(groupId: string, error: ErrorName): GroupResponse {
  return { ...toEmptyResponse(groupId, ''), errorCode: errorCode(error) };
}

function toEmptyResponse(groupId: string, groupState: string): GroupResponse {
  return { errorCode: 0, groupId, groupState, protocolType: '', protocolData: '', members: [] };
}

function toNotFoundResponse(
  groupId: string,
  {
    version,
    isConsumerGroup = false,
  }: { readonly version: number; readonly isConsumerGroup?: boolean | undefined },
): GroupResponse {
  const dead = toEmptyResponse(groupId, 'Dead');
  if (version < NOT_FOUND_SINCE) return dead;
  return {
    ...dead,
    errorCode: errorCode('GROUP_ID_NOT_FOUND'),
    errorMessage: isConsumerGroup
      ? `Group ${groupId} is not a classic group.`
      : `Group ${groupId} not found.`,
  };
}
