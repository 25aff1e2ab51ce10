import type { Message } from '#core/base/message.ts';

/**
 * Kafka's error codes. `retriable` and `refreshesMetadata` are the Java client's defaults; individual APIs may differ.
 * @see Kafka's `Errors` and the exception classes of kafka-clients 4.3
 */
interface ErrorDefinition {
  readonly code: number;
  readonly retriable: boolean;
  /** True if the client refreshes its metadata before retrying. */
  readonly refreshesMetadata: boolean;
  /** Name of the Java exception class; '' for NONE. */
  readonly exception: string;
}

export const ERRORS = {
  UNKNOWN_SERVER_ERROR: {
    code: -1,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnknownServerException',
  },
  NONE: { code: 0, retriable: false, refreshesMetadata: false, exception: '' },
  OFFSET_OUT_OF_RANGE: {
    code: 1,
    retriable: false,
    refreshesMetadata: false,
    exception: 'OffsetOutOfRangeException',
  },
  CORRUPT_MESSAGE: {
    code: 2,
    retriable: true,
    refreshesMetadata: false,
    exception: 'CorruptRecordException',
  },
  UNKNOWN_TOPIC_OR_PARTITION: {
    code: 3,
    retriable: true,
    refreshesMetadata: true,
    exception: 'UnknownTopicOrPartitionException',
  },
  INVALID_FETCH_SIZE: {
    code: 4,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidFetchSizeException',
  },
  LEADER_NOT_AVAILABLE: {
    code: 5,
    retriable: true,
    refreshesMetadata: true,
    exception: 'LeaderNotAvailableException',
  },
  NOT_LEADER_OR_FOLLOWER: {
    code: 6,
    retriable: true,
    refreshesMetadata: true,
    exception: 'NotLeaderOrFollowerException',
  },
  REQUEST_TIMED_OUT: { code: 7, retriable: true, refreshesMetadata: false, exception: 'TimeoutException' },
  BROKER_NOT_AVAILABLE: {
    code: 8,
    retriable: false,
    refreshesMetadata: false,
    exception: 'BrokerNotAvailableException',
  },
  REPLICA_NOT_AVAILABLE: {
    code: 9,
    retriable: true,
    refreshesMetadata: true,
    exception: 'ReplicaNotAvailableException',
  },
  MESSAGE_TOO_LARGE: {
    code: 10,
    retriable: false,
    refreshesMetadata: false,
    exception: 'RecordTooLargeException',
  },
  STALE_CONTROLLER_EPOCH: {
    code: 11,
    retriable: false,
    refreshesMetadata: false,
    exception: 'ControllerMovedException',
  },
  OFFSET_METADATA_TOO_LARGE: {
    code: 12,
    retriable: false,
    refreshesMetadata: false,
    exception: 'OffsetMetadataTooLarge',
  },
  NETWORK_EXCEPTION: { code: 13, retriable: true, refreshesMetadata: true, exception: 'NetworkException' },
  COORDINATOR_LOAD_IN_PROGRESS: {
    code: 14,
    retriable: true,
    refreshesMetadata: false,
    exception: 'CoordinatorLoadInProgressException',
  },
  COORDINATOR_NOT_AVAILABLE: {
    code: 15,
    retriable: true,
    refreshesMetadata: false,
    exception: 'CoordinatorNotAvailableException',
  },
  NOT_COORDINATOR: {
    code: 16,
    retriable: true,
    refreshesMetadata: false,
    exception: 'NotCoordinatorException',
  },
  INVALID_TOPIC_EXCEPTION: {
    code: 17,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidTopicException',
  },
  RECORD_LIST_TOO_LARGE: {
    code: 18,
    retriable: false,
    refreshesMetadata: false,
    exception: 'RecordBatchTooLargeException',
  },
  NOT_ENOUGH_REPLICAS: {
    code: 19,
    retriable: true,
    refreshesMetadata: false,
    exception: 'NotEnoughReplicasException',
  },
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: {
    code: 20,
    retriable: true,
    refreshesMetadata: false,
    exception: 'NotEnoughReplicasAfterAppendException',
  },
  INVALID_REQUIRED_ACKS: {
    code: 21,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidRequiredAcksException',
  },
  ILLEGAL_GENERATION: {
    code: 22,
    retriable: false,
    refreshesMetadata: false,
    exception: 'IllegalGenerationException',
  },
  INCONSISTENT_GROUP_PROTOCOL: {
    code: 23,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InconsistentGroupProtocolException',
  },
  INVALID_GROUP_ID: {
    code: 24,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidGroupIdException',
  },
  UNKNOWN_MEMBER_ID: {
    code: 25,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnknownMemberIdException',
  },
  INVALID_SESSION_TIMEOUT: {
    code: 26,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidSessionTimeoutException',
  },
  REBALANCE_IN_PROGRESS: {
    code: 27,
    retriable: false,
    refreshesMetadata: false,
    exception: 'RebalanceInProgressException',
  },
  INVALID_COMMIT_OFFSET_SIZE: {
    code: 28,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidCommitOffsetSizeException',
  },
  TOPIC_AUTHORIZATION_FAILED: {
    code: 29,
    retriable: false,
    refreshesMetadata: false,
    exception: 'TopicAuthorizationException',
  },
  GROUP_AUTHORIZATION_FAILED: {
    code: 30,
    retriable: false,
    refreshesMetadata: false,
    exception: 'GroupAuthorizationException',
  },
  CLUSTER_AUTHORIZATION_FAILED: {
    code: 31,
    retriable: false,
    refreshesMetadata: false,
    exception: 'ClusterAuthorizationException',
  },
  INVALID_TIMESTAMP: {
    code: 32,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidTimestampException',
  },
  UNSUPPORTED_SASL_MECHANISM: {
    code: 33,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnsupportedSaslMechanismException',
  },
  ILLEGAL_SASL_STATE: {
    code: 34,
    retriable: false,
    refreshesMetadata: false,
    exception: 'IllegalSaslStateException',
  },
  UNSUPPORTED_VERSION: {
    code: 35,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnsupportedVersionException',
  },
  TOPIC_ALREADY_EXISTS: {
    code: 36,
    retriable: false,
    refreshesMetadata: false,
    exception: 'TopicExistsException',
  },
  INVALID_PARTITIONS: {
    code: 37,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidPartitionsException',
  },
  INVALID_REPLICATION_FACTOR: {
    code: 38,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidReplicationFactorException',
  },
  INVALID_REPLICA_ASSIGNMENT: {
    code: 39,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidReplicaAssignmentException',
  },
  INVALID_CONFIG: {
    code: 40,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidConfigurationException',
  },
  NOT_CONTROLLER: {
    code: 41,
    retriable: true,
    refreshesMetadata: false,
    exception: 'NotControllerException',
  },
  INVALID_REQUEST: {
    code: 42,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidRequestException',
  },
  UNSUPPORTED_FOR_MESSAGE_FORMAT: {
    code: 43,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnsupportedForMessageFormatException',
  },
  POLICY_VIOLATION: {
    code: 44,
    retriable: false,
    refreshesMetadata: false,
    exception: 'PolicyViolationException',
  },
  OUT_OF_ORDER_SEQUENCE_NUMBER: {
    code: 45,
    retriable: false,
    refreshesMetadata: false,
    exception: 'OutOfOrderSequenceException',
  },
  DUPLICATE_SEQUENCE_NUMBER: {
    code: 46,
    retriable: false,
    refreshesMetadata: false,
    exception: 'DuplicateSequenceException',
  },
  INVALID_PRODUCER_EPOCH: {
    code: 47,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidProducerEpochException',
  },
  INVALID_TXN_STATE: {
    code: 48,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidTxnStateException',
  },
  INVALID_PRODUCER_ID_MAPPING: {
    code: 49,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidPidMappingException',
  },
  INVALID_TRANSACTION_TIMEOUT: {
    code: 50,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidTxnTimeoutException',
  },
  CONCURRENT_TRANSACTIONS: {
    code: 51,
    retriable: true,
    refreshesMetadata: false,
    exception: 'ConcurrentTransactionsException',
  },
  TRANSACTION_COORDINATOR_FENCED: {
    code: 52,
    retriable: false,
    refreshesMetadata: false,
    exception: 'TransactionCoordinatorFencedException',
  },
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: {
    code: 53,
    retriable: false,
    refreshesMetadata: false,
    exception: 'TransactionalIdAuthorizationException',
  },
  SECURITY_DISABLED: {
    code: 54,
    retriable: false,
    refreshesMetadata: false,
    exception: 'SecurityDisabledException',
  },
  OPERATION_NOT_ATTEMPTED: {
    code: 55,
    retriable: false,
    refreshesMetadata: false,
    exception: 'OperationNotAttemptedException',
  },
  KAFKA_STORAGE_ERROR: {
    code: 56,
    retriable: true,
    refreshesMetadata: true,
    exception: 'KafkaStorageException',
  },
  LOG_DIR_NOT_FOUND: {
    code: 57,
    retriable: false,
    refreshesMetadata: false,
    exception: 'LogDirNotFoundException',
  },
  SASL_AUTHENTICATION_FAILED: {
    code: 58,
    retriable: false,
    refreshesMetadata: false,
    exception: 'SaslAuthenticationException',
  },
  UNKNOWN_PRODUCER_ID: {
    code: 59,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnknownProducerIdException',
  },
  REASSIGNMENT_IN_PROGRESS: {
    code: 60,
    retriable: false,
    refreshesMetadata: false,
    exception: 'ReassignmentInProgressException',
  },
  DELEGATION_TOKEN_AUTH_DISABLED: {
    code: 61,
    retriable: false,
    refreshesMetadata: false,
    exception: 'DelegationTokenDisabledException',
  },
  DELEGATION_TOKEN_NOT_FOUND: {
    code: 62,
    retriable: false,
    refreshesMetadata: false,
    exception: 'DelegationTokenNotFoundException',
  },
  DELEGATION_TOKEN_OWNER_MISMATCH: {
    code: 63,
    retriable: false,
    refreshesMetadata: false,
    exception: 'DelegationTokenOwnerMismatchException',
  },
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: {
    code: 64,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnsupportedByAuthenticationException',
  },
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: {
    code: 65,
    retriable: false,
    refreshesMetadata: false,
    exception: 'DelegationTokenAuthorizationException',
  },
  DELEGATION_TOKEN_EXPIRED: {
    code: 66,
    retriable: false,
    refreshesMetadata: false,
    exception: 'DelegationTokenExpiredException',
  },
  INVALID_PRINCIPAL_TYPE: {
    code: 67,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidPrincipalTypeException',
  },
  NON_EMPTY_GROUP: {
    code: 68,
    retriable: false,
    refreshesMetadata: false,
    exception: 'GroupNotEmptyException',
  },
  GROUP_ID_NOT_FOUND: {
    code: 69,
    retriable: false,
    refreshesMetadata: false,
    exception: 'GroupIdNotFoundException',
  },
  FETCH_SESSION_ID_NOT_FOUND: {
    code: 70,
    retriable: true,
    refreshesMetadata: false,
    exception: 'FetchSessionIdNotFoundException',
  },
  INVALID_FETCH_SESSION_EPOCH: {
    code: 71,
    retriable: true,
    refreshesMetadata: false,
    exception: 'InvalidFetchSessionEpochException',
  },
  LISTENER_NOT_FOUND: {
    code: 72,
    retriable: true,
    refreshesMetadata: true,
    exception: 'ListenerNotFoundException',
  },
  TOPIC_DELETION_DISABLED: {
    code: 73,
    retriable: false,
    refreshesMetadata: false,
    exception: 'TopicDeletionDisabledException',
  },
  FENCED_LEADER_EPOCH: {
    code: 74,
    retriable: true,
    refreshesMetadata: true,
    exception: 'FencedLeaderEpochException',
  },
  UNKNOWN_LEADER_EPOCH: {
    code: 75,
    retriable: true,
    refreshesMetadata: false,
    exception: 'UnknownLeaderEpochException',
  },
  UNSUPPORTED_COMPRESSION_TYPE: {
    code: 76,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnsupportedCompressionTypeException',
  },
  STALE_BROKER_EPOCH: {
    code: 77,
    retriable: false,
    refreshesMetadata: false,
    exception: 'StaleBrokerEpochException',
  },
  OFFSET_NOT_AVAILABLE: {
    code: 78,
    retriable: true,
    refreshesMetadata: false,
    exception: 'OffsetNotAvailableException',
  },
  MEMBER_ID_REQUIRED: {
    code: 79,
    retriable: false,
    refreshesMetadata: false,
    exception: 'MemberIdRequiredException',
  },
  PREFERRED_LEADER_NOT_AVAILABLE: {
    code: 80,
    retriable: true,
    refreshesMetadata: true,
    exception: 'PreferredLeaderNotAvailableException',
  },
  GROUP_MAX_SIZE_REACHED: {
    code: 81,
    retriable: false,
    refreshesMetadata: false,
    exception: 'GroupMaxSizeReachedException',
  },
  FENCED_INSTANCE_ID: {
    code: 82,
    retriable: false,
    refreshesMetadata: false,
    exception: 'FencedInstanceIdException',
  },
  ELIGIBLE_LEADERS_NOT_AVAILABLE: {
    code: 83,
    retriable: true,
    refreshesMetadata: true,
    exception: 'EligibleLeadersNotAvailableException',
  },
  ELECTION_NOT_NEEDED: {
    code: 84,
    retriable: true,
    refreshesMetadata: true,
    exception: 'ElectionNotNeededException',
  },
  NO_REASSIGNMENT_IN_PROGRESS: {
    code: 85,
    retriable: false,
    refreshesMetadata: false,
    exception: 'NoReassignmentInProgressException',
  },
  GROUP_SUBSCRIBED_TO_TOPIC: {
    code: 86,
    retriable: false,
    refreshesMetadata: false,
    exception: 'GroupSubscribedToTopicException',
  },
  INVALID_RECORD: {
    code: 87,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidRecordException',
  },
  UNSTABLE_OFFSET_COMMIT: {
    code: 88,
    retriable: true,
    refreshesMetadata: false,
    exception: 'UnstableOffsetCommitException',
  },
  THROTTLING_QUOTA_EXCEEDED: {
    code: 89,
    retriable: true,
    refreshesMetadata: false,
    exception: 'ThrottlingQuotaExceededException',
  },
  PRODUCER_FENCED: {
    code: 90,
    retriable: false,
    refreshesMetadata: false,
    exception: 'ProducerFencedException',
  },
  RESOURCE_NOT_FOUND: {
    code: 91,
    retriable: false,
    refreshesMetadata: false,
    exception: 'ResourceNotFoundException',
  },
  DUPLICATE_RESOURCE: {
    code: 92,
    retriable: false,
    refreshesMetadata: false,
    exception: 'DuplicateResourceException',
  },
  UNACCEPTABLE_CREDENTIAL: {
    code: 93,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnacceptableCredentialException',
  },
  INCONSISTENT_VOTER_SET: {
    code: 94,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InconsistentVoterSetException',
  },
  INVALID_UPDATE_VERSION: {
    code: 95,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidUpdateVersionException',
  },
  FEATURE_UPDATE_FAILED: {
    code: 96,
    retriable: false,
    refreshesMetadata: false,
    exception: 'FeatureUpdateFailedException',
  },
  PRINCIPAL_DESERIALIZATION_FAILURE: {
    code: 97,
    retriable: false,
    refreshesMetadata: false,
    exception: 'PrincipalDeserializationException',
  },
  SNAPSHOT_NOT_FOUND: {
    code: 98,
    retriable: false,
    refreshesMetadata: false,
    exception: 'SnapshotNotFoundException',
  },
  POSITION_OUT_OF_RANGE: {
    code: 99,
    retriable: false,
    refreshesMetadata: false,
    exception: 'PositionOutOfRangeException',
  },
  UNKNOWN_TOPIC_ID: {
    code: 100,
    retriable: true,
    refreshesMetadata: true,
    exception: 'UnknownTopicIdException',
  },
  DUPLICATE_BROKER_REGISTRATION: {
    code: 101,
    retriable: false,
    refreshesMetadata: false,
    exception: 'DuplicateBrokerRegistrationException',
  },
  BROKER_ID_NOT_REGISTERED: {
    code: 102,
    retriable: false,
    refreshesMetadata: false,
    exception: 'BrokerIdNotRegisteredException',
  },
  INCONSISTENT_TOPIC_ID: {
    code: 103,
    retriable: true,
    refreshesMetadata: true,
    exception: 'InconsistentTopicIdException',
  },
  INCONSISTENT_CLUSTER_ID: {
    code: 104,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InconsistentClusterIdException',
  },
  TRANSACTIONAL_ID_NOT_FOUND: {
    code: 105,
    retriable: false,
    refreshesMetadata: false,
    exception: 'TransactionalIdNotFoundException',
  },
  FETCH_SESSION_TOPIC_ID_ERROR: {
    code: 106,
    retriable: true,
    refreshesMetadata: false,
    exception: 'FetchSessionTopicIdException',
  },
  INELIGIBLE_REPLICA: {
    code: 107,
    retriable: false,
    refreshesMetadata: false,
    exception: 'IneligibleReplicaException',
  },
  NEW_LEADER_ELECTED: {
    code: 108,
    retriable: false,
    refreshesMetadata: false,
    exception: 'NewLeaderElectedException',
  },
  OFFSET_MOVED_TO_TIERED_STORAGE: {
    code: 109,
    retriable: false,
    refreshesMetadata: false,
    exception: 'OffsetMovedToTieredStorageException',
  },
  FENCED_MEMBER_EPOCH: {
    code: 110,
    retriable: false,
    refreshesMetadata: false,
    exception: 'FencedMemberEpochException',
  },
  UNRELEASED_INSTANCE_ID: {
    code: 111,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnreleasedInstanceIdException',
  },
  UNSUPPORTED_ASSIGNOR: {
    code: 112,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnsupportedAssignorException',
  },
  STALE_MEMBER_EPOCH: {
    code: 113,
    retriable: false,
    refreshesMetadata: false,
    exception: 'StaleMemberEpochException',
  },
  MISMATCHED_ENDPOINT_TYPE: {
    code: 114,
    retriable: false,
    refreshesMetadata: false,
    exception: 'MismatchedEndpointTypeException',
  },
  UNSUPPORTED_ENDPOINT_TYPE: {
    code: 115,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnsupportedEndpointTypeException',
  },
  UNKNOWN_CONTROLLER_ID: {
    code: 116,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnknownControllerIdException',
  },
  UNKNOWN_SUBSCRIPTION_ID: {
    code: 117,
    retriable: false,
    refreshesMetadata: false,
    exception: 'UnknownSubscriptionIdException',
  },
  TELEMETRY_TOO_LARGE: {
    code: 118,
    retriable: false,
    refreshesMetadata: false,
    exception: 'TelemetryTooLargeException',
  },
  INVALID_REGISTRATION: {
    code: 119,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidRegistrationException',
  },
  TRANSACTION_ABORTABLE: {
    code: 120,
    retriable: false,
    refreshesMetadata: false,
    exception: 'TransactionAbortableException',
  },
  INVALID_RECORD_STATE: {
    code: 121,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidRecordStateException',
  },
  SHARE_SESSION_NOT_FOUND: {
    code: 122,
    retriable: true,
    refreshesMetadata: false,
    exception: 'ShareSessionNotFoundException',
  },
  INVALID_SHARE_SESSION_EPOCH: {
    code: 123,
    retriable: true,
    refreshesMetadata: false,
    exception: 'InvalidShareSessionEpochException',
  },
  FENCED_STATE_EPOCH: {
    code: 124,
    retriable: false,
    refreshesMetadata: false,
    exception: 'FencedStateEpochException',
  },
  INVALID_VOTER_KEY: {
    code: 125,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidVoterKeyException',
  },
  DUPLICATE_VOTER: {
    code: 126,
    retriable: false,
    refreshesMetadata: false,
    exception: 'DuplicateVoterException',
  },
  VOTER_NOT_FOUND: {
    code: 127,
    retriable: false,
    refreshesMetadata: false,
    exception: 'VoterNotFoundException',
  },
  INVALID_REGULAR_EXPRESSION: {
    code: 128,
    retriable: false,
    refreshesMetadata: false,
    exception: 'InvalidRegularExpression',
  },
  REBOOTSTRAP_REQUIRED: {
    code: 129,
    retriable: false,
    refreshesMetadata: false,
    exception: 'RebootstrapRequiredException',
  },
  STREAMS_INVALID_TOPOLOGY: {
    code: 130,
    retriable: false,
    refreshesMetadata: false,
    exception: 'StreamsInvalidTopologyException',
  },
  STREAMS_INVALID_TOPOLOGY_EPOCH: {
    code: 131,
    retriable: false,
    refreshesMetadata: false,
    exception: 'StreamsInvalidTopologyEpochException',
  },
  STREAMS_TOPOLOGY_FENCED: {
    code: 132,
    retriable: false,
    refreshesMetadata: false,
    exception: 'StreamsTopologyFencedException',
  },
  SHARE_SESSION_LIMIT_REACHED: {
    code: 133,
    retriable: true,
    refreshesMetadata: false,
    exception: 'ShareSessionLimitReachedException',
  },
  GROUP_DELETION_FAILED: {
    code: 134,
    retriable: false,
    refreshesMetadata: false,
    exception: 'GroupDeletionFailedException',
  },
  STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED: {
    code: 135,
    retriable: false,
    refreshesMetadata: false,
    exception: 'StreamsTopologyDescriptionUpdateFailedException',
  },
  CONTROLLER_ID_NOT_REGISTERED: {
    code: 136,
    retriable: false,
    refreshesMetadata: false,
    exception: 'ControllerIdNotRegisteredException',
  },
} as const satisfies { readonly [name: string]: ErrorDefinition };

