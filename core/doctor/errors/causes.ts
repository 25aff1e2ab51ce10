/** The causes of Kafka errors. Findings about rejected requests and the explanation of a pasted error both use this table. */
import type { Message } from '#core/base/message.ts';
import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import { type ErrorName, kafkaMessage } from '#core/protocol/errors.ts';
import { findStuckInPrepare } from '../rules/coordinator-rules.ts';
import { createReplicaRule } from '../rules/replica-rules.ts';
import {
  type CauseCheck,
  checkExpiry,
  checkLateRequest,
  checkMissingTopic,
  checkNewInstance,
  checkNewProducerId,
  checkRule,
  checkTimeout,
  createResult,
} from './cause-checks.ts';

/** A reason for which Kafka returns certain errors. */
export interface Cause {
  /** The value of `cause` in JSON output. */
  readonly id: string;
  /** The errors that it can produce. Clients also report their own timeouts as REQUEST_TIMED_OUT. */
  readonly errors: readonly ErrorName[];
  readonly title: Message;
  /** Omitted if the check's result includes the advice. */
  readonly advice?: Message;
  readonly check: CauseCheck;
  /** True if the check examines one transactional ID, and so runs for every ID unless the error names one. */
  readonly isPerId?: boolean;
}

/** The errors for an outdated epoch. Brokers and clients convert between them, depending on the API and its version. */
export const EPOCH_ERRORS: readonly ErrorName[] = ['PRODUCER_FENCED', 'INVALID_PRODUCER_EPOCH'];

/** The causes, each with the Kafka source that defines it. If several are confirmed, the first one explains the error. */
export const CAUSES: readonly Cause[] = [
  // TransactionCoordinator.handleInitProducerId
  {
    id: 'new-instance',
    errors: EPOCH_ERRORS,
    title: diagnosisMessage('diagnosis.cause.new-instance'),
    advice: diagnosisMessage('diagnosis.fenced.advice'),
    check: checkNewInstance,
    isPerId: true,
  },
  // TransactionCoordinator.abortTimedOutTransactions
  {
    id: 'timeout',
    errors: [...EPOCH_ERRORS, 'INVALID_TXN_STATE'],
    title: diagnosisMessage('diagnosis.cause.timeout'),
    advice: diagnosisMessage('diagnosis.timeout.advice'),
    check: checkTimeout,
    isPerId: true,
  },
  // KIP-890
  {
    id: 'late-request',
    errors: ['INVALID_PRODUCER_EPOCH', 'INVALID_TXN_STATE', 'TRANSACTION_ABORTABLE'],
    title: diagnosisMessage('diagnosis.cause.late-request'),
    advice: diagnosisMessage('diagnosis.cause.late-request.advice'),
    check: checkLateRequest,
  },
  // TransactionStateManager.removeExpiredTransactionalIds
  {
    id: 'expired',
    errors: ['INVALID_PRODUCER_ID_MAPPING', 'TRANSACTIONAL_ID_NOT_FOUND'],
    title: diagnosisMessage('diagnosis.title.transactional-id-expired'),
    advice: diagnosisMessage('diagnosis.expired.advice'),
    check: checkExpiry,
    isPerId: true,
  },
  // TransactionMetadata.prepareProducerIdRotation
  {
    id: 'new-producer-id',
    errors: ['INVALID_PRODUCER_ID_MAPPING'],
    title: diagnosisMessage('diagnosis.cause.new-producer-id'),
    advice: diagnosisMessage('diagnosis.cause.new-producer-id.advice'),
    check: checkNewProducerId,
    isPerId: true,
  },
  // ProducerAppendInfo.checkSequence
  {
    id: 'sequence-gap',
    errors: ['OUT_OF_ORDER_SEQUENCE_NUMBER'],
    title: diagnosisMessage('diagnosis.cause.sequence-gap'),
    advice: diagnosisMessage('diagnosis.cause.sequence-gap.advice'),
    check: () => createResult('unknown', diagnosisMessage('diagnosis.reason.clientLog')),
  },
  // KIP-360
  {
    id: 'producer-state-lost',
    errors: ['OUT_OF_ORDER_SEQUENCE_NUMBER', 'UNKNOWN_PRODUCER_ID'],
    title: diagnosisMessage('diagnosis.cause.producer-state-lost'),
    advice: diagnosisMessage('diagnosis.cause.producer-state-lost.advice'),
    check: () => createResult('unknown', diagnosisMessage('diagnosis.reason.brokerLog')),
  },
  // KafkaProducer.waitOnMetadata
  {
    id: 'missing-topic',
    errors: ['UNKNOWN_TOPIC_OR_PARTITION', 'REQUEST_TIMED_OUT'],
    title: diagnosisMessage('diagnosis.cause.missing-topic'),
    advice: kafkaMessage('UNKNOWN_TOPIC_OR_PARTITION', 'hint'),
    check: checkMissingTopic,
  },
  // PartitionChangeBuilder
  {
    id: 'offline-partition',
    errors: [
      'LEADER_NOT_AVAILABLE',
      'NOT_LEADER_OR_FOLLOWER',
      'COORDINATOR_NOT_AVAILABLE',
      'REQUEST_TIMED_OUT',
    ],
    title: diagnosisMessage('diagnosis.title.offline-partition'),
    check: checkRule('offline-partition', createReplicaRule('offline-partition'), { needsCluster: true }),
  },
  // Partition.appendRecordsToLeader
  {
    id: 'below-min-isr',
    errors: [
      'NOT_ENOUGH_REPLICAS',
      'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
      'COORDINATOR_NOT_AVAILABLE',
      'REQUEST_TIMED_OUT',
    ],
    title: diagnosisMessage('diagnosis.title.below-min-isr'),
    check: checkRule('below-min-isr', createReplicaRule('below-min-isr'), { needsCluster: true }),
  },
  // TransactionMarkerChannelManager
  {
    id: 'stuck-in-prepare',
    errors: ['CONCURRENT_TRANSACTIONS', 'REQUEST_TIMED_OUT'],
    title: diagnosisMessage('diagnosis.title.stuck-in-prepare'),
    check: checkRule('stuck-in-prepare', findStuckInPrepare),
  },
  // NetworkClient
  {
    id: 'unreachable',
    errors: ['NETWORK_EXCEPTION', 'REQUEST_TIMED_OUT'],
    title: diagnosisMessage('diagnosis.cause.unreachable'),
    advice: diagnosisMessage('diagnosis.cause.unreachable.advice'),
    check: () => createResult('unknown', diagnosisMessage('diagnosis.reason.clientLog')),
  },
];
