import type { Icon } from '../../ui/icon.ts';

/** One result in the command palette. Its title, hint and keywords are searched. */
export interface PaletteEntry {
  /** Unique within the group. Defaults to the title. */
  readonly id?: string;
  readonly title: string;
  readonly hint?: string;
  /** Other words for it, in both languages and in lower case. They are not displayed. */
  readonly keywords?: string;
  /** Text below the title. */
  readonly description?: string;
  readonly icon: Icon;
  readonly run: () => unknown;
}

/** A titled source of palette results. */
export interface PaletteGroup {
  readonly title: string;
  /** If set, queries that start with this prefix search only this group if it has results, and other queries skip it. */
  readonly prefix?: string;
  /** Lists the group last, because it has a result for any query. */
  readonly isFallback?: boolean;
  /** Returns the results, best first, for the query as typed, without its prefix. */
  readonly search: (query: string) => readonly PaletteEntry[];
}

const ENTRIES_MAX = 8;

function rank(entry: PaletteEntry, query: string): number {
  const title = entry.title.toLowerCase();
  const hint = entry.hint?.toLowerCase();
  if (title === query || hint === query) return 3;
  if (title.startsWith(query)) return 2;
  return title.includes(query) || hint?.includes(query) || ` ${entry.keywords ?? ''}`.includes(` ${query}`)
    ? 1
    : 0;
}

/** Returns the entries that match a query, ignoring case: exact matches first, then prefixes, then substrings. */
export function findMatches(query: string, entries: readonly PaletteEntry[]): readonly PaletteEntry[] {
  const term = query.toLowerCase();
  return entries.filter((entry) => rank(entry, term) > 0).sort((a, b) => rank(b, term) - rank(a, term));
}

/** Returns the best results of each group that has any for the user's input. */
export function searchPalette(
  groups: readonly PaletteGroup[],
  input: string,
): readonly {
  readonly title: string;
  readonly entries: readonly PaletteEntry[];
  readonly omittedCount: number;
}[] {
  const trimmed = input.trim();
  const prefix = groups.find((group) => group.prefix && trimmed.startsWith(group.prefix))?.prefix;
  const searchGroups = (wanted: string | undefined) =>
    groups
      .filter((group) => group.prefix === wanted)
      .sort((a, b) => Number(a.isFallback ?? false) - Number(b.isFallback ?? false))
      .map(({ title, search }) => {
        const all = search(trimmed.slice(wanted?.length).trim());
        const entries = all.slice(0, ENTRIES_MAX);
        return { title, entries, omittedCount: all.length - entries.length };
      })
      .filter(({ entries }) => entries.length > 0);
  const found = searchGroups(prefix);
  // The prefix can be part of a name, as in `@Transactional`.
  return found.length === 0 && prefix !== undefined ? searchGroups(undefined) : found;
}
