/** DeleteAcls (31), v1 to v3: returns SECURITY_DISABLED for each filter, as Kafka does without an authorizer. */
import { errorCode } from '#core/protocol/errors.ts';
import { DeleteAcls } from '#core/protocol/messages/31-delete-acls.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import type { HandlerResult } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { isValidAclFilter, NO_AUTHORIZER } from '../security/acl-filter.ts';

export const deleteAcls = defineHandler(DeleteAcls, handle);

function handle({ filters }: RequestData<typeof DeleteAcls>): HandlerResult<typeof DeleteAcls> {
  if (!filters.every(isValidAclFilter)) return 'close';
  const errorMessage = 'No Authorizer is configured.';
  return {
    filterResults: filters.map(() => ({
      errorCode: errorCode(NO_AUTHORIZER),
      errorMessage,
      matchingAcls: [],
    })),
  };
}
