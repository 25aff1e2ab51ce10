import { getContext, setContext } from 'svelte';

type GetName = () => string | undefined;

const KEY = Symbol('highlight');

/** Highlights the descendant `Button` whose `name` the function returns, as the next one to press. */
export function setHighlight(getName: GetName): void {
  setContext(KEY, getName);
}

/** Returns the function of the nearest `setHighlight`, if there is one. */
export function useHighlight(): GetName | undefined {
  return getContext(KEY);
}
