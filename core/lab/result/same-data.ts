/** Returns true if two plain values are equal, whatever the order of their fields. An undefined field counts as absent. */
export function isSameData(a: unknown, b: unknown): boolean {
  const sortFields = (_: string, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([x], [y]) => (x < y ? -1 : 1)))
      : value;
  return JSON.stringify(a, sortFields) === JSON.stringify(b, sortFields);
}
