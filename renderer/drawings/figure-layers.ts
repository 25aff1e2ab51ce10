/** Lets the parts of a diagram leave out the layers that the enclosing figure omits. */

import { getContext, setContext } from 'svelte';
import type { FigureLayer } from '#core/lab-api/views/story-views.ts';

/** A layer that a figure can omit, or the epochs on markers, which a system view omits by itself. */
export type Layer = FigureLayer | 'markerEpochs';

type Draws = (layer: Layer) => boolean;

const KEY = Symbol('omitted layers');

/** Omits further layers in a component's descendants. Call it during component initialisation. */
export function setOmittedLayers(getOmitted: () => readonly Layer[] | undefined): void {
  const draws = useLayers();
  setContext<Draws>(KEY, (layer) => draws(layer) && !getOmitted()?.includes(layer));
}

/** Returns a reactive test of whether a layer is drawn. Call it during component initialisation. */
export function useLayers(): Draws {
  return getContext<Draws | undefined>(KEY) ?? (() => true);
}
