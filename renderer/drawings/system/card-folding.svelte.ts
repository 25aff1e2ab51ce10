import { untrack } from 'svelte';
import type { CardSize } from './system-focus.ts';

/** No column has room for more cards than this, so older cards are folded to one line without being measured. */
const CARDS_MAX = 6;
/** The padding of a column, in CSS pixels. */
const PADDING = 12;

/**
 * Folds cards, oldest first, until their stack fits its parent: each to a summary, and then each to a line. Returns a reactive function
 * that gives a card's size, or undefined if it has no room. Call it during component initialisation.
 */
export function foldToFit(
  getStack: () => HTMLElement | undefined,
  getIds: () => readonly string[],
): (id: string) => CardSize | undefined {
  const key = $derived(JSON.stringify(getIds().slice(-CARDS_MAX)));
  const ids: readonly string[] = $derived(JSON.parse(key));
  /** The height that each fold saved, which must be free again before it is undone. */
  let savings: number[] = $derived(ids && []);
  let resizeCount = $state(0);
  let heightBeforeFold: number | undefined;

  function adjust(column: HTMLElement): void {
    const height = [...column.children].reduce((sum, { clientHeight }) => sum + clientHeight, PADDING);
    if (heightBeforeFold !== undefined && savings.length > 0)
      savings.splice(-1, 1, Math.max(0, heightBeforeFold - height));
    heightBeforeFold = undefined;
    const free = column.clientHeight - height;
    if (free < 0 && savings.length < 2 * ids.length) {
      heightBeforeFold = height;
      savings = [...savings, 0];
    } else if (free >= (savings.at(-1) ?? Infinity)) savings = savings.slice(0, -1);
  }

  $effect(() => {
    const stack = getStack();
    if (!stack?.parentElement || ids.length === 0) return undefined;
    // Resizing an observed element in the observer's own callback is an error.
    const observer = new ResizeObserver(() => requestAnimationFrame(() => resizeCount++));
    for (const element of [stack, stack.parentElement]) observer.observe(element);
    return () => observer.disconnect();
  });
  $effect(() => {
    void [resizeCount, savings];
    const column = getStack()?.parentElement;
    if (column && ids.length > 0) untrack(() => adjust(column));
  });

  return (id) => {
    const index = ids.indexOf(id);
    if (index < 0 || savings.length > ids.length + index) return undefined;
    return savings.length > index ? 'summary' : 'buttons';
  };
}
