/** The checks that the broker runs on a produced batch, reported so that the UI can show which one rejected it. */
import type { InferOutput } from 'valibot';
import { namedValues, oneOf, struct } from './event-fields.ts';

/** A check on the produce path. `faultInjection` stands for an injected error response, which bypasses all checks. */
const CHECK_NAME = oneOf(
  'requestFraming',
  'transactionalId',
  'partitionExists',
  'batchFormat',
  'topicWritable',
  'acks',
  'singleProducer',
  'epochBeforeVerification',
  'coordinatorVerify',
  'coordinatorAdd',
  'leader',
  'minIsr',
  'baseOffset',
  'batchSize',
  'headerSize',
  'crc',
  'records',
  'segmentSize',
  'duplicate',
  'producerEpoch',
  'transactionVerified',
  'sequence',
  'noOpenTransaction',
  'append',
  'faultInjection',
);

/** More checks than one write can run. */
export const PRODUCE_CHECKS_MAX = 100;

/** One check that ran, with the values it compared. */
export type ProduceCheck = InferOutput<typeof PRODUCE_CHECK>;
export const PRODUCE_CHECK = struct({
  check: CHECK_NAME,
  /** Keyed by Kafka's field and configuration names. An undefined value was not available to the check. */
  inputs: namedValues({ names: ['topic', 'transactionalId'], checksums: ['crc', 'computedCrc'] }),
  outcome: oneOf('passed', 'failed'),
});
