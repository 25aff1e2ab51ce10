/**
 * Returns the number of leading segments that crash recovery skips: those before the segment that contains the recovery
 * point.
 * @see Kafka's `LogLoader.recoverLog`, `LogSegments.values`
 */
export function countTrustedSegments(
  segments: readonly { readonly baseOffset: number }[],
  recoveryPoint: number,
): number {
  return Math.max(
    0,
    segments.findLastIndex(({ baseOffset }) => baseOffset <= recoveryPoint),
  );
}
