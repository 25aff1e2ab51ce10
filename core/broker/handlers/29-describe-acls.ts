/**
 * DescribeAcls (29), v1 to v3: returns SECURITY_DISABLED, as Kafka does without an authorizer.
 *
 * As in Kafka, a filter with an unknown resource, pattern, operation or permission type closes the connection.
 */
import { errorCode } from '#core/protocol/errors.ts';
import { DescribeAcls } from '#core/protocol/messages/29-describe-acls.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import type { HandlerResult } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { isValidAclFilter, NO_AUTHORIZER } from '../security/acl-filter.ts';

export const describeAcls = defineHandler(DescribeAcls, handle);

function handle(filter: RequestData<typeof DescribeAcls>): HandlerResult<typeof DescribeAcls> {
  if (!isValidAclFilter(filter)) return 'close';
  return {
    errorCode: errorCode(NO_AUTHORIZER),
    errorMessage: 'No Authorizer is configured on the broker',
    resources: [],
  };
}
