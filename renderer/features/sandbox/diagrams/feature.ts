import type { FeatureFactory } from '../../../app/feature.ts';
import { DiagramsStore, setDiagrams } from './diagrams-store.svelte.ts';

/** Registers the producer, sequence and replica diagrams, which the sandbox embeds. */
export const createDiagramsFeature: FeatureFactory = ({ source }) => {
  const diagrams = setDiagrams(new DiagramsStore(source));
  return {
    onLoaded: () => diagrams.invalidate(),
    onEvents: () => diagrams.invalidate(),
    cursorFollowers: () => diagrams.views,
    onMoved: () => diagrams.invalidate(),
    shortcuts: [
      {
        description: 'keys.diagramTable',
        keys: { L: () => (diagrams.isTable = !diagrams.isTable) },
        when: () => diagrams.hasDiagram,
      },
    ],
  };
};
