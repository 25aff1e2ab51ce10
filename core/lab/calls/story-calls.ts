import { readScene } from '../views/story/read-scene.ts';
import type { SourceQueries } from './source-queries.ts';

/** The queries that narrate a source's history. */
export const STORY_QUERIES: SourceQueries<'story'> = {
  'story.read': ({ subject }, { read }, control) =>
    read((_, task, source) => source.readStory(subject, task), control),
  'story.scene': ({ figure, ...ref }, { read, getSource }) =>
    read(() => readScene((at = ref.at) => getSource({ at }), figure)),
};
