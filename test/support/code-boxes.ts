/** Copies and pastes the course's code boxes as a learner does. */
import { readFileSync } from 'node:fs';
import { join } from 'pathe';
import { type ExampleSources, extractLines, formatLines } from '#core/course/excerpts.ts';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { BROKEN_EXAMPLE } from '#core/lab-api/course-outline.ts';
import type { Excerpt, PastedCode } from '#core/lab-api/views/lesson-views.ts';
import { listRecursively } from './system/files.ts';

/** The folder of the example projects. */
export const EXAMPLES = 'docs/examples';

/** The boxes of each lesson, and of the course's last page. */
export const CODE_BOXES: readonly { readonly id: string; readonly boxes: readonly Excerpt[] }[] = [
  ...LESSONS.map(({ id, code, stepCode = {} }) => ({ id, boxes: [...code, ...Object.values(stepCode)] })),
  { id: 'last-page', boxes: [BROKEN_EXAMPLE.excerpt] },
];

const SOURCES: ExampleSources = Object.fromEntries(
  listRecursively(EXAMPLES)
    .filter((name) => name.endsWith('.java'))
    .map((name) => join(EXAMPLES, name))
    .map((path) => [
      path,
      readFileSync(path, 'utf8')
        .trimEnd()
        .split('\n')
        .map((text) => [{ text, colour: '' }]),
    ]),
);

/** Returns the text that Copy gives. */
export function copyBox(box: Excerpt, language: 'en' | 'ko'): string {
  return formatLines(extractLines(SOURCES, box, language));
}

/**
 * Returns a program's source with a box below the comment that marks its place.
 * @throws {Error} Unless exactly one comment does.
 */
export function pasteBox(source: string, box: PastedCode, language: 'en' | 'ko'): string {
  const place = new RegExp(`// \\[${box.place}\\].*\n`, 'g');
  if (source.match(place)?.length !== 1)
    throw new Error(`The ${box.program} needs one place [${box.place}].`);
  return source.replace(place, (comment) => `${comment}${copyBox(box, language)}\n`);
}
