import type { LogSourceView } from '#core/lab-api/views/log-source-views.ts';
import type { SnapshotArchiveView } from '#core/lab-api/views/snapshot-views.ts';
import { getDistinctNames } from './distinct-names.ts';

/** The open snapshot archives and log sources. */
export interface OpenedSources {
  readonly packs: readonly Pick<SnapshotArchiveView, 'pack' | 'name' | 'directory'>[];
  readonly groups: readonly { readonly view: Pick<LogSourceView, 'id' | 'path' | 'name'> }[];
}

export interface OpenedNames {
  /** Names by archive ID. Duplicates are numbered: `name (2)`. */
  readonly packs: ReadonlyMap<string, string>;
  /** Names by source ID: the archive's name for an archive's logs, otherwise the shortest distinct path suffix. */
  readonly groups: ReadonlyMap<string, string>;
}

/** Returns the snapshot archive that a log source was extracted from, if any. */
export function findArchive<P extends OpenedSources['packs'][number]>(
  packs: readonly P[],
  { path }: Pick<LogSourceView, 'path'>,
): P | undefined {
  return packs.find(({ directory }) => directory === path);
}

/** Assigns distinct display names to the open snapshot archives and log sources. */
export function assignDisplayNames({ packs, groups }: OpenedSources): OpenedNames {
  const names = new Map<string, string>();
  packs.forEach(({ pack, name }, i) => {
    const before = packs.slice(0, i).filter((other) => other.name === name).length;
    names.set(pack, before === 0 ? name : `${name} (${before + 1})`);
  });
  const paths = getDistinctNames(
    groups.flatMap(({ view }) => (findArchive(packs, view) === undefined ? [view.path] : [])),
  );
  return {
    packs: names,
    groups: new Map(
      groups.map(({ view }) => {
        const pack = findArchive(packs, view);
        const name = pack === undefined ? paths.get(view.path) : names.get(pack.pack);
        return [view.id, name ?? view.name];
      }),
    ),
  };
}
