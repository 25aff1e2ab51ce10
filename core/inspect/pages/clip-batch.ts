import type { BatchView } from '../views/log-views.ts';

/** Returns the offsets of a batch's loaded records, and the index of the first. */
export function getSlice({ slice, baseOffset, lastOffset }: BatchView): NonNullable<BatchView['slice']> {
  return slice ?? { from: baseOffset, to: lastOffset, index: 0 };
}

/** Omits the records of a batch that are outside an inclusive offset range. */
export function clipBatch(batch: BatchView, fromOffset: number, toOffset = Infinity): BatchView {
  const loaded = getSlice(batch);
  const [from, to] = [Math.max(loaded.from, fromOffset), Math.min(loaded.to, toOffset)];
  if (from === loaded.from && to === loaded.to) return batch;
  const index = loaded.index + batch.records.filter(({ offset }) => offset < from).length;
  const records = batch.records.filter(({ offset }) => offset >= from && offset <= to);
  return { ...batch, records, slice: { from, to, index } };
}
