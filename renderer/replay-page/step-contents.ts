/** Finds the offsets and terms that belong to a step of a replay. */
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { Scene } from '#core/lab-api/views/story-views.ts';
import { splitTerms, type TermId } from '../ui/terms/terms.ts';

/** The terms that each diagram draws as labels. */
const FIGURE_TERMS: { readonly [Diagram in Scene['diagram']]: readonly TermId[] } = {
  fencing: ['epoch', 'coordinator', 'pid', 'marker', 'readCommitted', 'lso', 'hw', 'leo'],
  lanes: ['lso', 'hw', 'leo'],
  sequence: ['ack', 'sequence'],
  producer: ['partitioner', 'batchSize', 'lingerMs'],
  replicas: ['isr', 'hw', 'leo'],
};

/** Returns the offset after the last one that a lane draws. */
export function getLaneEnd({ untilOffset, logEndOffset }: LaneView): number {
  return untilOffset ?? logEndOffset;
}

/** Returns the terms in a step's text, and then those in its figure. */
export function listTerms(text: string, scene: Scene): readonly TermId[] {
  return [
    ...new Set([...splitTerms(text).flatMap(({ term }) => term ?? []), ...FIGURE_TERMS[scene.diagram]]),
  ];
}
