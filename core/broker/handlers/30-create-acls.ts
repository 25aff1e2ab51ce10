/** CreateAcls (30), v1 to v3: returns SECURITY_DISABLED for each ACL, as Kafka does without an authorizer. */
import { errorCode } from '#core/protocol/errors.ts';
import { CreateAcls } from '#core/protocol/messages/30-create-acls.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { defineHandler } from '../handler.ts';
import { NO_AUTHORIZER } from '../security/acl-filter.ts';

export const createAcls = defineHandler(CreateAcls, handle);

function handle({ creations }: RequestData<typeof CreateAcls>): EncodableResponse<typeof CreateAcls> {
  const errorResult = { errorCode: errorCode(NO_AUTHORIZER), errorMessage: 'No Authorizer is configured.' };
  return { results: creations.map(() => errorResult) };
}
