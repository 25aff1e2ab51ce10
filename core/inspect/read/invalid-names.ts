import type { Message } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { matchSegmentFileName, segmentFileName } from '#core/format/file-names.ts';

/** Suffixes for which Kafka parses the text before the first dot as an offset. */
const SEGMENT_SUFFIX = /\.(log|index|timeindex|txnindex|snapshot|cleaned|swap)$/;
const DIGITS = 20;

/**
 * Describes how Kafka handles a file with a segment suffix but no valid 20-digit offset. Returns undefined for other
 * names. Verified against Kafka 4.3.1.
 * @see Kafka's `LogLoader.loadSegmentFiles`, `LogFileUtils.offsetFromFileName`
 */
export function describeInvalidName(name: string): Message | undefined {
  const kind = SEGMENT_SUFFIX.exec(name)?.[1];
  if (kind === undefined || matchSegmentFileName(name) !== undefined) return undefined;
  const offset = parseJavaLong(name.slice(0, name.indexOf('.')));
  if (offset === undefined) return corruptionMessage('lab.side.noOffset');
  // Kafka accepts any numeric name for producer snapshots, and deletes or renames the cleaner's temporary files.
  if (kind === 'snapshot' || kind === 'cleaned' || kind === 'swap') return undefined;
  if (kind !== 'log') return corruptionMessage('lab.side.notTwentyDigits', { digits: DIGITS });
  const canonical = formatCanonicalName(offset);
  return canonical === name
    ? corruptionMessage('lab.side.beforeOffsets', { offset: String(offset) })
    : corruptionMessage('lab.side.otherName', { offset: String(offset), file: canonical });
}

/** Parses like Java's `Long.parseLong`, for ASCII digits only. Returns undefined if invalid. */
function parseJavaLong(text: string): bigint | undefined {
  if (!/^[+-]?[0-9]+$/.test(text)) return undefined;
  const value = BigInt(text.replace('+', ''));
  return BigInt.asIntN(64, value) === value ? value : undefined;
}

function formatCanonicalName(offset: bigint): string {
  return offset < 0n ? `-${segmentFileName(-offset, 'log')}` : segmentFileName(offset, 'log');
}
