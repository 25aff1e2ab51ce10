/** Formats a count with a singular or plural noun: `1 event`, `2 events`. */
export function pluralize(
  count: number | string | undefined,
  singular: string,
  plural = `${singular}s`,
): string {
  return `${count} ${Number(count) === 1 ? singular : plural}`;
}
