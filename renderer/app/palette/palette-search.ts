import type { Icon } from '../../ui/icon.ts';

/** One result in the command palette. Its title, hint and keywords are searched. */
export interface PaletteEntry {
  /** Unique within the group. Defaults to the title. */
  readonly id?: string;
  readonly title: string;
  /** The title without a label before it, such as “Challenge:”. */
  readonly name?: string;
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

function hasName({ title, name }: PaletteEntry, query: string): boolean {
  return [title, name].some((each) => each?.toLowerCase() === query.toLowerCase());
}

function rank(entry: PaletteEntry, query: string): number {
  const title = entry.title.toLowerCase();
  const hint = entry.hint?.toLowerCase();
  if (hasName(entry, query) || hint === query) return 3;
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

/** Returns the best results of each group that has any for the user's input. A group whose best has the exact title comes first. */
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
  const searchGroups = (wanted: string | undefined) => {
    const query = trimmed.slice(wanted?.length).trim();
    return groups
      .filter((group) => group.prefix === wanted)
      .map(({ title, search, isFallback }) => {
        const all = search(query);
        const entries = all.slice(0, ENTRIES_MAX);
        const order = isFallback ? 2 : all[0] && hasName(all[0], query) ? 0 : 1;
        return { title, entries, omittedCount: all.length - entries.length, order };
      })
      .filter(({ entries }) => entries.length > 0)
      .sort((a, b) => a.order - b.order);
  };
  const found = searchGroups(prefix);
  // The prefix can be part of a name, as in `@Transactional`.
  return found.length === 0 && prefix !== undefined ? searchGroups(undefined) : found;
}
