import type { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import type { AbortPlanView, OpenTransactionRef } from '#core/lab-api/views/diagnosis-views.ts';
import { abortTransaction, previewAbort, previewFence } from './abort-transaction.ts';

/**
 * Chooses how to abort an open transaction. Only a hanging one gets a marker directly, because that would break the atomicity
 * of a transaction that can still commit.
 * @throws {LabError} NO_SUCH_TRANSACTION if it has ended or its outcome is already decided.
 */
export async function planAbort(
  admin: KafkaAdmin,
  target: OpenTransactionRef,
): Promise<{ readonly view: AbortPlanView; execute(): Promise<void> }> {
  const preview = await previewAbort(admin, target);
  const { isHanging, transactionalId, effects, warning } = preview;
  if (isHanging || transactionalId === null)
    return {
      view: { method: 'marker', effects: [...effects, warning] },
      execute: () => abortTransaction(admin, preview),
    };
  const fenceEffects = await previewFence(admin, transactionalId);
  const partitionEffects = effects.filter(
    ({ key }) => key !== 'abort.marker' && !fenceEffects.some((effect) => effect.key === key),
  );
  return {
    view: {
      method: 'coordinator',
      effects: [...fenceEffects, ...partitionEffects],
    },
    execute: () => admin.fenceProducer(transactionalId),
  };
}
