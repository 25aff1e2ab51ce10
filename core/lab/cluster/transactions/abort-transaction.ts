import type { Message } from '#core/base/message.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { isHanging } from '#core/doctor/is-hanging.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { abortMessage } from './abort-messages.ts';
import {
  describeTransactionalId,
  findOpenTransactions,
  findOwners,
  type OpenPartitionTransaction,
} from './find-transactions.ts';

/** An open transaction in one partition, selected by its first offset or its producer. All given fields must match. */
export type AbortTarget = TopicPartition &
  Partial<Pick<OpenPartitionTransaction, 'startOffset' | 'producerId' | 'producerEpoch'>>;

/** An ABORT marker and its consequences, for the user to confirm. */
export type AbortPreview = OpenPartitionTransaction & {
  /** Null if no coordinator reports the producer ID. */
  readonly transactionalId: string | null;
  readonly isHanging: boolean;
  readonly effects: readonly Message[];
  readonly warning: Message;
};

/**
 * Describes the effect of `abortTransaction` without changing the cluster.
 * @throws {LabError} NO_SUCH_TRANSACTION if no open transaction matches.
 */
export async function previewAbort(admin: KafkaAdmin, target: AbortTarget): Promise<AbortPreview> {
  const open = await findOpenTransactions(admin, [target]);
  const selected = selectTransaction(open, target);
  const { producerId, producerEpoch, startOffset } = selected;
  const owner = (await findOwners(admin, [selected])).get(producerId);
  const isTracked = owner !== undefined && !isHanging(selected, owner);
  return {
    ...selected,
    // The leader reports -1 until the producer's first marker. Apache's tool also sends 0 in that case.
    coordinatorEpoch: Math.max(0, selected.coordinatorEpoch),
    transactionalId: owner?.transactionalId ?? null,
    isHanging: !isTracked,
    effects: [
      abortMessage('abort.marker', { producerId, producerEpoch, partition: partitionName(selected) }),
      abortMessage('abort.records', { startOffset }),
      describeLsoChange(open, selected),
      abortMessage('abort.twoPhaseSink'),
    ],
    warning: isTracked
      ? abortMessage('abort.notHanging', { transactionalId: owner.transactionalId, state: owner.state })
      : abortMessage('abort.hanging'),
  };
}

/**
 * Writes the previewed marker, bypassing the coordinator.
 * @throws {LabError} NO_SUCH_TRANSACTION if the transaction has ended since, because the marker could abort the next one.
 * @see Kafka's `TransactionsCommand.AbortTransactionCommand`
 */
export async function abortTransaction(admin: KafkaAdmin, preview: AbortPreview): Promise<void> {
  selectTransaction(await findOpenTransactions(admin, [preview]), preview);
  await admin.abortTransaction(preview);
}

/**
 * Describes the effect of `KafkaAdmin.fenceProducer`, which aborts a transaction atomically through its coordinator.
 * @throws {LabError} NO_SUCH_TRANSACTION unless the transactional ID has an ongoing transaction.
 */
export async function previewFence(admin: KafkaAdmin, transactionalId: string): Promise<readonly Message[]> {
  const { state, partitions, producerId, producerEpoch } = await describeTransactionalId(
    admin,
    transactionalId,
  );
  if (state !== 'Ongoing')
    throw labError('NO_SUCH_TRANSACTION', abortMessage('abort.notOngoing', { transactionalId, state }));
  return [
    abortMessage('abort.coordinator', {
      transactionalId,
      partitions: partitions.map(partitionName).join(', '),
    }),
    abortMessage('abort.fence', { producerId, producerEpoch }),
    abortMessage('abort.twoPhaseSink'),
  ];
}

function selectTransaction(
  open: readonly OpenPartitionTransaction[],
  target: AbortTarget,
): OpenPartitionTransaction {
  const fields = (['startOffset', 'producerId', 'producerEpoch'] as const).filter(
    (field) => target[field] !== undefined,
  );
  const selected = open.find((transaction) => fields.every((field) => transaction[field] === target[field]));
  if (selected !== undefined && fields.length > 0) return selected;
  throw labError('NO_SUCH_TRANSACTION', abortMessage('abort.notOpen', { partition: partitionName(target) }));
}

function describeLsoChange(
  open: readonly OpenPartitionTransaction[],
  aborted: OpenPartitionTransaction,
): Message {
  const others = open.filter((transaction) => transaction !== aborted);
  if (others.length === 0) return abortMessage('abort.lsoReleased');
  const offset = Math.min(...others.map(({ startOffset }) => startOffset));
  return abortMessage(offset < aborted.startOffset ? 'abort.lsoStays' : 'abort.lsoAdvances', { offset });
}
