import { parseIsoTime } from '#core/lab-api/parse-iso-time.ts';
import { formatDateTime } from '../../i18n/format-units.ts';

/** An offset or a timestamp to jump to. */
export type JumpTarget =
  | { readonly kind: 'offset'; readonly offset: number }
  | { readonly kind: 'time'; readonly timestampMs: number };

/**
 * Parses an offset (`1042`), Unix time in milliseconds (`@1764499320900`) or an ISO date, which is local unless it has
 * a zone (`2026-11-30T20:50:01Z`). Returns undefined if the input is invalid.
 * @param dayMs If given, a clock time (`20:50:01.123`) is accepted too, and is on the local day of this timestamp.
 */
export function parseJump(text: string, dayMs?: number): JumpTarget | undefined {
  const trimmed = (dayMs === undefined ? text : addDate(text, dayMs)).trim();
  if (/^\d{1,15}$/.test(trimmed)) return { kind: 'offset', offset: Number(trimmed) };
  if (/^@\d{1,15}$/.test(trimmed)) return { kind: 'time', timestampMs: Number(trimmed.slice(1)) };
  // Append midnight to a date without a time, which `Date.parse` would otherwise read as UTC instead of local time.
  const iso =
    trimmed.length === 10 ? `${trimmed}T00:00` : trimmed.replace(/ +/, 'T').replace(/T(\d:)/, 'T0$1');
  const timestampMs = parseIsoTime(iso) ?? -1;
  return timestampMs < 0 ? undefined : { kind: 'time', timestampMs };
}

/** Puts the local date of a timestamp before a clock time such as `9:05`. Returns any other text unchanged. */
export function addDate(text: string, dayMs: number): string {
  return /^\s*\d\d?:/.test(text) ? formatDateTime(dayMs).slice(0, 11) + text.trim() : text;
}
