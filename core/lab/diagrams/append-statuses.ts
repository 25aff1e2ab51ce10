import type { EventPayload } from '#core/events/events.ts';
import { TransactionTracker } from '#core/format/transaction-tracker.ts';
import type { LogCell } from '#core/lab-api/views/sequence-views.ts';

/**
 * Returns the transaction status of each item, according to the markers that follow it in `items`.
 * @param items Batches or records of one partition, in offset order. `append` is absent if it was not recorded.
 */
export function findAppendStatuses<T extends { readonly append?: EventPayload<'log.appended'> | undefined }>(
  items: readonly T[],
): ReadonlyMap<T, LogCell['status']> {
  const tracker = new TransactionTracker();
  const transactions = items.map(({ append }) => {
    const marker = append?.marker ? { type: append.marker } : undefined;
    return append && tracker.add({ ...append, isControl: marker !== undefined }, append.recordCount, marker);
  });
  return new Map(
    items.map((item, i) => {
      const marker = item.append?.marker;
      if (!marker) return [item, transactions[i]?.outcome ?? 'plain'];
      return [item, marker === 'COMMIT' ? 'marker-commit' : 'marker-abort'];
    }),
  );
}
