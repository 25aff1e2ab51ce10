import { findAdjacentItem, toSelection } from '../features/timeline/timeline-selection.ts';
import { getShortcutKey } from '../ui/shortcuts.ts';
import { AREAS } from './areas.ts';
import type { LabWindow } from './lab-window.svelte.ts';

/** Selector for the regions that F6 cycles through. */
const REGIONS = '[data-region]';
const FOCUSABLE = 'button:not(:disabled):not([tabindex="-1"]), a[href], input:not(:disabled), [tabindex="0"]';
/** K must be pressed twice within this time to kill a process. */
const DOUBLE_PRESS_MS = 1000;

type Action = () => void;

/**
 * Handles global keyboard shortcuts. Single-key shortcuts are disabled in text fields and while a dialog is open. Space
 * advances the demo unless the user reached a control with Tab.
 */
export class KeyboardShortcuts {
  readonly #window: LabWindow;
  #hasKeyboardFocus = false;
  #killAtMs = 0;

  constructor(labWindow: LabWindow) {
    this.#window = labWindow;
  }

  /** Records that focus was last moved by the pointer, and stops automatic play. */
  onPointerDown(target: EventTarget | null): void {
    this.#hasKeyboardFocus = false;
    this.#pausePlay(target);
  }

  onKeyDown(event: KeyboardEvent): void {
    if (event.key === 'Tab' || event.key === 'F6') this.#hasKeyboardFocus = true;
    const action = this.#pausePlay(event.target) ? () => undefined : this.#findAction(event);
    if (action === undefined) return;
    if (event.key !== 'Tab' && event.key !== 'Escape') event.preventDefault();
    action();
  }

