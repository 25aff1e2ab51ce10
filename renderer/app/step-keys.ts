/** The keys that step through the demo, a lesson or a replay, including those of a presentation remote. */
import { on } from 'svelte/events';
import type { MessageKey } from '../i18n/en.ts';
import { findShortcut, isTargetWithin, type Shortcut } from './keyboard-shortcuts.ts';

const SPACE_CONTROLS =
  ':is(button, [role="button"], [role="radio"]):not([data-primary], [role="radio"][aria-checked="true"]), [role="gridcell"], [role="switch"], summary, a';
const ARROW_CONTROLS =
  '[role="grid"], [role="radiogroup"], [role="tablist"], [role="separator"], [type="range"], table';

/** True from Tab or F6 until the next pointer press. */
let hasKeyboardFocus = false;
/** The control that the pointer pressed last, until Tab or F6 moves the focus. */
let clickedControl: Element | null = null;

interface StepKeysOptions {
  readonly description: MessageKey;
  readonly isActive: () => boolean;
  /** Whether the presenter view is open. Elsewhere, ↑ and ↓ scroll. */
  readonly isPresenting?: () => boolean;
  readonly next: () => unknown;
  readonly back?: () => unknown;
}

/** Creates the shortcut that changes the step. It needs `captureStepKeys`. */
export function createStepKeys({
  description,
  isActive,
  isPresenting,
  next,
  back,
}: StepKeysOptions): Shortcut {
  return {
    description,
    // Presentation remotes send PageUp and PageDown, or a pair of arrow keys.
    keys: {
      Space: next,
      '→': next,
      ArrowDown: next,
      PageDown: next,
      ...(back && { '←': back, ArrowUp: back, PageUp: back }),
    },
    labels: ['Space', '→', ...(back ? ['←'] : [])],
    precedesClickedControl: true,
    when(event) {
      if ((event.key === 'ArrowDown' || event.key === 'ArrowUp') && !isPresenting?.()) return false;
      return isActive() && !isHandledByControl(event);
    },
  };
}

/**
 * Passes a step key to `onKeyDown` before a clicked control can handle it, so that a click never disables a remote. A control
 * that was reached with the keyboard keeps its keys. Returns a function that removes the listeners.
 */
export function captureStepKeys(
  shortcuts: readonly Shortcut[],
  onKeyDown: (event: KeyboardEvent) => void,
): () => void {
  function trackPointer({ target }: PointerEvent): void {
    hasKeyboardFocus = false;
    clickedControl =
      target instanceof Element ? (target.closest(ARROW_CONTROLS) ?? target.closest('button')) : null;
  }

  function captureKey(event: KeyboardEvent): void {
    if (event.key === 'Tab' || event.key === 'F6') {
      hasKeyboardFocus = true;
      clickedControl = null;
    } else if (isInClickedControl(event) && findShortcut(shortcuts, event)?.precedesClickedControl) {
      event.stopPropagation();
      onKeyDown(event);
    }
  }

  const stopPointer = on(window, 'pointerdown', trackPointer, { capture: true });
  const stopKeys = on(window, 'keydown', captureKey, { capture: true });
  return () => {
    stopPointer();
    stopKeys();
  };
}

function isInClickedControl({ target }: Event): boolean {
  return target instanceof Node && clickedControl?.contains(target) === true;
}

function isHandledByControl(event: KeyboardEvent): boolean {
  if (event.key === ' ') return hasKeyboardFocus && isTargetWithin(event, SPACE_CONTROLS);
  if (!event.key.startsWith('Arrow') || isInClickedControl(event)) return false;
  return event.defaultPrevented || isTargetWithin(event, ARROW_CONTROLS);
}