/** The name of a constant in Kafka's `Errors` enum. */
export type ErrorName = keyof typeof ERRORS;

const byCode = new Map<number, ErrorName>(
  Object.entries(ERRORS).map(([name, row]): [number, ErrorName] => [row.code, name as ErrorName]),
);

/** Returns the name of an error code. As in the Java client, unknown codes map to UNKNOWN_SERVER_ERROR. */
export function errorName(code: number): ErrorName {
  return findErrorName(code) ?? 'UNKNOWN_SERVER_ERROR';
}

/** Returns the numeric code of an error. */
export function errorCode(name: ErrorName): number {
  return ERRORS[name].code;
}

/** Returns the name of an error code, or undefined if the code is unknown. */
export function findErrorName(code: number): ErrorName | undefined {
  return byCode.get(code);
}

interface ErrorText {
  /** The meaning of the error, with the causes that Kafka's message lists. */
  readonly description: string;
  /** A remedy or warning that holds for every cause, or null. `retriable` does not make an application's own retry safe. */
  readonly hint: string | null;
}

const MAY_BE_STORED =
  'A write may be stored despite this error, so sending it again from the application can duplicate it, even with idempotence.';

/** A separate table, so that a replay page, which only names errors, does not bundle it. */
export const ERROR_TEXTS = {
  UNKNOWN_SERVER_ERROR: {
    description: 'The broker encountered an unexpected error.',
    hint: "Check the broker's log.",
  },
  NONE: { description: 'No error.', hint: 'No action is required.' },
  OFFSET_OUT_OF_RANGE: {
    description: 'The requested offset is below the log start offset or above the log end offset.',
    hint: 'Seek to a valid offset. A reset to the latest offset skips every record that is still in the log.',
  },
  CORRUPT_MESSAGE: {
    description:
      'A batch failed its CRC check, has an invalid size or is otherwise corrupt. Older brokers also return this for a record without a key on a compacted topic.',
    hint: null,
  },
  UNKNOWN_TOPIC_OR_PARTITION: {
    description: 'This broker does not know the topic or partition.',
    hint: 'Check the topic name and partition count; the metadata of a new topic takes a moment to propagate.',
  },
  INVALID_FETCH_SIZE: {
    description: 'The requested fetch size is invalid.',
    hint: "Set the consumer's fetch size limits to positive values.",
  },
  LEADER_NOT_AVAILABLE: {
    description:
      'The partition has no leader, because an election is in progress or no eligible replica is running.',
    hint: null,
  },
  NOT_LEADER_OR_FOLLOWER: {
    description: 'This broker is not the leader or a replica of the partition.',
    hint: MAY_BE_STORED,
  },
  REQUEST_TIMED_OUT: { description: 'The request timed out.', hint: MAY_BE_STORED },
  BROKER_NOT_AVAILABLE: { description: 'The broker is not available.', hint: null },
  REPLICA_NOT_AVAILABLE: { description: 'The requested replica is not available.', hint: null },
  MESSAGE_TOO_LARGE: {
    description: 'The batch or record is larger than the broker or the producer accepts.',
    hint: 'Keep the batch size of the producer below max.message.bytes of the topic. If one record is too large, raise that and the size limit of the producer.',
  },
  STALE_CONTROLLER_EPOCH: {
    description: 'The request came from a former controller.',
    hint: 'No client action is required.',
  },
  OFFSET_METADATA_TOO_LARGE: {
    description: 'The metadata of the offset commit is too large.',
    hint: 'Keep it below offset.metadata.max.bytes.',
  },
  NETWORK_EXCEPTION: {
    description:
      'The connection closed before a response arrived; the request may or may not have been processed.',
    hint: MAY_BE_STORED,
  },
  COORDINATOR_LOAD_IN_PROGRESS: {
    description:
      'The coordinator is still loading its state, or has another request pending for this transactional.id.',
    hint: null,
  },
  COORDINATOR_NOT_AVAILABLE: {
    description: 'The coordinator of this group or transactional.id is not available.',
    hint: null,
  },
  NOT_COORDINATOR: {
    description: 'This broker is not the coordinator of the group or transactional.id.',
    hint: null,
  },
  INVALID_TOPIC_EXCEPTION: {
    description: 'The topic name is invalid, or the topic is internal and must not be written to.',
    hint: 'Use 1 to 249 letters, digits, dots, underscores or hyphens. Avoid names that differ from an existing topic only by dot versus underscore, or by case.',
  },
  RECORD_LIST_TOO_LARGE: {
    description: 'The batch is larger than a segment of the log.',
    hint: 'Send smaller batches, or raise segment.bytes of the topic.',
  },
  NOT_ENOUGH_REPLICAS: {
    description:
      'Fewer replicas are in sync than min.insync.replicas requires, so this attempt wrote nothing.',
    hint: 'Restart the offline replicas or wait for them to catch up, and check that min.insync.replicas does not exceed the replication factor.',
  },
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: {
    description:
      'The batch was written, but then fewer replicas were in sync than min.insync.replicas requires.',
    hint: MAY_BE_STORED,
  },
  INVALID_REQUIRED_ACKS: {
    description: 'The acks value is not -1, 0 or 1.',
    hint: 'Set acks to all, 1 or 0.',
  },
  ILLEGAL_GENERATION: {
    description: "The member's generation ID is not the group's current one.",
    hint: 'Rejoin the group; the partitions may have been reassigned.',
  },
  INCONSISTENT_GROUP_PROTOCOL: {
    description:
      "The member's protocol type or protocols are empty, or incompatible with those of the group.",
    hint: null,
  },
  INVALID_GROUP_ID: { description: 'The group ID is empty or invalid.', hint: 'Set group.id.' },
  UNKNOWN_MEMBER_ID: {
    description: 'The member ID is not registered with the coordinator.',
    hint: 'Rejoin the group; check the session timeout and the maximum poll interval.',
  },
  INVALID_SESSION_TIMEOUT: {
    description: 'The session timeout is not within the limits of the broker.',
    hint: 'Choose a session timeout between group.min.session.timeout.ms and group.max.session.timeout.ms of the broker.',
  },
  REBALANCE_IN_PROGRESS: { description: 'The group is being rebalanced.', hint: 'Rejoin by calling poll.' },
  INVALID_COMMIT_OFFSET_SIZE: {
    description: 'The offset commit exceeds the maximum batch size.',
    hint: 'Commit fewer partitions at once, or with shorter metadata.',
  },
  TOPIC_AUTHORIZATION_FAILED: {
    description: 'The client is not authorised to access the topic.',
    hint: 'Grant the operation on the topic.',
  },
  GROUP_AUTHORIZATION_FAILED: {
    description: 'The client is not authorised to use the group.',
    hint: 'Grant the operation on the group; a consumer needs READ.',
  },
  CLUSTER_AUTHORIZATION_FAILED: {
    description: 'The client is not authorised to perform this cluster operation.',
    hint: 'Grant the operation on the cluster. A producer, which is idempotent by default since Kafka 3.0, needs WRITE on a topic instead, or IDEMPOTENT_WRITE on brokers before 2.8.',
  },
  INVALID_TIMESTAMP: {
    description: "A record's timestamp is outside the range that the topic allows.",
    hint: "Check the record's timestamp, which is in milliseconds, against message.timestamp.before.max.ms and message.timestamp.after.max.ms.",
  },
  UNSUPPORTED_SASL_MECHANISM: {
    description: 'The broker does not support this SASL mechanism.',
    hint: 'Use a mechanism in sasl.enabled.mechanisms.',
  },
  ILLEGAL_SASL_STATE: {
    description: 'The request is invalid in the current SASL state.',
    hint: 'Check that the client and the listener use the same security protocol.',
  },
  UNSUPPORTED_VERSION: {
    description: 'The broker does not support this API version.',
    hint: 'Use compatible client and broker versions.',
  },
  TOPIC_ALREADY_EXISTS: {
    description: 'A topic with this name already exists.',
    hint: 'Choose another name, or use the existing topic.',
  },
  INVALID_PARTITIONS: {
    description: 'The number of partitions is invalid.',
    hint: 'Use at least 1; the partition count of an existing topic can only increase.',
  },
  INVALID_REPLICATION_FACTOR: {
    description: 'The replication factor is below 1 or above the number of available brokers.',
    hint: 'Use a replication factor between 1 and the number of brokers.',
  },
  INVALID_REPLICA_ASSIGNMENT: {
    description: 'The assignment of replicas to brokers is invalid.',
    hint: 'List only existing brokers, each at most once per partition.',
  },
  INVALID_CONFIG: {
    description: 'A configuration value is invalid.',
    hint: 'Correct the value named in the error message.',
  },
  NOT_CONTROLLER: { description: 'This broker is not the controller.', hint: null },
  INVALID_REQUEST: {
    description: 'The request is malformed, or was sent to an incompatible broker.',
    hint: "Check the error message and the broker's log.",
  },
  UNSUPPORTED_FOR_MESSAGE_FORMAT: {
    description: "The log's record format is too old for this request.",
    hint: "Upgrade the topic's record format.",
  },
  POLICY_VIOLATION: {
    description: 'The request violates a cluster policy.',
    hint: 'See the error message for the policy.',
  },
  OUT_OF_ORDER_SEQUENCE_NUMBER: {
    description:
      "The batch's sequence number is not the next one expected from this producer on this partition.",
    hint: 'Earlier records may have been lost. Close a transactional producer; any other can continue, but may reorder records.',
  },
  DUPLICATE_SEQUENCE_NUMBER: {
    description: 'The batch is a duplicate of one already written.',
    hint: 'No action is required; the records are in the log.',
  },
  INVALID_PRODUCER_EPOCH: {
    description: "The producer's epoch is not the current one at the partition or the coordinator.",
    hint: 'Abort the transaction. If the abort is rejected too, close the producer.',
  },
  INVALID_TXN_STATE: {
    description: 'The operation is invalid in the current transaction state.',
    hint: 'All or part of the transaction may already be committed, so sending its records again can duplicate them.',
  },
  INVALID_PRODUCER_ID_MAPPING: {
    description: 'The producer ID is not currently assigned to this transactional.id.',
    hint: 'Close this producer; the transactional.id has expired or has a newer producer ID.',
  },
  INVALID_TRANSACTION_TIMEOUT: {
    description: 'The transaction timeout is outside the range that the broker allows.',
    hint: 'Choose a transaction timeout between 1 ms and transaction.max.timeout.ms of the broker.',
  },
  CONCURRENT_TRANSACTIONS: {
    description:
      'Another operation of this transactional.id is in progress, such as the completion of its previous transaction.',
    hint: null,
  },
  TRANSACTION_COORDINATOR_FENCED: {
    description: 'The marker came from a coordinator with an outdated epoch.',
    hint: 'No client action is required.',
  },
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: {
    description:
      'The client is not authorised to use this transactional.id, or sent a transactional batch without one.',
    hint: 'Grant WRITE on the transactional.id, and send it with every transactional batch.',
  },
  SECURITY_DISABLED: {
    description: 'Access control is disabled.',
    hint: 'Configure an authorizer on the broker.',
  },
  OPERATION_NOT_ATTEMPTED: {
    description: 'This part of the request was not tried because another part failed.',
    hint: 'See the error of the part that failed.',
  },
  KAFKA_STORAGE_ERROR: {
    description: 'The broker could not read or write its log on disk.',
    hint: "Check the broker's disk.",
  },
  LOG_DIR_NOT_FOUND: {
    description: 'The log directory is not configured on the broker.',
    hint: 'Use one of log.dirs.',
  },
  SASL_AUTHENTICATION_FAILED: {
    description:
      'SASL authentication failed, because of invalid credentials or an error specific to the mechanism.',
    hint: 'See the error message for the cause.',
  },
  UNKNOWN_PRODUCER_ID: {
    description:
      'The partition has no state for this producer ID, for example because retention removed its records.',
    hint: null,
  },
  REASSIGNMENT_IN_PROGRESS: {
    description: "The partition's replicas are being moved.",
    hint: 'Wait until the reassignment is done.',
  },
  DELEGATION_TOKEN_AUTH_DISABLED: {
    description: 'Delegation tokens are disabled.',
    hint: 'Configure delegation.token.secret.key on the broker.',
  },
  DELEGATION_TOKEN_NOT_FOUND: { description: 'The delegation token was not found.', hint: 'Create one.' },
  DELEGATION_TOKEN_OWNER_MISMATCH: {
    description: 'The principal is neither owner nor renewer of the token.',
    hint: "Authenticate as the token's owner or renewer.",
  },
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: {
    description: 'Delegation token requests are not allowed on this connection.',
    hint: 'Authenticate with mutual TLS or SASL, and not with a token.',
  },
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: {
    description: 'The client is not authorised to use the delegation token.',
    hint: null,
  },
  DELEGATION_TOKEN_EXPIRED: { description: 'The delegation token has expired.', hint: 'Create a new one.' },
  INVALID_PRINCIPAL_TYPE: {
    description: 'The principal type is not supported.',
    hint: 'Use a type that the broker supports.',
  },
  NON_EMPTY_GROUP: { description: 'The group has members.', hint: 'Stop its consumers first.' },
  GROUP_ID_NOT_FOUND: { description: 'The group was not found.', hint: 'Check the group ID.' },
  FETCH_SESSION_ID_NOT_FOUND: {
    description: 'The fetch session was not found.',
    hint: 'Start a new session with a full fetch; clients do this automatically.',
  },
  INVALID_FETCH_SESSION_EPOCH: {
    description: 'The fetch session epoch is invalid.',
    hint: 'Start a new session with a full fetch; clients do this automatically.',
  },
  LISTENER_NOT_FOUND: {
    description: 'The leader has no listener matching the one that received the metadata request.',
    hint: null,
  },
  TOPIC_DELETION_DISABLED: {
    description: 'Topics cannot be deleted on this cluster.',
    hint: 'Set delete.topic.enable on the brokers.',
  },
  FENCED_LEADER_EPOCH: {
    description: "The client's leader epoch is older than the broker's.",
    hint: 'Refresh metadata.',
  },
  UNKNOWN_LEADER_EPOCH: { description: "The client's leader epoch is newer than the broker's.", hint: null },
  UNSUPPORTED_COMPRESSION_TYPE: {
    description: "The client does not support the batch's compression type.",
    hint: 'Use a newer client, or another compression.type.',
  },
  STALE_BROKER_EPOCH: { description: 'The broker epoch has changed.', hint: 'No client action is required.' },
  OFFSET_NOT_AVAILABLE: { description: "The new leader's high watermark has not caught up yet.", hint: null },
  MEMBER_ID_REQUIRED: {
    description: 'A member ID is required to join the group.',
    hint: 'Rejoin with the ID in the response; clients do this automatically.',
  },
  PREFERRED_LEADER_NOT_AVAILABLE: {
    description: 'The preferred replica cannot become leader.',
    hint: 'Restart its broker first.',
  },
  GROUP_MAX_SIZE_REACHED: { description: 'The group has reached its maximum size.', hint: null },
  FENCED_INSTANCE_ID: {
    description: 'Another member has taken over this group.instance.id.',
    hint: 'Close this consumer; give every instance its own group.instance.id.',
  },
  ELIGIBLE_LEADERS_NOT_AVAILABLE: {
    description: 'No eligible leader is available.',
    hint: 'Restart an in-sync replica.',
  },
  ELECTION_NOT_NEEDED: {
    description: 'The partition does not need a leader election.',
    hint: 'No action is required.',
  },
  NO_REASSIGNMENT_IN_PROGRESS: {
    description: "The partition's replicas are not being moved.",
    hint: 'Nothing to cancel.',
  },
  GROUP_SUBSCRIBED_TO_TOPIC: {
    description: 'The group is subscribed to the topic whose offsets should be deleted.',
    hint: 'Unsubscribe or stop the consumers first.',
  },
  INVALID_RECORD: {
    description: 'A record failed validation, for example because it has no key and the topic is compacted.',
    hint: 'Correct the record named in the error message.',
  },
  UNSTABLE_OFFSET_COMMIT: {
    description: 'An offset commit for the partition is still pending, as in an open transaction.',
    hint: null,
  },
  THROTTLING_QUOTA_EXCEEDED: { description: 'The client has exceeded its quota.', hint: null },
  PRODUCER_FENCED: {
    description:
      "The producer's epoch has ended, usually because a newer producer took over its transactional.id or the transaction timed out.",
    hint: 'Close this producer or kill its process; its epoch can never be used again.',
  },
  RESOURCE_NOT_FOUND: { description: 'The resource was not found.', hint: 'Check its name.' },
  DUPLICATE_RESOURCE: {
    description: 'The request names the same resource twice.',
    hint: 'Remove the duplicate.',
  },
  UNACCEPTABLE_CREDENTIAL: {
    description: 'The credential does not meet the requirements.',
    hint: 'See the error message for the requirements.',
  },
  INCONSISTENT_VOTER_SET: {
    description: 'The sender or the recipient of the request is not one of the expected voters.',
    hint: null,
  },
  INVALID_UPDATE_VERSION: { description: 'The update version is invalid.', hint: null },
  FEATURE_UPDATE_FAILED: {
    description: 'An unexpected server error prevented the update of a finalized feature.',
    hint: null,
  },
  PRINCIPAL_DESERIALIZATION_FAILURE: {
    description: 'A forwarded request carries a principal that cannot be read.',
    hint: null,
  },
  SNAPSHOT_NOT_FOUND: { description: 'The snapshot was not found.', hint: 'Request a newer snapshot.' },
  POSITION_OUT_OF_RANGE: {
    description: 'The position is outside the snapshot.',
    hint: 'Start reading it from the beginning.',
  },
  UNKNOWN_TOPIC_ID: { description: 'This broker does not host a topic with this ID.', hint: null },
  DUPLICATE_BROKER_REGISTRATION: { description: 'This broker ID is already in use.', hint: null },
  BROKER_ID_NOT_REGISTERED: { description: 'No broker with this ID is registered.', hint: 'Check the ID.' },
  INCONSISTENT_TOPIC_ID: {
    description: "The topic's ID in the log is not the one in the request.",
    hint: null,
  },
  INCONSISTENT_CLUSTER_ID: { description: 'The request is meant for another cluster.', hint: null },
  TRANSACTIONAL_ID_NOT_FOUND: {
    description: 'The transactional.id was not found.',
    hint: 'It was never used, or it has expired.',
  },
  FETCH_SESSION_TOPIC_ID_ERROR: {
    description: 'A fetch session cannot change between topic names and topic IDs.',
    hint: 'Start a new session with a full fetch; clients do this automatically.',
  },
  INELIGIBLE_REPLICA: { description: 'The replica may not join the in-sync set.', hint: null },
  NEW_LEADER_ELECTED: {
    description: 'The change has made another broker the leader.',
    hint: 'No client action is required.',
  },
  OFFSET_MOVED_TO_TIERED_STORAGE: { description: 'The offset is only in tiered storage.', hint: null },
  FENCED_MEMBER_EPOCH: {
    description: 'The group coordinator has fenced this member epoch.',
    hint: 'Release all partitions and rejoin.',
  },
  UNRELEASED_INSTANCE_ID: {
    description: 'Another member still holds this group.instance.id.',
    hint: 'Wait until it has left, or choose another ID.',
  },
  UNSUPPORTED_ASSIGNOR: {
    description: 'The group does not support this assignor or its version range.',
    hint: 'Choose one of group.consumer.assignors.',
  },
  STALE_MEMBER_EPOCH: { description: 'The member epoch is stale.', hint: null },
  MISMATCHED_ENDPOINT_TYPE: {
    description: 'The request was sent to a broker but is meant for a controller, or the other way round.',
    hint: 'Use the right bootstrap address.',
  },
  UNSUPPORTED_ENDPOINT_TYPE: {
    description: 'The endpoint type is not supported.',
    hint: 'Use a newer broker.',
  },
  UNKNOWN_CONTROLLER_ID: { description: 'There is no controller with this ID.', hint: 'Check the ID.' },
  UNKNOWN_SUBSCRIPTION_ID: {
    description: 'The telemetry subscription ID is invalid or out of date.',
    hint: null,
  },
  TELEMETRY_TOO_LARGE: {
    description: 'The telemetry is larger than the broker accepts.',
    hint: 'Send less at once.',
  },
  INVALID_REGISTRATION: {
    description: 'The registration of the broker is invalid.',
    hint: 'Read the log of the controller.',
  },
  TRANSACTION_ABORTABLE: {
    description: 'The broker encountered an error with the transaction.',
    hint: 'Abort the transaction. If the abort is rejected too, close the producer.',
  },
  INVALID_RECORD_STATE: {
    description: 'The record is not in a state in which it can be acknowledged.',
    hint: null,
  },
  SHARE_SESSION_NOT_FOUND: { description: 'The share session was not found.', hint: 'Start a new session.' },
  INVALID_SHARE_SESSION_EPOCH: {
    description: 'The share session epoch is invalid.',
    hint: 'Start a new session.',
  },
  FENCED_STATE_EPOCH: {
    description: 'The state of the share partition has a newer epoch.',
    hint: 'No client action is required.',
  },
  INVALID_VOTER_KEY: {
    description: "The voter's ID and directory ID do not match the receiver's.",
    hint: 'Check them.',
  },
  DUPLICATE_VOTER: { description: 'The voter is already in the voter set.', hint: 'Nothing to add.' },
  VOTER_NOT_FOUND: { description: 'The voter is not part of the set.', hint: 'Nothing to remove.' },
  INVALID_REGULAR_EXPRESSION: {
    description: 'The pattern is not a valid regular expression.',
    hint: 'Correct the pattern.',
  },
  REBOOTSTRAP_REQUIRED: {
    description: "The client's metadata is stale.",
    hint: 'Reconnect to the bootstrap servers; clients do this automatically.',
  },
  STREAMS_INVALID_TOPOLOGY: {
    description: 'The topology of the streams application is invalid.',
    hint: 'Correct the topology.',
  },
  STREAMS_INVALID_TOPOLOGY_EPOCH: { description: "The topology's epoch is invalid.", hint: null },
  STREAMS_TOPOLOGY_FENCED: {
    description: "The topology's epoch is out of date.",
    hint: 'Restart the application with the newer topology.',
  },
  SHARE_SESSION_LIMIT_REACHED: {
    description: 'The broker has reached its limit of share sessions.',
    hint: null,
  },
  GROUP_DELETION_FAILED: { description: 'The group could not be deleted.', hint: null },
  STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED: {
    description: 'The description of the topology could not be stored.',
    hint: null,
  },
  CONTROLLER_ID_NOT_REGISTERED: {
    description: 'No controller with this ID is registered.',
    hint: 'Check the ID.',
  },
} as const satisfies { readonly [Name in ErrorName]: ErrorText };

/** Returns an error's description as a translatable message. */
export function getErrorDescription(name: ErrorName): Message {
  return { key: `kafka.${name}.description`, params: {}, text: ERROR_TEXTS[name].description };
}

/** Returns an error's hint as a translatable message, or undefined if it has none. */
export function findErrorHint(name: ErrorName): Message | undefined {
  const text = ERROR_TEXTS[name].hint;
  return text === null ? undefined : { key: `kafka.${name}.hint`, params: {}, text };
}