  /** While the demo plays, any key or click stops it. */
  #pausePlay(target: EventTarget | null): boolean {
    const { demo } = this.#window;
    if (!demo.isPlaying) return false;
    if (target instanceof Element && target.closest('[data-play]') !== null) return false;
    demo.stopPlaying();
    return true;
  }

  #findAction(event: KeyboardEvent): Action | undefined {
    const { panels, opener } = this.#window;
    if ((event.ctrlKey || event.metaKey) && getShortcutKey(event).toLowerCase() === 'k') {
      return () => panels.togglePalette();
    }
    if (event.key === 'F6') return () => this.#cycleRegions(event.shiftKey ? -1 : 1);
    // Text fields keep Alt+Arrow too: on a Mac it moves the caret by one word.
    if (event.target instanceof Element && isTyping(event.target)) return undefined;
    if (event.altKey && event.key === 'ArrowLeft') return () => this.#window.selection.back();
    if (event.altKey && event.key === 'ArrowRight') return () => this.#window.selection.forward();
    if (event.ctrlKey || event.metaKey || event.altKey || panels.isAnyOpen || opener.isDialogOpen)
      return undefined;
    return this.#findDemoAction(event) ?? this.#findPlainAction(event);
  }

  #findDemoAction(event: KeyboardEvent): Action | undefined {
    const { demo, isDemoShown } = this.#window;
    if (!isDemoShown) return undefined;
    const canUseArrows = !(event.target instanceof Element) || !handlesArrows(event.target);
    const isSpaceHandled =
      this.#hasKeyboardFocus && event.target instanceof Element && handlesSpace(event.target);
    if (event.key === ' ' && !isSpaceHandled) return () => void demo.advance();
    // Presentation remotes send PageUp and PageDown, or the arrow keys.
    if (event.key === 'PageUp' || (event.key === 'ArrowLeft' && canUseArrows)) return () => void demo.back();
    if (event.key === 'PageDown' || (event.key === 'ArrowRight' && canUseArrows))
      return () => void demo.advance();
    return undefined;
  }

  #findPlainAction(event: KeyboardEvent): Action | undefined {
    const key = getShortcutKey(event);
    const area = AREAS[Number(key) - 1];
    if (area !== undefined) return () => this.#window.goTo(area);
    return event.shiftKey ? this.#findShiftedAction(key) : this.#findLetterAction(key.toLowerCase());
  }

  #findShiftedAction(key: string): Action | undefined {
    const { panels } = this.#window;
    if (key === 'T') return () => panels.toggleEventList();
    if (key === '?') return () => panels.openShortcuts();
    return undefined;
  }

  #findLetterAction(key: string): Action | undefined {
    const { panels, settings, layout, logs } = this.#window;
    const letters: { [key: string]: Action } = {
      '/': () => this.#focusFilter(),
      '`': () => settings.foldTimeline(!layout.isTimelineFolded),
      '?': () => panels.openShortcuts(),
      escape: () => this.#escape(),
      x: () => void this.#window.openTrace(),
      i: () => settings.hideInspector(!settings.isInspectorHidden),
      p: () => this.#window.layout.togglePresenting(),
      b: () => void this.#window.openSelection(),
      l: () => void this.#window.openLane(),
      '[': () => this.#stepEvent(-1),
      ']': () => this.#stepEvent(1),
    };
    if (this.#window.area === 'logs') letters['o'] = () => logs.toggleOrder();
    return letters[key] ?? (this.#window.area === 'lab' ? this.#findProcessAction(key) : undefined);
  }

  /** Closes the transaction trace, or clears the selection. */
  #escape(): void {
    if (this.#window.trace.isOpen) this.#window.closeTrace();
    else this.#window.selection.clear();
  }

  #findProcessAction(key: string): Action | undefined {
    const { selection, panels, labStore } = this.#window;
    if (key === 'n' && labStore.mode === 'lab') return () => panels.openAddProducer();
    const selected = selection.current;
    if (selected?.kind !== 'process') return undefined;
    const { process } = selected;
    if (key === 'f') return () => void this.#window.runProcessAction(process, 'pause');
    if (key === 't') return () => void this.#window.runProcessAction(process, 'resume');
    if (key === 'k') return () => this.#killOnDoublePress(process);
    return undefined;
  }

  #killOnDoublePress(process: string): void {
    const nowMs = performance.now();
    if (nowMs - this.#killAtMs < DOUBLE_PRESS_MS) void this.#window.runProcessAction(process, 'kill');
    this.#killAtMs = nowMs;
  }

  #stepEvent(step: -1 | 1): void {
    const { timeline, selection } = this.#window;
    const item = findAdjacentItem(timeline.items, selection.current, step);
    if (item !== null) selection.select(toSelection(item));
  }

  /** Focuses the current screen's filter, or opens the command palette if it has none. */
  #focusFilter(): void {
    const filter = document.querySelector<HTMLInputElement>('[data-filter] input');
    if (filter === null) this.#window.panels.togglePalette();
    else filter.focus();
  }

  #cycleRegions(step: -1 | 1): void {
    const regions = [...document.querySelectorAll<HTMLElement>(REGIONS)];
    const at = regions.findIndex((region) => region.contains(document.activeElement));
    const from = at < 0 && step < 0 ? 0 : at;
    const region = regions[(from + step + regions.length) % regions.length];
    (region?.querySelector<HTMLElement>(FOCUSABLE) ?? region)?.focus();
  }
}

function isTyping(element: Element): boolean {
  return element.closest('input, textarea, select, [contenteditable="true"], [role="combobox"]') !== null;
}

/** Returns whether an element handles Space itself when it has keyboard focus. */
function handlesSpace(element: Element): boolean {
  return element.closest('button:not([data-primary]), [role="gridcell"], [role="radio"], a') !== null;
}

/** Returns whether an element uses the arrow keys for its own navigation. */
function handlesArrows(element: Element): boolean {
  return (
    element.closest(
      '[role="grid"], [role="radiogroup"], [role="tablist"], [role="separator"], table, nav',
    ) !== null
  );
}
