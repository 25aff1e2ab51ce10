const countFormat = new Intl.NumberFormat('en-US');

/** Formats a count with thousands separators: 1,234. */
export function formatCount(count: number): string {
  return countFormat.format(count);
}
