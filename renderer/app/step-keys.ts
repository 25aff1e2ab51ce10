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
/** Whether the latest key press came directly after a key that moved the focus. */
let followsFocusMove = false;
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
      return isActive() && !isHandledByControl(event, isPresenting?.() === true);
    },
  };
}

/**
 * Passes a step key to `onKeyDown` before a clicked control can handle it, so that a click never disables a remote. A control
 * that was reached with the keyboard keeps its keys. While presenting, it keeps Space only for the next key press, because the focus
 * stays on the control for the rest of the talk. Returns a function that removes the listeners.
 */
export function captureStepKeys(
  shortcuts: readonly Shortcut[],
  onKeyDown: (event: KeyboardEvent) => void,
): () => void {
  let hasFocusMoved = false;

  function trackPointer({ target }: PointerEvent): void {
    hasKeyboardFocus = false;
    clickedControl =
      target instanceof Element ? (target.closest(ARROW_CONTROLS) ?? target.closest('button')) : null;
  }

  function captureKey(event: KeyboardEvent): void {
    followsFocusMove = hasFocusMoved;
    hasFocusMoved = movesFocus(event);
    // A control such as a menu's button acts on Space before the event reaches the window.
    const isContested =
      isInClickedControl(event) || (event.key === ' ' && isTargetWithin(event, SPACE_CONTROLS));
    if (event.key === 'Tab' || event.key === 'F6') {
      hasKeyboardFocus = true;
      hasFocusMoved = true;
      clickedControl = null;
    } else if (isContested && findShortcut(shortcuts, event)?.precedesClickedControl) {
      hasFocusMoved = false;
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

/** Returns whether a key opens a menu or moves within a control, if the control receives it. */
function movesFocus(event: KeyboardEvent): boolean {
  return event.key === 'Enter' || event.key === ' '
    ? isTargetWithin(event, '[aria-haspopup][aria-expanded="false"]')
    : /^(Arrow|Home|End)/.test(event.key) && isTargetWithin(event, ARROW_CONTROLS);
}

function isHandledByControl(event: KeyboardEvent, isPresenting: boolean): boolean {
  if (event.key === ' ')
    return hasKeyboardFocus && (followsFocusMove || !isPresenting) && isTargetWithin(event, SPACE_CONTROLS);
  if (!event.key.startsWith('Arrow') || isInClickedControl(event)) return false;
  return event.defaultPrevented || isTargetWithin(event, ARROW_CONTROLS);
}
