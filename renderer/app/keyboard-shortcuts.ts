import type { MessageKey } from '../i18n/en.ts';
import { getShortcutKey } from '../ui/shortcuts.ts';

/** Related keys that share one row of the shortcuts dialog. */
export interface Shortcut {
  readonly description: MessageKey;
  /**
   * Actions by key name, such as `N`, `Shift T`, `Ctrl K` or `Alt ←`. Omit it if a component handles the
   * keys.
   */
  readonly keys?: { readonly [name: string]: (event: KeyboardEvent) => unknown };
  /** The keys shown in the dialog. Defaults to the names in `keys`; an empty list hides the row. */
  readonly labels?: readonly string[];
  readonly when?: (event: KeyboardEvent) => boolean;
  /** Whether it also applies in text fields and dialogs. */
  readonly isGlobal?: boolean;
  /** Whether a held key runs it again and again. By default, each press runs it once. */
  readonly isRepeatable?: boolean;
  /** Whether it takes its keys from a control that was focused by a click. */
  readonly precedesClickedControl?: boolean;
}

const KEY_NAMES: { readonly [key: string]: string } = {
  ' ': 'Space',
  Escape: 'Esc',
  ArrowLeft: '←',
  ArrowRight: '→',
};
const TEXT_FIELDS =
  'input:not([type="range"], [role="switch"]), textarea, select, [contenteditable="true"], [role="combobox"]';
const OPEN_DIALOG = ':is([data-dialog-content], [role="menu"])[data-state="open"]';

/** Returns whether an event's target is inside an element that matches a selector. */
export function isTargetWithin({ target }: Event, selector: string): boolean {
  return target instanceof Element && target.closest(selector) !== null;
}

function getKeyName(event: KeyboardEvent): string {
  const key = getShortcutKey(event);
  const isLetter = /^[a-z]$/i.test(key);
  const name = isLetter ? key.toUpperCase() : (KEY_NAMES[key] ?? key);
  if (event.ctrlKey || event.metaKey) return `Ctrl ${name}`;
  if (event.altKey) return `Alt ${name}`;
  // Add `Shift` to the name only for letters, because some keyboard layouts need Shift to type digits and
  // punctuation.
  return event.shiftKey && isLetter ? `Shift ${name}` : name;
}

/** Runs the first shortcut that applies to a key press. Returns whether there was one. */
export function runShortcut(shortcuts: readonly Shortcut[], event: KeyboardEvent): boolean {
  const shortcut = findShortcut(shortcuts, event);
  if (!event.repeat || shortcut?.isRepeatable) shortcut?.keys?.[getKeyName(event)]?.(event);
  return shortcut !== undefined;
}

/** Returns the first shortcut that applies to a key press. */
export function findShortcut(shortcuts: readonly Shortcut[], event: KeyboardEvent): Shortcut | undefined {
  const name = getKeyName(event);
  // Ignore an Escape that a dialog, menu or tooltip has handled. That overlay has already closed when the
  // event reaches the window.
  if (name === 'Esc' && event.defaultPrevented) return undefined;
  // In text fields, Alt+Arrow is not a shortcut: on macOS it moves the caret by one word.
  const isGlobalOnly =
    isTargetWithin(event, TEXT_FIELDS) || (!event.altKey && document.querySelector(OPEN_DIALOG) !== null);
  return shortcuts.find(
    ({ keys, when, isGlobal }) =>
      keys?.[name] !== undefined && (isGlobal || !isGlobalOnly) && when?.(event) !== false,
  );
}
