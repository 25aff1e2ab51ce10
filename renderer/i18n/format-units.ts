/** Number and time formatting. Counts have thousands separators; offsets and IDs do not. */
import { formatId } from '#core/base/format-message.ts';
import { formatCount } from './format.ts';

function selectByteUnit(bytes: number): { readonly name: string; readonly size: number } {
  if (bytes < 10_000) return { name: 'B', size: 1 };
  if (bytes < 1000 * 1024) return { name: 'KiB', size: 1024 };
  return bytes < 1000 * 1024 ** 2 ? { name: 'MiB', size: 1024 ** 2 } : { name: 'GiB', size: 1024 ** 3 };
}

function formatInUnit(bytes: number, unitSize: number): string {
  return unitSize === 1 ? formatCount(bytes) : (bytes / unitSize).toFixed(2);
}

/** Formats a size exactly up to 9,999 B, then in KiB, MiB or GiB with two decimals. */
export function formatBytes(bytes: number): string {
  const { name, size } = selectByteUnit(bytes);
  return `${formatInUnit(bytes, size)} ${name}`;
}

/** Formats progress in bytes in the unit of the total, such as `0.26` and `1.75 GiB`. */
export function formatByteProgress(
  done: number,
  total: number,
): { readonly done: string; readonly total: string } {
  return { done: formatInUnit(done, selectByteUnit(total).size), total: formatBytes(total) };
}

/** Formats elapsed time as `00:06.33`, or as `1:02:06.33` from one hour. */
export function formatRunTime(ms: number): string {
  const hundredths = Math.max(0, Math.floor(ms / 10));
  const seconds = ((hundredths % 6000) / 100).toFixed(2).padStart(5, '0');
  const minutes = Math.floor(hundredths / 6000);
  if (minutes < 60) return `${String(minutes).padStart(2, '0')}:${seconds}`;
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}:${seconds}`;
}

/** The largest timestamp that `Date` supports. */
const MAX_DATE_MS = 8.64e15;

/** Returns false for a missing timestamp, which is negative, and for one that is too large for a date. */
export function isDate(ms: number): boolean {
  return ms >= 0 && ms <= MAX_DATE_MS;
}

/** Formats a timestamp in the local time zone as `2026-11-30 20:50:01.123`. */
export function formatDateTime(ms: number): string {
  if (!isDate(ms)) return formatId(ms);
  const date = new Date(ms);
  const pad = (value: number, digits = 2) => String(value).padStart(digits, '0');
  const day = `${date.getFullYear()}-${pad(date.getMonth() + 1)}-${pad(date.getDate())}`;
  const time = `${pad(date.getHours())}:${pad(date.getMinutes())}:${pad(date.getSeconds())}`;
  return `${day} ${time}.${pad(date.getMilliseconds(), 3)}`;
}

/** Formats a timestamp as `2026-11-30 20:50:01 GMT+9`, for text that may be read in another time zone. */
export function formatZonedTime(ms: number): string {
  if (!isDate(ms)) return `${formatId(ms)} ms`;
  const zone = new Intl.DateTimeFormat('en', { timeZoneName: 'shortOffset' }).formatToParts(ms).at(-1)?.value;
  return formatDateTime(ms).replace(/\.\d+$/, ` ${zone}`);
}

/** Formats a timestamp as the time elapsed since `startMs`, such as `+00:06.33`, or as a date and time if it is earlier. */
export function formatRelativeTime(ms: number, startMs: number): string {
  return ms < startMs ? formatDateTime(ms) : `+${formatRunTime(ms - startMs)}`;
}

/** Formats a duration in seconds with `digits` decimals and no unit. */
export function formatSeconds(ms: number, digits = 1): string {
  return (Math.max(0, ms) / 1000).toFixed(digits);
}

/** Rounds a duration to whole seconds, at least 0. */
export function toWholeSeconds(ms: number): number {
  return Math.max(0, Math.round(ms / 1000));
}

/** Formats an inclusive offset range as `5` or `5..6`. */
export function formatOffsets(first: number, last: number): string {
  return last > first ? `${formatId(first)}..${formatId(last)}` : formatId(first);
}
