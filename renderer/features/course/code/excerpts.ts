/// <reference types="vite/client" />
/** Takes the code that lessons show from the programs in `docs/examples`, which the build highlights and embeds. */

import { type CodeLine, type ExampleSources, extractLines } from '#core/course/excerpts.ts';
import type { Excerpt } from '#core/lab-api/views/lesson-views.ts';

const SOURCES = import.meta.glob<ExampleSources[string]>(
  ['../../../../docs/examples/lesson-code/*', '../../../../docs/examples/*/src/**/*'],
  { query: '?highlight', import: 'default', eager: true },
);

/** Returns the highlighted lines of an excerpt. @throws Like `extractLines`. */
export function readLines(excerpt: Excerpt, language: 'en' | 'ko'): readonly CodeLine[] {
  return extractLines(SOURCES, excerpt, language);
}
