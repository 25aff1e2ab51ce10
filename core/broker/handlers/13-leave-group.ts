/**
 * LeaveGroup (13), v0 to v5: removes members from a group. v3 batches members and can identify static members by
 * instance ID.
 */
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { LeaveGroup } from '#core/protocol/messages/13-leave-group.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

const BATCHED_SINCE = 3;

export const leaveGroup = defineHandler(LeaveGroup, handle);

function handle(
  request: RequestData<typeof LeaveGroup>,
  context: RequestContext,
): MaybePromise<EncodableResponse<typeof LeaveGroup>> {
  return context.services.groups.whenCommitted(request.groupId, leave(request, context), (error) => ({
    errorCode: errorCode(error),
    members: [],
  }));
}

function leave(
  { groupId, memberId, members }: RequestData<typeof LeaveGroup>,
  { version, services }: RequestContext,
): EncodableResponse<typeof LeaveGroup> {
  if (version < BATCHED_SINCE) {
    const result = services.groups.leave(groupId, [{ memberId, groupInstanceId: null }]);
    const error = result.error === 'NONE' ? (result.members[0]?.error ?? 'NONE') : result.error;
    return { errorCode: errorCode(error) };
  }
  const result = services.groups.leave(groupId, members);
  return {
    errorCode: errorCode(result.error),
    members: result.members.map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      errorCode: errorCode(member.error),
    })),
  };
}
