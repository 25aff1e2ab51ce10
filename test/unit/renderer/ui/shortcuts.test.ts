import { expect, it, vi } from 'vitest';
import { formatShortcut, getShortcutKey } from '../../../../renderer/ui/shortcuts.ts';

it.each([
  ['ㅑ', 'KeyI', false, 'i'],
  ['ㅆ', 'KeyT', true, 'T'],
  ['ш', 'KeyI', false, 'i'],
  ['Process', 'Digit2', false, '2'],
  ['₩', 'Backquote', false, '`'],
  ['a', 'KeyQ', false, 'a'],
  ['é', 'KeyW', false, 'é'],
  ['?', 'KeyM', true, '?'],
  ['Escape', 'Escape', false, 'Escape'],
])('maps %s on %s (shift: %s) to %s', (key, code, shiftKey, expected) => {
  expect(getShortcutKey({ key, code, shiftKey })).toBe(expected);
});

it.each([
  ['MacIntel', ['⌘ K', '⌥ ←']],
  ['Win32', ['Ctrl K', 'Alt ←']],
])('shows the modifier keys of %s', (platform, expected) => {
  vi.stubGlobal('navigator', { platform });
  expect(['Ctrl K', 'Alt ←'].map(formatShortcut)).toEqual(expected);
});
