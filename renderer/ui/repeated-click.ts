/**
 * Returns a click handler that ignores all but the first of a rapid series of clicks. Use it for a button that changes its
 * meaning, or appears under the pointer, as the result of a click.
 */
export function ignoreRepeatedClicks(action: () => unknown): (click: MouseEvent) => void {
  return ({ detail }) => {
    if (detail <= 1) action();
  };
}
