/**
 * TxnOffsetCommit (28), v0 to v5: commits offsets in a transaction. They take effect when the COMMIT marker
 * is written.
 *
 * v3 includes the member ID and generation to fence zombie group members (KIP-447). Up to v4, the
 * `__consumer_offsets` partition is verified with the transaction coordinator; v5 adds it to the transaction
 * implicitly (KIP-890). v4 supports TRANSACTION_ABORTABLE.
 */
import { andThen, type MaybePromise } from '#core/base/maybe-promise.ts';
import { mapAppendError } from '#core/coordinator/runtime/coordinator-runtime.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { TxnOffsetCommit } from '#core/protocol/messages/28-txn-offset-commit.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { OffsetCommitTopics } from '../groups/offset-commit-topics.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import type { VerificationLookup } from '../transactions/transaction-verification.ts';

type TxnOffsetCommitRequest = RequestData<typeof TxnOffsetCommit>;
type TxnOffsetCommitResponse = EncodableResponse<typeof TxnOffsetCommit>;

const IMPLICIT_ADD_SINCE = 5;
const ABORTABLE_ERROR_SINCE = 4;
const LOAD_IN_PROGRESS_SINCE = 2;
const NO_SEQUENCE = -1;

export const txnOffsetCommit = defineHandler(TxnOffsetCommit, handle);

function handle(
  request: TxnOffsetCommitRequest,
  context: RequestContext,
): MaybePromise<TxnOffsetCommitResponse> {
  const { version, services, frame } = context;
  const { transactionalId, groupId, producerId, producerEpoch } = request;
  const topics = new OffsetCommitTopics(
    request.topics.map((topic) => ({ ...topic, topicId: ZERO_UUID })),
    services.metadata,
    { byId: false },
  );
  if (topics.offsets.length === 0) return { topics: topics.buildResponse([]) };
  if (groupId === '') return topics.buildErrorResponse('INVALID_GROUP_ID');
  const partition = services.groups.partitionFor(groupId);
  const verified = services.verification.verify({
    transactionalId,
    producerId,
    producerEpoch,
    frame,
    supportedOperation:
      version >= IMPLICIT_ADD_SINCE
        ? 'implicitAdd'
        : version >= ABORTABLE_ERROR_SINCE
          ? 'abortableError'
          : 'defaultError',
    retriesConcurrentTransactions: false,
    partitions: [{ topic: CONSUMER_OFFSETS, partition, baseSequence: NO_SEQUENCE }],
  });
  return andThen(verified, (getVerification) =>
    commitVerified(request, context, {
      topics,
      verification: getVerification({ topic: CONSUMER_OFFSETS, partition }),
    }),
  );
}

function commitVerified(
  request: TxnOffsetCommitRequest,
  { version, services, frame }: RequestContext,
  options: { readonly topics: OffsetCommitTopics; readonly verification: ReturnType<VerificationLookup> },
): MaybePromise<TxnOffsetCommitResponse> {
  const { topics, verification } = options;
  if (verification.error !== 'NONE')
    return topics.buildErrorResponse(downgradeError(toCoordinatorError(verification.error), version));
  const results = services.groups.commitTransactionalOffsets({
    groupId: request.groupId,
    generationId: request.generationId,
    memberId: request.memberId,
    groupInstanceId: request.groupInstanceId,
    producerId: request.producerId,
    producerEpoch: request.producerEpoch,
    verificationGuard: verification.guard,
    offsets: topics.offsets,
    frame,
  });
  const response = {
    topics: topics.buildResponse(results.map(({ error }) => downgradeError(error, version))),
  };
  return services.groups.whenCommitted(request.groupId, response, (error) =>
    topics.buildErrorResponse(error),
  );
}

/** Maps a verification error to one that clients expect from a group coordinator. */
function toCoordinatorError(error: ErrorName): ErrorName {
  // Older clients retry on COORDINATOR_LOAD_IN_PROGRESS but do not expect NETWORK_EXCEPTION here.
  return error === 'NETWORK_EXCEPTION' ? 'COORDINATOR_LOAD_IN_PROGRESS' : mapAppendError(error);
}

function downgradeError(error: ErrorName, version: number): ErrorName {
  const isOldVersion = version < LOAD_IN_PROGRESS_SINCE;
  return isOldVersion && error === 'COORDINATOR_LOAD_IN_PROGRESS' ? 'COORDINATOR_NOT_AVAILABLE' : error;
}
