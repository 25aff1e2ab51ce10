/** Checks that colours are defined only in tokens.css. */
import { readFileSync } from 'node:fs';
import { join } from 'pathe';
import { describe, expect, it } from 'vitest';
import { listRecursively, repositoryPath } from '../../support/system/files.ts';

const root = repositoryPath('renderer');
const NAMED =
  'white|black|red|green|blue|yellow|orange|purple|grey|gray|silver|navy|teal|maroon|olive|lime|aqua|fuchsia|pink|brown';

/** Returns the colour literals in a source file. `transparent` and `currentColor` are allowed. */
function findColourLiterals(file: string, text: string): string[] {
  const hex = '#(?:[0-9a-f]{8}|[0-9a-f]{6}|[0-9a-f]{3,4})';
  const functions = '\\b(?:rgba?|hsla?|hwb|lab|lch|oklab|oklch)\\(';
  if (file.endsWith('.ts'))
    return text.match(new RegExp(`['"\`]${hex}['"\`]|['"\`]${functions}`, 'gi')) ?? [];
  const style = file.endsWith('.css') ? text : (/<style[^>]*>([\s\S]*)<\/style>/.exec(text)?.[1] ?? '');
  const markup = file.endsWith('.css') ? '' : text.replace(style, '');
  return [
    ...(style.match(new RegExp(`${hex}\\b|${functions}|:\\s*(?:${NAMED})\\b(?=[;\\s])`, 'gi')) ?? []),
    ...(markup.match(
      new RegExp(`(?:fill|stroke|color|background)=?"(?:${hex}|${functions}|(?:${NAMED}))`, 'gi'),
    ) ?? []),
    ...(markup.match(new RegExp(`['"\`]${hex}['"\`]`, 'gi')) ?? []),
  ];
}

describe('colour literals', () => {
  it('occur only in tokens.css', () => {
    const found = listRecursively(root)
      .filter((file) => /\.(svelte|ts|css)$/.test(file) && file !== 'tokens.css')
      .flatMap((file) =>
        findColourLiterals(file, readFileSync(join(root, file), 'utf8')).map(
          (literal) => `${file}: ${literal}`,
        ),
      );
    expect(found).toEqual([]);
  });

  it.each([
    ['a.svelte', '<style>p { color: #fff; }</style>'],
    ['a.svelte', '<style>p { background: rgba(0,0,0,.5); }</style>'],
    ['a.svelte', '<style>p { color: white; }</style>'],
    ['a.svelte', '<path fill="#aabbcc" />'],
    ['a.ts', "const paint = '#aabbcc';"],
    ['a.css', 'p { border: 1px solid hsl(0 0% 0%); }'],
  ])('are detected in %s: %s', (file, text) => {
    expect(findColourLiterals(file, text)).not.toEqual([]);
  });

  it.each([
    [
      'a.svelte',
      '{#each rows as row (row)}<i style:color="var(--text-1)"></i>{/each}<style>p { color: transparent; }</style>',
    ],
    ['a.ts', "import type { A } from '#core/lab-api/views/lab-views.ts'; class B { #feed = 1; }"],
  ])('are not falsely detected in %s: %s', (file, text) => {
    expect(findColourLiterals(file, text)).toEqual([]);
  });
});
