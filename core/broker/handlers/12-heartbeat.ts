/** Heartbeat (12), v0 to v4: keeps a member's session alive and reports whether its group is rebalancing. */
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { Heartbeat } from '#core/protocol/messages/12-heartbeat.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

export const heartbeat = defineHandler(Heartbeat, handle);

function handle(
  { groupId, ...identity }: RequestData<typeof Heartbeat>,
  { services }: RequestContext,
): MaybePromise<EncodableResponse<typeof Heartbeat>> {
  const response = { errorCode: errorCode(services.groups.heartbeat(groupId, identity)) };
  return services.groups.whenCommitted(groupId, response, (error) => ({ errorCode: errorCode(error) }));
}
