/** DeleteGroups (42), v0 to v2: deletes empty groups and their committed offsets. */
import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { DeleteGroups } from '#core/protocol/messages/42-delete-groups.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

export const deleteGroups = defineHandler(DeleteGroups, handle);

function handle(
  { groupsNames }: RequestData<typeof DeleteGroups>,
  { services }: RequestContext,
): MaybePromise<EncodableResponse<typeof DeleteGroups>> {
  const deletions = [...new Set(groupsNames)].map((groupId) => {
    const toResult = (error: ErrorName) => ({ groupId, errorCode: errorCode(error) });
    return services.groups.whenCommitted(groupId, toResult(services.groups.delete(groupId)), toResult);
  });
  return andThen(awaitAll(deletions), (results) => ({ results }));
}
