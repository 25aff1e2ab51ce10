/** Finds the offsets and terms that belong to a step of a replay. */
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { FigureLayer, Scene } from '#core/lab-api/views/story-views.ts';
import { splitTerms, type TermId } from '../ui/terms/terms.ts';

/** The terms that each diagram draws as labels. */
const FIGURE_TERMS: { readonly [Diagram in Scene['diagram']]: readonly TermId[] } = {
  fencing: ['epoch', 'coordinator', 'pid', 'marker', 'readCommitted', 'lso', 'hw', 'leo'],
  lanes: ['lso', 'hw', 'leo'],
  sequence: ['ack', 'sequence'],
  producer: ['partitioner', 'batchSize', 'lingerMs'],
  replicas: ['isr', 'hw', 'leo'],
};

/** The terms that a figure no longer draws when it omits a layer. */
const LAYER_TERMS: { readonly [Layer in FigureLayer]: readonly TermId[] } = {
  consumers: ['readCommitted', 'lso'],
  logEnd: ['hw', 'leo'],
  partitioner: ['partitioner'],
  linger: ['lingerMs'],
  buffer: [],
  producerIds: ['sequence'],
};

/** Returns the offset after the last one that a lane draws. */
export function getLaneEnd({ untilOffset, logEndOffset }: LaneView): number {
  return untilOffset ?? logEndOffset;
}

/** Returns the terms in a step's text, and then those in its figure. */
export function listTerms(text: string, scene: Scene): readonly TermId[] {
  const omitted = scene.omits?.flatMap((layer) => LAYER_TERMS[layer]) ?? [];
  const drawn = FIGURE_TERMS[scene.diagram].filter((term) => !omitted.includes(term));
  return [...new Set([...splitTerms(text).flatMap(({ term }) => term ?? []), ...drawn])];
}
