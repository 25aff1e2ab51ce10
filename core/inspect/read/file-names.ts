/** Parses segment file names and describes how Kafka handles invalid ones. */

/** The kinds of files that belong to a segment, by suffix. */
export type SegmentFileKind = 'log' | 'index' | 'timeindex' | 'txnindex' | 'snapshot';

/** A parsed segment file name. */
export interface SegmentFileName {
  /** The base offset as 20 digits. */
  readonly base: string;
  readonly kind: SegmentFileKind;
}

const SEGMENT_FILE = /^([0-9]{20})\.(log|index|timeindex|txnindex|snapshot)$/;
/** Suffixes for which Kafka parses the text before the first dot as an offset. */
const SEGMENT_SUFFIX = /\.(log|index|timeindex|txnindex|snapshot|cleaned|swap)$/;
const OFFSET_MAX = '9223372036854775807';
const DIGITS = 20;

/** Returns true if a 20-digit offset exceeds Java's `Long.MAX_VALUE`. */
export function exceedsMaxOffset(base: string): boolean {
  return base > OFFSET_MAX.padStart(DIGITS, '0');
}

/** Parses a segment file name. Returns undefined if it is not a valid one. */
export function matchSegmentFileName(name: string): SegmentFileName | undefined {
  const [, base, kind] = SEGMENT_FILE.exec(name) ?? [];
  if (base === undefined || exceedsMaxOffset(base)) return undefined;
  return { base, kind: kind as SegmentFileKind };
}

/**
 * Describes how Kafka handles a file with a segment suffix but no valid 20-digit offset. Returns undefined for other
 * names. Verified against Kafka 4.3.1.
 * @see Kafka's `LogLoader.loadSegmentFiles`, `LogFileUtils.offsetFromFileName`
 */
export function describeInvalidName(name: string): string | undefined {
  const kind = SEGMENT_SUFFIX.exec(name)?.[1];
  if (kind === undefined || matchSegmentFileName(name) !== undefined) return undefined;
  const offset = parseJavaLong(name.slice(0, name.indexOf('.')));
  if (offset === undefined)
    return 'its name does not begin with an offset: Kafka ends with a NumberFormatException and does not start';
  // Kafka accepts any numeric name for producer snapshots, and deletes or renames the cleaner's temporary files.
  if (kind === 'snapshot' || kind === 'cleaned' || kind === 'swap') return undefined;
  if (kind !== 'log') return `its name has not ${DIGITS} digits: Kafka does not read it`;
  const canonical = formatCanonicalName(offset);
  return canonical === name
    ? `Kafka takes it for a segment at offset ${offset}, before every offset there can be`
    : `Kafka takes it for offset ${offset}, does not read it and makes an empty ${canonical}`;
}

/** Parses like Java's `Long.parseLong`, for ASCII digits only. Returns undefined if invalid. */
function parseJavaLong(text: string): bigint | undefined {
  if (!/^[+-]?[0-9]+$/.test(text)) return undefined;
  const value = BigInt(text.replace('+', ''));
  return BigInt.asIntN(64, value) === value ? value : undefined;
}

function formatCanonicalName(offset: bigint): string {
  const digits = String(offset < 0n ? -offset : offset).padStart(DIGITS, '0');
  return `${offset < 0n ? '-' : ''}${digits}.log`;
}
