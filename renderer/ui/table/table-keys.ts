/**
 * Returns the index of the row that a key press moves to, or undefined if the key is not handled. `page` is rows per
 * page.
 */
export function findRowForKey(
  key: string,
  cursor: { readonly current: number; readonly count: number; readonly page: number },
): number | undefined {
  const { current, count, page } = cursor;
  const clamp = (index: number) => Math.max(0, Math.min(count - 1, index));
  switch (key) {
    case 'ArrowDown':
      return clamp(current + 1);
    case 'ArrowUp':
      return clamp(current - 1);
    case 'PageDown':
      return clamp(current + page);
    case 'PageUp':
      return clamp(current - page);
    case 'Home':
      return clamp(0);
    case 'End':
      return clamp(count - 1);
    default:
      return undefined;
  }
}
