/** Finds the offsets and terms of a replay. */
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { ReplayStep } from '#core/lab-api/views/replay-views.ts';
import type { FigureLayer, Scene } from '#core/lab-api/views/story-views.ts';
import { splitTerms, type TermId } from '../ui/terms/terms.ts';

/** These are listed first, because other definitions use them. */
const BASIC_TERMS: readonly TermId[] = [
  'transactionalId',
  'coordinator',
  'epoch',
  'marker',
  'readCommitted',
  'lso',
];

/** The terms that each diagram draws as labels. */
const FIGURE_TERMS: { readonly [Diagram in Scene['diagram']]: readonly TermId[] } = {
  system: ['marker', 'readCommitted', 'readUncommitted', 'lso'],
  fencing: ['marker', 'readCommitted', 'lso'],
  lanes: ['lso', 'hw', 'leo'],
  sequence: ['ack', 'sequence'],
  producer: ['partitioner', 'batchSize', 'lingerMs'],
  buffer: [],
  delivery: ['transactionalId', 'epoch', 'marker', 'readCommitted'],
  results: ['transactionalId', 'epoch', 'marker', 'readCommitted'],
  kills: ['marker', 'readCommitted'],
  disk: ['segment'],
  replicas: ['isr', 'hw', 'leo'],
};

const EPOCH_TERMS: readonly TermId[] = ['transactionalId', 'coordinator', 'epoch', 'pid', 'fencing'];

/** The terms that a figure no longer draws when it omits a layer. */
const LAYER_TERMS: { readonly [Layer in FigureLayer]?: readonly TermId[] } = {
  consumers: ['readCommitted', 'lso'],
  logEnd: ['hw', 'leo'],
  partitioner: ['partitioner'],
  linger: ['lingerMs'],
  producerIds: ['sequence'],
};

/** Returns the offset after the last one that a lane draws. */
export function getLaneEnd({ untilOffset, logEndOffset }: LaneView): number {
  return untilOffset ?? logEndOffset;
}

/** Returns true if a scene compares the epochs of producers and their coordinator. */
export function hasEpochs(scene: Scene): boolean {
  if (scene.diagram === 'system') return scene.system.transactions.length > 0;
  return scene.diagram === 'fencing' || (scene.diagram === 'lanes' && scene.epochs !== undefined);
}

/** Returns the terms in the texts and figures of all steps, so that the list stays the same while the reader moves through them. */
export function listTerms(
  steps: readonly ReplayStep[],
  getText: (step: ReplayStep) => string,
): readonly TermId[] {
  const used = new Set(
    steps.flatMap((step) => {
      const { scene } = step;
      const omitted = scene.omits?.flatMap((layer) => LAYER_TERMS[layer] ?? []) ?? [];
      return [
        ...splitTerms(getText(step)).flatMap(({ term }) => term ?? []),
        ...FIGURE_TERMS[scene.diagram].filter((term) => !omitted.includes(term)),
        ...(hasEpochs(scene) ? EPOCH_TERMS : []),
      ];
    }),
  );
  return [...new Set([...BASIC_TERMS.filter((term) => used.has(term)), ...used])];
}
