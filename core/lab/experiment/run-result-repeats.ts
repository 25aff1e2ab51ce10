/** Finds the delivered records that repeat another. Equal contents alone prove nothing, because a pattern or a list can repeat a value. */
import { findDuplicate, hasAck, isCertainRetry } from '#core/history/batch.ts';
import type { Copy } from '#core/history/entities.ts';
import { isBy, type Seq } from '#core/history/timeline.ts';

/** Bounds the search among the records of a pattern that never changes. */
const EQUAL_RECORDS_MAX = 100;

/** A data batch with the instance that wrote it. */
export interface Write {
  readonly copy: Copy;
  readonly letter: string;
  /** Equal for a client and its second instances, which continue the same records. */
  readonly family: string;
  /** Identifies the instance, because a restart keeps the letter. */
  readonly launchSeq: Seq;
}

/** Returns the number of a copy's first records that a retry certainly stored again. */
export function countRetried(copy: Copy, at: Seq): number {
  return copy.attempt?.batch.attempts.some(isCertainRetry) ? (findDuplicate(copy, at)?.count ?? 0) : 0;
}

/**
 * Returns the indexes of each write's records that are delivered again, and whether there may be others.
 * @param delivered In order of appending.
 */
export function findRepeats(delivered: readonly Write[], at: Seq) {
  const repeats = new Map<Copy, ReadonlySet<number>>();
  /** By family and CRC: for each record with these contents, the writes that have it. */
  const seen = new Map<string, Write[][]>();
  const firstLaunches = new Map<string, Seq>();
  let [hasEqual, hasUnknown, hasSuccessor] = [false, false, false];
  for (const write of delivered) {
    const { copy, family, launchSeq } = write;
    const indexes = new Set(Array(countRetried(copy, at)).keys());
    const crcs = copy.attempt?.sent.recordCrcs ?? [];
    hasUnknown ||= crcs.length < copy.append.recordCount;
    hasSuccessor ||= (firstLaunches.get(family) ?? launchSeq) !== launchSeq;
    firstLaunches.set(family, launchSeq);
    for (const [index, crc] of crcs.entries()) {
      if (indexes.has(index)) continue;
      const equal = seen.get(`${family} ${crc}`) ?? [];
      seen.set(`${family} ${crc}`, equal);
      const others = hasSuccessor ? equal.slice(-EQUAL_RECORDS_MAX) : [];
      const original = others.find((writes) => writes.every((other) => isSentAgain(other, write)));
      hasEqual ||= !original && others.some(([other]) => other?.launchSeq !== launchSeq);
      if (original) indexes.add(index);
      if (original) original.push(write);
      else equal.push([write]);
    }
    repeats.set(copy, indexes);
  }
  return { repeats, mayRepeat: hasEqual || (hasUnknown && hasSuccessor) };
}

/** Returns true if the older of two instances had not finished its write when the newer one started, which therefore sent it again. */
function isSentAgain(a: Write, b: Write): boolean {
  if (a.launchSeq === b.launchSeq) return false;
  const [{ copy }, { launchSeq }] = a.launchSeq < b.launchSeq ? [a, b] : [b, a];
  if (copy.transaction) return !isBy(copy.transaction.decision, launchSeq);
  return copy.attempt !== undefined && !hasAck(copy.attempt.batch, launchSeq);
}
