/** Keyboard shortcuts across input methods and operating systems. */

/** A non-Latin letter, the won sign on a Korean Mac's backquote key, or a keystroke that the input method consumed. */
const INPUT_METHOD_KEY = /^(?:(?!\p{Script=Latin})\p{Letter}|₩|Process)$/u;

/**
 * Returns `event.key`, or the character of the physical key if a non-Latin input method is active (`ㅑ` becomes `i`).
 * Latin layouts such as AZERTY and Dvorak keep their own letters.
 */
export function getShortcutKey(event: {
  readonly key: string;
  readonly code: string;
  readonly shiftKey: boolean;
}): string {
  if (!INPUT_METHOD_KEY.test(event.key)) return event.key;
  if (event.code === 'Backquote') return '`';
  const character = /^(?:Key|Digit)(\w)$/.exec(event.code)?.[1];
  if (character === undefined) return event.key;
  return event.shiftKey ? character : character.toLowerCase();
}

/** Returns a shortcut such as `Ctrl K` with the modifier symbols of the user's keyboard: `⌘ K` on a Mac. */
export function formatShortcut(shortcut: string): string {
  return navigator.platform.startsWith('Mac') ? shortcut.replace('Ctrl', '⌘').replace('Alt', '⌥') : shortcut;
}
