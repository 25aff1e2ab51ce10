/** Reads the characters that a person can see. The DOM also has the characters that CSS cuts off. */
import type { Locator } from '@playwright/test';

/** Runs in the page. */
function readAll(elements: readonly Element[]): string[] {
  const range = document.createRange();

  function listTexts(root: Node): Text[] {
    if (root instanceof Text) return [root];
    if (root instanceof Element && root.matches('.sr-only, title')) return [];
    return [...root.childNodes].flatMap(listTexts);
  }

  /** Returns the box in which an element shows its content, without the room of a CSS ellipsis. */
  function findClip(element: Element) {
    const style = getComputedStyle(element);
    const isRoot = element === document.body || element === document.documentElement;
    if (isRoot || style.overflowX === 'visible' || /^(inline|contents)$/.test(style.display)) return [];
    let { left, right, top, bottom } = element.getBoundingClientRect();
    const overflows = (node: Text) => {
      range.selectNode(node);
      const box = range.getBoundingClientRect();
      return box.width > 0 && (box.left < left - 0.1 || box.right > right + 0.1);
    };
    if (style.textOverflow === 'ellipsis' && listTexts(element).some(overflows)) {
      const ellipsis = 0.6 * Number.parseFloat(style.fontSize);
      if (style.direction === 'rtl') left += ellipsis + Number.parseFloat(style.paddingLeft);
      else right -= ellipsis + Number.parseFloat(style.paddingRight);
    }
    return [{ left, right, top, bottom }];
  }

  function read(root: Element, area: readonly DOMRect[]): string {
    let text = '';
    for (const node of listTexts(root)) {
      const parent = node.parentElement;
      if (parent === null || getComputedStyle(parent).visibility !== 'visible') continue;
      const clips: ReturnType<typeof findClip> = [...area];
      for (let each: Element | null = parent; each; each = each.parentElement) clips.push(...findClip(each));
      for (const { 0: character, index } of node.data.matchAll(/./gsu)) {
        range.setStart(node, index);
        range.setEnd(node, index + character.length);
        const { left, right, top, width, height } = range.getBoundingClientRect();
        // A character's box is taller than its letter.
        const [upper, lower] = [top + height / 4, top + (height * 3) / 4];
        const isInside = (clip: (typeof clips)[number]) =>
          left >= clip.left - 1 && right <= clip.right + 1 && upper >= clip.top && lower <= clip.bottom;
        if (width > 0 && clips.every(isInside)) text += character;
      }
    }
    return text.trim();
  }

  return elements.flatMap((element) => {
    const lane = element.closest('.lane');
    if (lane === null || element.role !== 'gridcell') {
      element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
      return read(element, []);
    }
    // A lane's cells are empty elements over its drawing.
    const box = element.getBoundingClientRect();
    const isCovered = (x: number) => document.elementFromPoint(x, box.top + box.height / 2) !== element;
    return [box.left + 3, box.right - 3].some(isCovered) ? [] : read(lane, [box]);
  });
}

/** Returns the visible text of each element, after scrolling to it. A lane is not scrolled, and its cells that are out of view are omitted. */
export function readVisibleTexts(elements: Locator): Promise<string[]> {
  return elements.evaluateAll(readAll);
}
