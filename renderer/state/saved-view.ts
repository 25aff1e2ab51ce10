/** Keeps the current area and Lab mode across a page reload. A new window starts with the defaults. */
import * as v from 'valibot';
import { AREAS } from './areas.ts';

const STORAGE_KEY = 'fencepost.view';
const SAVED_VIEW = v.object({ area: v.picklist(AREAS), isSandbox: v.boolean() });

type SavedView = v.InferOutput<typeof SAVED_VIEW>;

/** Returns the view saved by this window, or null if there is none or storage is unavailable. */
export function loadView(): SavedView | null {
  try {
    return v.parse(SAVED_VIEW, JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? 'null'));
  } catch {
    return null;
  }
}

/** Saves the view to restore after a reload; null restores the defaults. */
export function saveView(view: SavedView | null): void {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(view));
  } catch {
    // Storage can be disabled in the browser. A reload then opens the default view.
  }
}
