import type { Lab } from '../lab.ts';
import { readScene } from '../views/story/read-scene.ts';
import { createSourceReader, type NamespaceHandlers } from './handler-support.ts';

/** Returns the handlers that narrate a source's history. */
export function createStoryCalls(lab: Lab): NamespaceHandlers<'story'> {
  const read = createSourceReader(lab);
  return {
    'story.read': ({ subject, ...ref }, control) =>
      read(ref, (_, task, source) => source.readStory(subject, task), control),
    'story.scene': ({ figure, ...ref }) =>
      read(ref, () => readScene((at = ref.at) => lab.getSource({ ...ref, at }), figure)),
  };
}
