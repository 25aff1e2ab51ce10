/** Keeps the current area, source, lesson, challenge and presenter view across a page reload, in the history entry. A new window has none. */
import * as v from 'valibot';
import { type Area, parseArea } from './areas.ts';

const STORED_VIEW = v.object({
  area: v.string(),
  source: v.optional(v.string()),
  lesson: v.optional(v.object({ id: v.string(), page: v.number() })),
  challenge: v.optional(v.string()),
  isPresenting: v.optional(v.boolean()),
});

/** The view that the page opens after a reload. */
export interface SavedView {
  readonly area: Area;
  readonly source?: string | undefined;
  readonly lesson?: { readonly id: string; readonly page: number } | undefined;
  readonly challenge?: string | undefined;
  readonly isPresenting?: boolean | undefined;
}

let isReloading = false;

/** Returns the view saved by this window, or null if there is none. */
export function loadView(): SavedView | null {
  const stored: unknown = history.state;
  if (!v.is(STORED_VIEW, stored)) return null;
  return { ...stored, area: parseArea(stored.area) ?? 'start' };
}

/** Saves the view to restore after a reload; after null, the page loads like a new window. */
export function saveView(view: SavedView | null): void {
  if (!isReloading) history.replaceState(view, '');
}

/** Reloads the page once. Another reload or history change would race with the navigation in progress. */
export function reloadPage(): void {
  if (isReloading) return;
  isReloading = true;
  location.reload();
}

/** Returns true once `reloadPage` has been called. */
export function isPageReloading(): boolean {
  return isReloading;
}
