/** Produces the text of the course's code boxes, for the window and for the checks that compile and run it. */

import { STARTER_FILES, STARTER_PROJECT } from '#core/lab-api/course-outline.ts';
import type { ExampleFile, Excerpt } from '#core/lab-api/views/lesson-views.ts';
import { translateComments } from './example-comments.ts';

/** A run of text and its CSS colour, from build/lib/highlight-code.mjs. */
interface Token {
  readonly text: string;
  readonly colour: string;
}

/** A line of an excerpt. */
export interface CodeLine {
  /** The number of spaces before the first token. */
  readonly indent: number;
  readonly tokens: readonly Token[];
  readonly isMarked: boolean;
}

/** The tokens of each line of the files in `docs/examples`, by a path with forward slashes. */
export type ExampleSources = { readonly [path: string]: readonly (readonly Token[])[] };

const BLANK_LINE: CodeLine = { indent: 0, tokens: [], isMarked: false };
const PLACE_COMMENT = /^ *\/\/ \[\w+\]/;

/**
 * Returns the lines of an excerpt, with their comments in a language.
 * @throws If its file, a method or its block does not exist, or a text of `marked` is in none of its lines.
 */
export function extractLines(
  sources: ExampleSources,
  excerpt: Excerpt,
  language: 'en' | 'ko',
): readonly CodeLine[] {
  const { marked = [] } = excerpt;
  const lines = selectLines(sources, excerpt);
  for (const text of marked) findLine(lines, text);
  const margin = Math.min(...lines.filter(({ tokens }) => tokens.length > 0).map(({ indent }) => indent));
  return lines.map((line) => ({
    indent: Math.max(0, line.indent - margin),
    tokens: line.tokens.map(({ text, colour }) => ({ text: translateComments(text, language), colour })),
    isMarked: marked.some((text) => formatLine(line).includes(text)),
  }));
}

/** Returns the text that Copy gives for these lines. */
export function formatLines(lines: readonly CodeLine[]): string {
  return lines.map(formatLine).join('\n');
}

/** Returns the file that an excerpt is taken from or pasted into. */
export function locateExcerpt(excerpt: Excerpt): ExampleFile {
  return 'paste' in excerpt
    ? { project: STARTER_PROJECT, file: STARTER_FILES[excerpt.program] }
    : { project: excerpt.project, file: excerpt.file };
}

function selectLines(sources: ExampleSources, excerpt: Excerpt): readonly CodeLine[] {
  if ('paste' in excerpt) return findSource(sources, 'lesson-code', `${excerpt.paste}.java`);
  const source = findSource(sources, excerpt.project, excerpt.file);
  const lines =
    excerpt.methods?.flatMap((name) => [BLANK_LINE, ...omitPlaces(findMethod(source, name))]).slice(1) ??
    source;
  return excerpt.block === undefined ? lines : findBlock(lines, excerpt.block);
}

/** Omits each comment that marks a place for pasting, and the blank line below it. */
function omitPlaces(lines: readonly CodeLine[]): readonly CodeLine[] {
  const isPlace = (line = BLANK_LINE) => PLACE_COMMENT.test(formatLine(line));
  return lines.filter((line, index) => !isPlace(line) && !isPlace(lines[index - 1]));
}

function findBlock(lines: readonly CodeLine[], opening: string): readonly CodeLine[] {
  const rest = lines.slice(findLine(lines, opening));
  const last = rest.findIndex(
    ({ indent, tokens }) => indent === rest[0]?.indent && joinTokens(tokens) === '}',
  );
  if (last < 0) throw new Error(`"${opening}" does not open a block.`);
  return rest.slice(0, last + 1);
}

function findSource(sources: ExampleSources, folder: string, file: string): readonly CodeLine[] {
  const found = Object.entries(sources).find(
    ([path]) => path.includes(`/${folder}/`) && path.endsWith(`/${file}`),
  );
  if (found === undefined) throw new Error(`The example ${folder} has no file ${file}.`);
  return found[1].map(parseLine);
}

/** Returns the lines of a method with its comment and annotations. Members are indented by two spaces. */
function findMethod(lines: readonly CodeLine[], name: string): readonly CodeLine[] {
  const source = formatLines(lines);
  const method = new RegExp(`(?:^  [/@].*\\n)*^  \\w.* ${name}\\([^]*?^  }$`, 'm').exec(source);
  if (method === null) throw new Error(`The example has no method ${name}.`);
  const first = source.slice(0, method.index).split('\n').length - 1;
  return lines.slice(first, first + method[0].split('\n').length);
}

function findLine(lines: readonly CodeLine[], text: string): number {
  const index = lines.findIndex((line) => formatLine(line).includes(text));
  if (index < 0) throw new Error(`No line of the excerpt contains "${text}".`);
  return index;
}

function parseLine(tokens: readonly Token[]): CodeLine {
  const start = tokens.findIndex(({ text }) => text.trim() !== '');
  const first = tokens[start];
  if (first === undefined) return BLANK_LINE;
  return {
    indent: joinTokens(tokens).search(/\S/),
    tokens: [{ ...first, text: first.text.trimStart() }, ...tokens.slice(start + 1)],
    isMarked: false,
  };
}

function formatLine({ indent, tokens }: CodeLine): string {
  return ' '.repeat(indent) + joinTokens(tokens);
}

function joinTokens(tokens: readonly Token[]): string {
  return tokens.map(({ text }) => text).join('');
}
