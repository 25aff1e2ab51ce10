/**
 * SyncGroup (14), v0 to v5: stores the leader's assignment and returns each member's part of it. Followers wait for the
 * leader.
 */
import { errorCode } from '#core/protocol/errors.ts';
import { SyncGroup } from '#core/protocol/messages/14-sync-group.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

export const syncGroup = defineHandler(SyncGroup, handle);

async function handle(
  request: RequestData<typeof SyncGroup>,
  { services }: RequestContext,
): Promise<EncodableResponse<typeof SyncGroup>> {
  const { error, protocolType, protocolName, assignment } = await services.groups.sync(request);
  return { errorCode: errorCode(error), protocolType, protocolName, assignment };
}
