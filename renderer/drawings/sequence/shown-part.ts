/** Measures the part of a scrolled sequence diagram that is copied or saved. */

/** `selected` extends the visible rows to the selected one. */
export type PartChoice = 'visible' | 'selected' | 'all';

/** A run of a diagram's items. */
export interface ShownPart {
  /** Inclusive indexes. */
  readonly first: number;
  readonly last: number;
  /** The edges of these items, in pixels below the top of the rows. */
  readonly top: number;
  readonly bottom: number;
}

/** The blank space above and below an item's text. */
export const ITEM_PADDING_PX = 2;

/** Returns the edges of the rows that the user can see, in viewport coordinates. The participant headers cover those above. */
export function measureViewport(scroller: HTMLElement): { readonly top: number; readonly bottom: number } {
  return {
    top: (scroller.firstElementChild?.getBoundingClientRect().bottom ?? 0) - ITEM_PADDING_PX,
    bottom: scroller.getBoundingClientRect().bottom + ITEM_PADDING_PX,
  };
}

/** Returns the chosen items of a diagram, or undefined if it is all of them. */
export function measurePart(scroller: HTMLElement, choice: PartChoice): ShownPart | undefined {
  if (choice === 'all') return undefined;
  const viewport = measureViewport(scroller);
  const items = [...scroller.querySelectorAll<HTMLElement>('.item')];
  const chosen = items.map((item) => {
    const { y, height } = item.getBoundingClientRect();
    const middle = y + height / 2;
    const isSelected = choice === 'selected' && item.querySelector('[aria-current="true"]') !== null;
    return isSelected || (middle >= viewport.top && middle <= viewport.bottom);
  });
  const [first, last] = [chosen.indexOf(true), chosen.lastIndexOf(true)];
  if (first < 0 || last - first + 1 === items.length) return undefined;
  const shown = items.slice(first, last + 1);
  return {
    first,
    last,
    top: Math.min(...shown.map(({ offsetTop }) => offsetTop)),
    bottom: Math.max(...shown.map(({ offsetTop, offsetHeight }) => offsetTop + offsetHeight)),
  };
}
