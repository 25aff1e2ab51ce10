import { findRowForKey } from './table/table-keys.ts';

const BUTTONS_PER_PAGE = 10;

/** The keys of a list for which other keys stand. */
type KeyAliases = { readonly [key: string]: string };

/** Like `attachRovingTabindex`, for a row of buttons, in which the left and right arrows also move the focus. */
export function attachRovingRow(row: HTMLElement): () => void {
  return attachRovingTabindex(row, { ArrowLeft: 'ArrowUp', ArrowRight: 'ArrowDown' });
}

/**
 * A Svelte attachment that gives a list of buttons a roving tabindex. Tab focuses the `aria-current` button, or the
 * first; arrow keys, Page Up, Page Down, Home and End move the focus. The current button is scrolled into view. If the
 * focused button is removed, its successor gets the focus. `selector` can name other controls than buttons.
 */
export function attachRovingTabindex(
  list: HTMLElement,
  aliases: KeyAliases = {},
  selector = 'button',
): () => void {
  let focused: HTMLElement | undefined;
  let focusedIndex = 0;
  let current: HTMLElement | undefined;

  const listButtons = () => [...list.querySelectorAll<HTMLElement>(selector)];
  const findCurrent = (all: readonly HTMLElement[]) => all.find((button) => button.ariaCurrent === 'true');

  function updateTabStops(all: readonly HTMLElement[]): void {
    const tabStop = focused ?? findCurrent(all) ?? all[0];
    for (const button of all) button.tabIndex = button === tabStop ? 0 : -1;
  }

  function onFocus({ target }: FocusEvent): void {
    const all = listButtons();
    const index = target instanceof HTMLElement ? all.indexOf(target) : -1;
    if (index < 0) return;
    focused = all[index];
    focusedIndex = index;
    updateTabStops(all);
  }

  /** Waits one microtask to distinguish a normal blur from the button's removal. */
  async function onBlur({ relatedTarget }: FocusEvent): Promise<void> {
    if (relatedTarget instanceof Node && list.contains(relatedTarget)) return;
    const blurred = focused;
    await Promise.resolve();
    if (focused !== blurred) return;
    focused = undefined;
    const all = listButtons();
    const wasRemoved = blurred?.isConnected === false && list.isConnected;
    if (wasRemoved && document.activeElement === document.body) {
      all[Math.min(focusedIndex, all.length - 1)]?.focus();
    } else updateTabStops(all);
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const all = listButtons();
    const from = event.target instanceof HTMLElement ? all.indexOf(event.target) : -1;
    const next =
      from < 0
        ? undefined
        : findRowForKey(aliases[event.key] ?? event.key, {
            current: from,
            count: all.length,
            page: BUTTONS_PER_PAGE,
          });
    if (next === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    all[next]?.focus();
  }

  function onChange(): void {
    const all = listButtons();
    updateTabStops(all);
    const newCurrent = findCurrent(all);
    if (newCurrent !== current) newCurrent?.scrollIntoView({ block: 'nearest' });
    current = newCurrent;
  }

  const observer = new MutationObserver(onChange);
  observer.observe(list, { childList: true, subtree: true, attributeFilter: ['aria-current'] });
  list.addEventListener('focusin', onFocus);
  list.addEventListener('focusout', onBlur);
  list.addEventListener('keydown', onKeyDown);
  onChange();
  return () => {
    observer.disconnect();
    list.removeEventListener('focusin', onFocus);
    list.removeEventListener('focusout', onBlur);
    list.removeEventListener('keydown', onKeyDown);
  };
}
