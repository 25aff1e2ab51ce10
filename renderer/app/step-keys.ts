import type { MessageKey } from '../i18n/en.ts';
import { isTargetWithin, type Shortcut } from './keyboard-shortcuts.ts';

const SPACE_CONTROLS =
  ':is(button, [role="button"]):not([data-primary]), [role="gridcell"], [role="radio"], a';
const ARROW_CONTROLS =
  '[role="grid"], [role="radiogroup"], [role="tablist"], [role="separator"], [type="range"], table';

interface StepKeysOptions {
  readonly description: MessageKey;
  readonly isActive: () => boolean;
  readonly next: (event: KeyboardEvent) => unknown;
  readonly back: () => unknown;
}

/** Creates the shortcut that steps through the demo or a lesson. Call `trackInput` from `Feature.interceptInput`. */
export function createStepKeys({ description, isActive, next, back }: StepKeysOptions) {
  /** Space advances to the next step, unless the user has focused a control with the keyboard. */
  let hasKeyboardFocus = false;

  function isHandledByControl(event: KeyboardEvent): boolean {
    if (event.key === ' ') return hasKeyboardFocus && isTargetWithin(event, SPACE_CONTROLS);
    return event.key.startsWith('Arrow') && (event.defaultPrevented || isTargetWithin(event, ARROW_CONTROLS));
  }

  function trackInput(event: KeyboardEvent | PointerEvent): void {
    if (!(event instanceof KeyboardEvent)) hasKeyboardFocus = false;
    else if (event.key === 'Tab' || event.key === 'F6') hasKeyboardFocus = true;
  }

  const shortcut: Shortcut = {
    description,
    // Presentation remotes send PageUp and PageDown, or the arrow keys.
    keys: { Space: next, '→': next, '←': back, PageDown: next, PageUp: back },
    labels: ['Space', '→', '←'],
    when: (event) => isActive() && !isHandledByControl(event),
  };
  return { shortcut, trackInput };
}
