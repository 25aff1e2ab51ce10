/** The errors that each finding can cause. A finding is declared under its `cause` or, lacking one, under its `code`. */
import {
  CAUSE_CODES,
  type CauseId,
  type ClientErrorId,
  type FindingCode,
} from '#core/lab-api/views/diagnosis-views.ts';
import { ERRORS, type ErrorName } from '#core/protocol/errors.ts';

/** An error of the protocol, or one that a client raises itself. */
export type ErrorId = ErrorName | ClientErrorId;

/** Returns true for an error of the protocol. */
export function isErrorName(id: ErrorId): id is ErrorName {
  return id in ERRORS;
}

const OLD_EPOCH = ['PRODUCER_FENCED', 'INVALID_PRODUCER_EPOCH'] as const;
const BLOCKED_WRITE = ['delivery-timeout', 'buffer-exhausted', 'end-timeout'] as const;
const NO_COORDINATOR = [
  'COORDINATOR_NOT_AVAILABLE',
  'init-timeout',
  'offsets-timeout',
  'call-timeout',
] as const;

/** In the order in which to consider the causes. Every check needs a row, so that a new one cannot be left out of the Error tab. */
const ERRORS_BY_CAUSE: { readonly [cause in CauseId]: readonly ErrorId[] } & {
  readonly [code in Exclude<FindingCode, CauseId>]: readonly [];
} = {
  // TransactionCoordinator.handleInitProducerId, abortTimedOutTransactions and endTransaction
  'new-instance': OLD_EPOCH,
  timeout: [...OLD_EPOCH, 'INVALID_TXN_STATE'],
  'ended-transaction': OLD_EPOCH,
  'fencing-loop': OLD_EPOCH,
  // KIP-890
  'late-request': ['INVALID_TXN_STATE', 'TRANSACTION_ABORTABLE'],
  // TransactionStateManager.removeExpiredTransactionalIds, TransactionMetadata.prepareProducerIdRotation
  expired: ['INVALID_PRODUCER_ID_MAPPING', 'TRANSACTIONAL_ID_NOT_FOUND'],
  'new-producer-id': ['INVALID_PRODUCER_ID_MAPPING'],
  // ProducerAppendInfo.checkSequence, KIP-360
  'records-lost': ['OUT_OF_ORDER_SEQUENCE_NUMBER'],
  'sequence-gap': ['OUT_OF_ORDER_SEQUENCE_NUMBER'],
  'producer-state-lost': ['OUT_OF_ORDER_SEQUENCE_NUMBER', 'UNKNOWN_PRODUCER_ID'],
  // ConsumerCoordinator.OffsetCommitResponseHandler
  'lost-partitions': ['UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION', 'commit-failed'],
  // LocalLog.read
  'offset-below-log-start': ['OFFSET_OUT_OF_RANGE'],
  'corrupt-file': ['CORRUPT_MESSAGE', 'KAFKA_STORAGE_ERROR'],
  // Partition.appendRecordsToLeader, DefaultAutoTopicCreationManager
  'missing-topic': ['UNKNOWN_TOPIC_OR_PARTITION', 'metadata-timeout', 'delivery-timeout'],
  'too-few-brokers': [...NO_COORDINATOR, 'INVALID_REPLICATION_FACTOR'],
  'offline-partition': [
    'LEADER_NOT_AVAILABLE',
    'NOT_LEADER_OR_FOLLOWER',
    ...BLOCKED_WRITE,
    ...NO_COORDINATOR,
  ],
  'below-min-isr': [
    'NOT_ENOUGH_REPLICAS',
    'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
    ...BLOCKED_WRITE,
    ...NO_COORDINATOR,
  ],
  // TransactionMarkerChannelManager, KIP-447
  'stuck-in-prepare': ['CONCURRENT_TRANSACTIONS', 'init-timeout', 'call-timeout'],
  'pending-offsets': ['UNSTABLE_OFFSET_COMMIT', 'offsets-timeout', 'call-timeout'],
  // NetworkClient
  unreachable: [
    'NETWORK_EXCEPTION',
    'REQUEST_TIMED_OUT',
    'no-connection',
    'metadata-timeout',
    'init-timeout',
    'offsets-timeout',
    'call-timeout',
    ...BLOCKED_WRITE,
  ],
  // A finding of fault injection has the error that it recorded.
  injected: [],
  // Each finding of these checks has a `cause`, or the error that it recorded.
  'producer-fenced': [],
  'transactional-id-expired': [],
  'producer-error': [],
  redelivery: [],
  // Clients receive no error for these.
  'under-replicated': [],
  'hanging-transaction': [],
  'lso-blocked': [],
  'lag-without-records': [],
  'key-skew': [],
  'missing-indexes': [],
  'topic-id-conflict': [],
  'duplicate-node-id': [],
  'cluster-assumed': [],
  'skipped-folders': [],
};

/** Returns the causes that Doctor can tell apart for an error. Most errors have none besides their description. */
export function listCauses(error: ErrorId): readonly CauseId[] {
  return (Object.keys(ERRORS_BY_CAUSE) as CauseId[]).filter((cause) =>
    ERRORS_BY_CAUSE[cause].includes(error),
  );
}

/** Returns true if a cause is a check, whose findings describe a state and not an event. */
export function isCheck(cause: string): cause is (typeof CAUSE_CODES)[number] {
  return CAUSE_CODES.some((code) => code === cause);
}
