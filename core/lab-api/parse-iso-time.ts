// biome-ignore-all lint/style/noRestrictedGlobals: parses a given time and does not read the clock

/**
 * Parses an ISO date with an optional time into epoch ms. Returns undefined if the text is invalid or its day does not exist.
 * `Date.parse` alone moves 30 February into March and guesses at other formats, and not every supported browser has `Temporal`.
 */
export function parseIsoTime(text: string): number | undefined {
  const day = /^\d{4}-\d\d-\d\d(?!\d)/.exec(text)?.[0];
  const ms = Date.parse(text);
  return day && !Number.isNaN(ms) && new Date(day).toJSON()?.startsWith(day) ? ms : undefined;
}
