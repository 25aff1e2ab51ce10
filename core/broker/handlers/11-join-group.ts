/**
 * JoinGroup (11), v0 to v9: adds a member to the next generation of a classic group and responds when the join phase
 * completes.
 *
 * During a protocol migration (KIP-848), a consumer protocol group also accepts classic members. They get an immediate
 * response with no leader.
 *
 * v1 adds the rebalance timeout. v4 requires a new dynamic member to rejoin with its assigned member ID. v5 adds static
 * membership. v9 lets a rejoining static leader skip the assignment.
 */
import { errorCode } from '#core/protocol/errors.ts';
import { JoinGroup } from '#core/protocol/messages/11-join-group.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

const KNOWN_MEMBER_ID_SINCE = 4;
const NULL_PROTOCOL_NAME_SINCE = 7;
const SKIP_ASSIGNMENT_SINCE = 9;

export const joinGroup = defineHandler(JoinGroup, handle);

async function handle(
  request: RequestData<typeof JoinGroup>,
  { version, clientId, clientHost, services }: RequestContext,
): Promise<EncodableResponse<typeof JoinGroup>> {
  const { groupId, memberId, groupInstanceId, sessionTimeoutMs, protocolType, protocols } = request;
  const result = await services.groups.join({
    groupId,
    memberId,
    groupInstanceId,
    clientId: clientId ?? '',
    clientHost,
    sessionTimeoutMs,
    rebalanceTimeoutMs: version === 0 ? sessionTimeoutMs : request.rebalanceTimeoutMs,
    protocolType,
    protocols,
    requiresKnownMemberId: version >= KNOWN_MEMBER_ID_SINCE,
    supportsSkippingAssignment: version >= SKIP_ASSIGNMENT_SINCE,
  });
  return {
    errorCode: errorCode(result.error),
    generationId: result.generationId,
    protocolType: result.protocolType,
    protocolName: result.protocolName ?? (version >= NULL_PROTOCOL_NAME_SINCE ? null : ''),
    leader: result.leader,
    skipAssignment: result.skipAssignment,
    memberId: result.memberId,
    members: result.members,
  };
}
