/** DeleteGroups (42), v0 to v2: deletes empty groups and their committed offsets. */
import { errorCode } from '#core/protocol/errors.ts';
import { DeleteGroups } from '#core/protocol/messages/42-delete-groups.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

export const deleteGroups = defineHandler(DeleteGroups, handle);

function handle(
  { groupsNames }: RequestData<typeof DeleteGroups>,
  { services }: RequestContext,
): EncodableResponse<typeof DeleteGroups> {
  return {
    results: [...new Set(groupsNames)].map((groupId) => ({
      groupId,
      errorCode: errorCode(services.groups.delete(groupId)),
    })),
  };
}
