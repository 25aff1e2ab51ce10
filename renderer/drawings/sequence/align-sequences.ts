import type { Attachment } from 'svelte/attachments';

/** An empty row whose height is adjusted to align two diagrams, and its diagram's scroll container. */
interface Spacer {
  readonly scroller: HTMLElement;
  readonly element: HTMLElement;
}

/**
 * Keeps the corresponding rows of the sequence diagrams in an element at the same height, and scrolls them together.
 * Row heights depend on how the text wraps, so they are measured.
 */
export const alignSequences: Attachment<HTMLElement> = (container) => {
  const align = () => alignSpacers(findComparedScrollers(container));
  const onScroll = ({ target }: Event) => {
    const scrollers = findComparedScrollers(container).filter(isOverflowing);
    const source = scrollers.find((scroller) => scroller === target);
    for (const scroller of scrollers) {
      if (source && Math.abs(scroller.scrollTop - source.scrollTop) > 1)
        scroller.scrollTop = source.scrollTop;
    }
  };
  const mutations = new MutationObserver(align);
  const resizes = new ResizeObserver(() => requestAnimationFrame(align));
  container.toggleAttribute('data-compared', true);
  mutations.observe(container, { childList: true, characterData: true, subtree: true });
  resizes.observe(container);
  container.addEventListener('scroll', onScroll, true);
  return () => {
    mutations.disconnect();
    resizes.disconnect();
    container.removeEventListener('scroll', onScroll, true);
  };
};

/** Scrolls a diagram, and those that it is compared with, to the current rows. */
export function scrollToCurrent(scroller: HTMLElement): void {
  const compared = findComparedScrollers(scroller);
  alignSpacers(compared);
  for (const element of new Set([scroller, ...compared]))
    element.scrollTo({ top: findCurrentScrollTop(element) });
}

/**
 * Returns the scroll position that shows a diagram's current rows, which are usually its last rows. Side-by-side
 * diagrams with different lifelines differ in length, so they scroll to the end of the current step or, without one, to
 * the last rows that they have in common.
 */
export function findCurrentScrollTop(scroller: HTMLElement): number {
  const range = scroller.scrollHeight - scroller.clientHeight;
  const compared = findComparedScrollers(scroller).filter(isOverflowing);
  if (compared.every(({ dataset }) => dataset['lifelines'] === scroller.dataset['lifelines'])) return range;
  const positions = compared.flatMap((other) => {
    const step = other.querySelector('[data-step]');
    return step ? getEdge(step, 'bottom') - getOrigin(other, 'bottom') : [];
  });
  if (positions.length === 0) {
    const last = matchSpacers(compared).at(-1)?.[0];
    if (last === undefined) return range;
    const headsHeight = last.scroller.firstElementChild?.clientHeight ?? 0;
    positions.push(getEdge(last.element, 'bottom') - getOrigin(last.scroller, 'top') - headsHeight);
  }
  return Math.min(range, Math.max(0, ...positions));
}

function findComparedScrollers(element: HTMLElement): readonly HTMLElement[] {
  return [...(element.closest('[data-compared]')?.querySelectorAll<HTMLElement>('[data-lifelines]') ?? [])];
}

/** Returns whether a diagram's rows exceed its height. A diagram that fits stays in place while the other one scrolls. */
function isOverflowing(scroller: HTMLElement): boolean {
  const end = listSpacers(scroller).at(-1)?.element;
  return end !== undefined && getEdge(end, 'top') - getOrigin(scroller, 'top') > scroller.clientHeight;
}

function listSpacers(scroller: HTMLElement): Spacer[] {
  return [...scroller.querySelectorAll<HTMLElement>('[data-spacer]')].map((element) => ({
    scroller,
    element,
  }));
}

/** Pairs the equally named spacers of two diagrams, from top to bottom. */
function matchSpacers(scrollers: readonly HTMLElement[]): readonly (readonly Spacer[])[] {
  const [left = [], right = []] = scrollers.map((scroller) => listSpacers(scroller).slice(0, -1));
  return left.flatMap((spacer) => {
    const index = right.findIndex(
      ({ element }) => element.dataset['spacer'] === spacer.element.dataset['spacer'],
    );
    const match = right.splice(0, index + 1).at(-1);
    return match ? [[spacer, match]] : [];
  });
}

function alignSpacers(scrollers: readonly HTMLElement[]): void {
  const pairs = matchSpacers(scrollers);
  const ends = scrollers.flatMap((scroller) => listSpacers(scroller).slice(-1));
  // Reset only the unused spacers. Resetting all of them would briefly shorten the diagrams and lose their scroll
  // position.
  const used = new Set([...pairs.flat(), ...ends].map(({ element }) => element));
  for (const { element } of scrollers.flatMap(listSpacers)) if (!used.has(element)) element.style.height = '';
  for (const pair of pairs) equaliseSpacerEnds(pair, 'top');
  // The last spacers make the scroll ranges equal, even if the logs below differ in height.
  const scrolling = ends.filter(({ scroller }) => isOverflowing(scroller));
  for (const end of ends) if (!scrolling.includes(end)) end.element.style.height = '';
  equaliseSpacerEnds(scrolling, 'bottom');
}

/** Sizes spacers so that they end at the same distance from one edge of their unscrolled diagrams. */
function equaliseSpacerEnds(row: readonly Spacer[], edge: 'top' | 'bottom'): void {
  const measured = row.map(({ scroller, element }) => ({
    element,
    top: getEdge(element, 'top') - getOrigin(scroller, edge),
  }));
  const lowest = Math.max(...measured.map(({ top }) => top));
  for (const { element, top } of measured) element.style.height = `${lowest - top}px`;
}

/** Returns the viewport position of the content that is at an edge when the diagram is not scrolled. */
function getOrigin(scroller: HTMLElement, edge: 'top' | 'bottom'): number {
  return getEdge(scroller, edge) - scroller.scrollTop;
}

/** Returns the viewport position of an element's edge in the units of its layout, which `Scaled` may have enlarged. */
function getEdge(element: Element, edge: 'top' | 'bottom'): number {
  const scale = Number(getComputedStyle(element).getPropertyValue('--scale')) || 1;
  return element.getBoundingClientRect()[edge] / scale;
}
