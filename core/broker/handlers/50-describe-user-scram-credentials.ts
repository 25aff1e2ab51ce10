/**
 * DescribeUserScramCredentials (50), v0: returns RESOURCE_NOT_FOUND for each requested user, because no credentials are
 * stored.
 */
import { errorCode } from '#core/protocol/errors.ts';
import { DescribeUserScramCredentials } from '#core/protocol/messages/50-describe-user-scram-credentials.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { defineHandler } from '../handler.ts';

export const describeUserScramCredentials = defineHandler(DescribeUserScramCredentials, handle);

function handle({
  users,
}: RequestData<typeof DescribeUserScramCredentials>): EncodableResponse<typeof DescribeUserScramCredentials> {
  const byName = Map.groupBy(users ?? [], ({ name }) => name);
  return {
    errorCode: 0,
    errorMessage: '',
    results: [...byName].map(([user, occurrences]) =>
      occurrences.length > 1
        ? {
            user,
            errorCode: errorCode('DUPLICATE_RESOURCE'),
            errorMessage: `Cannot describe SCRAM credentials for the same user twice in a single request: ${user}`,
            credentialInfos: [],
          }
        : {
            user,
            errorCode: errorCode('RESOURCE_NOT_FOUND'),
            errorMessage: `Attempt to describe a user credential that does not exist: ${user}`,
            credentialInfos: [],
          },
    ),
  };
}
