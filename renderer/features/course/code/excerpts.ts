/// <reference types="vite/client" />
/** Takes the code that lessons show from the programs in `docs/examples`, which the build embeds. */

import type { Excerpt } from '#core/lab-api/views/lesson-views.ts';
import type { Bilingual } from '#core/lab-api/views/story-views.ts';
import { COMMENTS_KO } from './comments-ko.ts';

const SOURCES = import.meta.glob<string>(
  ['../../../../docs/examples/Snippets.java', '../../../../docs/examples/*/src/**/*'],
  { query: '?raw', import: 'default', eager: true },
);

/** The text of a line comment in Java or in a properties file. */
export const COMMENT = /(?<=(?:^| )(?:\/\/|#) ).+$/gm;

/** Returns the code of an excerpt, with its comments in both languages. @throws If its file or a method does not exist. */
export function readExcerpt(excerpt: Excerpt): Bilingual<string> {
  const en = selectCode(excerpt);
  return { en, ko: en.replaceAll(COMMENT, (comment) => COMMENTS_KO[comment] ?? comment) };
}

function selectCode(excerpt: Excerpt): string {
  if ('snippet' in excerpt) {
    const lines = findMethod(findSource('examples', 'Snippets.java'), excerpt.snippet);
    return outdent(lines.slice(lines.findIndex((line) => line.endsWith('{')) + 1, -1));
  }
  const source = findSource(excerpt.project, excerpt.file);
  return excerpt.methods?.map((name) => outdent(findMethod(source, name))).join('\n\n') ?? source.trimEnd();
}

function findSource(folder: string, file: string): string {
  const found = Object.entries(SOURCES).find(
    ([path]) => path.includes(`/${folder}/`) && path.endsWith(`/${file}`),
  );
  if (found === undefined) throw new Error(`The example ${folder} has no file ${file}.`);
  return found[1];
}

/** Returns the lines of a method with its comment and annotations. Members are indented by two spaces. */
function findMethod(source: string, name: string): readonly string[] {
  const method = new RegExp(`(?:^  [/@].*\\n)*^  \\w.* ${name}\\([^]*?^  }$`, 'm').exec(source);
  if (method === null) throw new Error(`The example has no method ${name}.`);
  return method[0].split('\n');
}

function outdent(lines: readonly string[]): string {
  const indent = lines[0]?.search(/\S/);
  return lines.map((line) => line.slice(indent)).join('\n');
}
