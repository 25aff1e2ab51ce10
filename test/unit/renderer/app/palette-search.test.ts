import { describe, expect, it } from 'vitest';
import {
  findMatches,
  type PaletteEntry,
  type PaletteGroup,
  searchPalette,
} from '../../../../renderer/app/palette/palette-search.ts';

function createGroup(title: string, titles: readonly string[]): PaletteGroup {
  const entries = titles.map((entryTitle) => ({ title: entryTitle }) as PaletteEntry);
  return { title, search: (query) => findMatches(query, entries) };
}

const GROUPS = [
  createGroup('Areas', ['Open logs', 'Logs', 'Log', 'Doctor']),
  { ...createGroup('Commands', ['Delete log', 'Play']), prefix: '>' },
];

describe('searchPalette', () => {
  it('searches the other groups if the prefix finds nothing', () => {
    expect(searchPalette([...GROUPS, createGroup('Lessons', ['>= 2'])], '>=')).toMatchObject([
      { title: 'Lessons' },
    ]);
  });

  it('lists the group with the exact title first', () => {
    const groups = [createGroup('Lessons', ['Is a log a queue?']), ...GROUPS];
    const search = (query: string) => searchPalette(groups, query).map(({ title }) => title);
    expect([search('Log'), search('lo')]).toEqual([
      ['Areas', 'Lessons'],
      ['Lessons', 'Areas'],
    ]);
  });

  it.each([
    ['keeps the registered order for an empty query', '', [['Open logs', 'Logs', 'Log', 'Doctor']]],
    ['ranks exact matches, then prefixes, then substrings', ' LOG ', [['Log', 'Logs', 'Open logs']]],
    ['searches only the group that has the prefix', '> log', [['Delete log']]],
    ['omits groups without results', 'play', []],
  ])('%s', (_, input, expected) => {
    expect(searchPalette(GROUPS, input).map(({ entries }) => entries.map(({ title }) => title))).toEqual(
      expected,
    );
  });
});

it('finds an entry by the start of a keyword', () => {
  const entries = [{ title: 'Change the theme', keywords: 'dark mode 다크' } as PaletteEntry];
  expect(['Dark', '다크', 'ark'].map((query) => findMatches(query, entries).length)).toEqual([1, 1, 0]);
});
