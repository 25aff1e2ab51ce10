import type { Attachment } from 'svelte/attachments';

/**
 * Keeps the corresponding requests of the sequence diagrams in an element at the same height, and scrolls them together.
 * Row heights depend on how the text wraps, so they are measured.
 */
export const alignSequences: Attachment<HTMLElement> = (container) => {
  const align = () => alignSpacers(findComparable(container));
  const onScroll = ({ target }: Event) => {
    const scrollers = findComparable(container);
    const source = scrollers.find((scroller) => scroller === target);
    for (const scroller of scrollers) {
      if (source && Math.abs(scroller.scrollTop - source.scrollTop) > 1)
        scroller.scrollTop = source.scrollTop;
    }
  };
  const mutations = new MutationObserver(align);
  const resizes = new ResizeObserver(() => requestAnimationFrame(align));
  mutations.observe(container, { childList: true, characterData: true, subtree: true });
  resizes.observe(container);
  container.addEventListener('scroll', onScroll, true);
  return () => {
    mutations.disconnect();
    resizes.disconnect();
    container.removeEventListener('scroll', onScroll, true);
  };
};

/** Returns the diagrams' scrolling elements, or none if their lifelines differ, because their rows then do not correspond. */
function findComparable(container: HTMLElement): readonly HTMLElement[] {
  const scrollers = [...container.querySelectorAll<HTMLElement>('[data-lifelines]')];
  return new Set(scrollers.map(({ dataset }) => dataset['lifelines'])).size === 1 ? scrollers : [];
}

function alignSpacers(scrollers: readonly HTMLElement[]): void {
  const columns = scrollers.map((scroller) =>
    [...scroller.querySelectorAll<HTMLElement>('[data-spacer]')].map((spacer) => ({ scroller, spacer })),
  );
  const ends = columns.flatMap((column) => column.pop() ?? []);
  while (columns.some(({ length }) => length > 0))
    level(
      columns.flatMap((column) => column.shift() ?? []),
      'top',
    );
  // The last spacers make the scroll ranges equal, even if the logs below differ in height.
  level(ends, 'bottom');
}

/** Sizes spacers so that they end at the same distance from one edge of their unscrolled diagrams. */
function level(row: readonly { scroller: HTMLElement; spacer: HTMLElement }[], edge: 'top' | 'bottom'): void {
  const measured = row.map(({ scroller, spacer }) => ({
    spacer,
    top: spacer.getBoundingClientRect().top + scroller.scrollTop - scroller.getBoundingClientRect()[edge],
  }));
  const lowest = Math.max(...measured.map(({ top }) => top));
  for (const { spacer, top } of measured) spacer.style.height = `${lowest - top}px`;
}
