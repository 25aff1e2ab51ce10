/** Prepares a temporary copy of a diagram for measuring, so that the original keeps its size, focus and scroll position. */
import './full-copy.css';

/** The content of a diagram whose connectors would come loose if it were widened. It is shown as it is scrolled on screen. */
const FIXED_WIDTH = '[data-keeps-width] div';

/**
 * Inserts an unscaled copy of an element after it, where the same styles apply, and enlarges it until nothing scrolls. The
 * caller must remove the copy before the next frame.
 */
export function insertFullCopy(element: HTMLElement): HTMLElement {
  const copy = element.cloneNode(true) as HTMLElement;
  const { width, height } = getComputedStyle(element);
  copy.dataset['imageCopy'] = '';
  Object.assign(copy.style, { position: 'fixed', inset: '0 auto auto 0', margin: '0', width, height });
  Object.assign(copy.style, { transform: 'none', translate: 'none', scale: 'none' });
  element.after(copy);
  copy.style.scale = String(Number.parseFloat(width) / copy.getBoundingClientRect().width);
  const elements = [copy, ...copy.querySelectorAll('*')].filter((node) => node instanceof HTMLElement);
  for (const descendant of elements.toReversed()) expandScroller(descendant, copy);
  const originals = element.querySelectorAll(FIXED_WIDTH);
  for (const [index, descendant] of copy.querySelectorAll(FIXED_WIDTH).entries())
    descendant.scrollLeft = originals[index]?.scrollLeft ?? 0;
  replacePseudoElements(elements);
  return copy;
}

/** Enlarges a scrolling element and its ancestors by its overflow, which leaves the layout of its content unchanged. */
function expandScroller(element: HTMLElement, root: HTMLElement): void {
  const { overflowX, overflowY } = getComputedStyle(element);
  const scrolls = (overflow: string) => overflow === 'auto' || overflow === 'scroll';
  const extraWidth =
    scrolls(overflowX) && !element.matches(FIXED_WIDTH) ? element.scrollWidth - element.clientWidth : 0;
  const extraHeight = scrolls(overflowY) ? element.scrollHeight - element.clientHeight : 0;
  if (extraWidth <= 0 && extraHeight <= 0) return;
  const sizes = [];
  for (let node: HTMLElement | null = element; node && root.contains(node); node = node.parentElement)
    sizes.push({ style: node.style, width: node.offsetWidth, height: node.offsetHeight });
  for (const { style, width, height } of sizes) {
    if (extraWidth > 0) style.minWidth = `${width + extraWidth}px`;
    if (extraHeight > 0) style.minHeight = `${height + extraHeight}px`;
  }
  element.style.overflow = 'hidden';
}

/** Replaces `::before` and `::after` with elements, because the DOM cannot measure pseudo-elements. */
function replacePseudoElements(elements: readonly HTMLElement[]): void {
  // Read all styles first, because each insertion would force a layout.
  const replacements = elements.flatMap((owner) =>
    (['::before', '::after'] as const).flatMap((pseudo) => {
      const style = getComputedStyle(owner, pseudo);
      if (!style.content.startsWith('"')) return [];
      const span = document.createElement('span');
      for (const name of style) span.style.setProperty(name, style.getPropertyValue(name));
      span.textContent = style.content.slice(1, -1);
      return [{ owner, pseudo, span }];
    }),
  );
  for (const { owner, pseudo, span } of replacements) {
    owner.dataset['pseudoOwner'] = '';
    if (pseudo === '::before') owner.prepend(span);
    else owner.append(span);
  }
}
