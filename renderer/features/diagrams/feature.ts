import type { FeatureFactory } from '../../app/feature.ts';
import { DiagramsStore, setDiagrams } from './diagrams-store.svelte.ts';

/** Registers the producer, sequence and replica diagrams, which lessons and the sandbox embed. */
export const createDiagramsFeature: FeatureFactory = () => {
  const diagrams = setDiagrams(new DiagramsStore());
  return {
    onLoaded: () => diagrams.invalidate(),
    onEvents: () => diagrams.invalidate(),
    shortcuts: [
      {
        description: 'keys.diagramTable',
        keys: { L: () => (diagrams.isTable = !diagrams.isTable) },
        when: () => diagrams.hasDiagram,
      },
    ],
  };
};
