/**
 * The lab's access key in browser mode. It arrives in the URL's fragment and moves to localStorage, so that a projector or a
 * screenshot does not show it, and a reload or a second tab still connects. Only pages from the lab's host and port can read it there.
 */
import { reloadPage } from '../saved-view.ts';

const STORAGE_KEY = 'fencepost.accessKey';

/** Returns the key in the URL, or else the stored one, or else an empty string. */
export function readAccessKey(): string {
  try {
    return location.hash.slice(1) || (localStorage.getItem(STORAGE_KEY) ?? '');
  } catch {
    // localStorage is disabled.
    return '';
  }
}

/** Stores a key and removes it from the URL. The lab must have accepted it, so that a link with a wrong key cannot replace the right one. */
export function storeAccessKey(key: string): void {
  if (location.hash !== `#${key}`) return;
  try {
    localStorage.setItem(STORAGE_KEY, key);
    history.replaceState(history.state, '', location.pathname + location.search);
  } catch {
    // localStorage is disabled or full. The key stays in the URL, where a reload needs it.
  }
}

/** Handles a URL that is pasted into this tab. Browsers do not load the page again if only the fragment differs. */
export function watchAccessKey(current: string): void {
  window.addEventListener('hashchange', () => {
    if (readAccessKey() === current) storeAccessKey(current);
    else reloadPage();
  });
}
