import { getContext, setContext } from 'svelte';

/** The controls to press next, by their `name`. */
export interface Highlight {
  /** The button that is drawn as the primary one. */
  readonly primary?: string | undefined;
  /** Another control that does the same, and gets a ring. */
  readonly ring?: string | undefined;
  /** The waiting message that they act on, if any. */
  readonly message?: { readonly frame: number; readonly phase: string } | undefined;
}

const KEY = Symbol('highlight');

/** Highlights the descendant controls that the function names. */
export function setHighlight(getHighlight: () => Highlight): void {
  setContext(KEY, getHighlight);
}

/** Returns the function of the nearest `setHighlight`, or one that names no control. */
export function useHighlight(): () => Highlight {
  return getContext(KEY) ?? (() => ({}));
}
