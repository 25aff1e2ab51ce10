/**
 * OffsetCommit (8), v2 to v10: commits a group's offsets, validating the generation and member ID if present.
 *
 * v2 to v4 can override the retention time. v9 supports member epochs and returns GROUP_ID_NOT_FOUND for an unknown
 * group. v10 uses topic IDs. As in Kafka, offsets are not validated against the log.
 */
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { OffsetCommit } from '#core/protocol/messages/08-offset-commit.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { OffsetCommitTopics } from '../groups/offset-commit-topics.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

const TOPIC_IDS_SINCE = 10;
const MEMBER_EPOCHS_SINCE = 9;

export const offsetCommit = defineHandler(OffsetCommit, handle);

function handle(
  request: RequestData<typeof OffsetCommit>,
  { version, services, frame }: RequestContext,
): MaybePromise<EncodableResponse<typeof OffsetCommit>> {
  const topics = new OffsetCommitTopics(request.topics, services.metadata, {
    byId: version >= TOPIC_IDS_SINCE,
  });
  if (topics.offsets.length === 0) return { topics: topics.buildResponse([]) };
  const results = services.groups.commitOffsets({
    groupId: request.groupId,
    generationId: request.generationIdOrMemberEpoch,
    memberId: request.memberId,
    groupInstanceId: request.groupInstanceId,
    supportsMemberEpochs: version >= MEMBER_EPOCHS_SINCE,
    retentionMs: request.retentionTimeMs,
    offsets: topics.offsets,
    frame,
  });
  const response = { topics: topics.buildResponse(results.map(({ error }) => error)) };
  return services.groups.whenCommitted(request.groupId, response, (error) =>
    topics.buildErrorResponse(error),
  );
}
