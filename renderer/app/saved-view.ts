/** Keeps the current area, source and Lab mode across a page reload, in the history entry. A new window starts with the defaults. */
import * as v from 'valibot';
import { AREAS } from './areas.ts';

const SAVED_VIEW = v.object({
  area: v.picklist(AREAS),
  isSandbox: v.boolean(),
  source: v.optional(v.string()),
});

type SavedView = v.InferOutput<typeof SAVED_VIEW>;

let isReloading = false;

/** Returns the view saved by this window, or null if there is none. */
export function loadView(): SavedView | null {
  return v.is(SAVED_VIEW, history.state) ? history.state : null;
}

/** Saves the view to restore after a reload; null restores the defaults. */
export function saveView(view: SavedView | null): void {
  if (!isReloading) history.replaceState(view, '');
}

/** Reloads the page once. Another reload or history change would race with the navigation in progress. */
export function reloadPage(): void {
  if (!isReloading) location.reload();
  isReloading = true;
}
