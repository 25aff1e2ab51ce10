/** Lets the parts of a diagram leave out the layers that the enclosing figure omits. */

import { getContext, setContext } from 'svelte';
import type { FigureLayer, FigureSpec } from '#core/lab-api/views/story-views.ts';

type GetOmitted = () => FigureSpec['omits'];

const KEY = Symbol('omitted layers');

/** Sets the omitted layers for a component's descendants. Call it during component initialisation. */
export function setOmittedLayers(getOmitted: GetOmitted): void {
  setContext(KEY, getOmitted);
}

/** Returns a reactive test of whether a layer is drawn. Call it during component initialisation. */
export function useLayers(): (layer: FigureLayer) => boolean {
  const getOmitted = getContext<GetOmitted | undefined>(KEY);
  return (layer) => !getOmitted?.()?.includes(layer);
}
