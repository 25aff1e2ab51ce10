import type { LogSourceView } from '#core/lab-api/views/log-source-views.ts';
import type { SnapshotArchiveView } from '#core/lab-api/views/snapshot-views.ts';

/** The open snapshot archives and log sources. */
export interface OpenedSources {
  readonly archives: readonly Pick<SnapshotArchiveView, 'archiveId' | 'name' | 'directory'>[];
  readonly groups: readonly { readonly view: Pick<LogSourceView, 'id' | 'path' | 'name'> }[];
}

interface OpenedNames {
  /** Names by archive ID. Duplicates are numbered: `name (2)`. */
  readonly archives: ReadonlyMap<string, string>;
  /** Names by source ID: the archive's name for an archive's logs, otherwise the shortest distinct path suffix. */
  readonly groups: ReadonlyMap<string, string>;
}

/** Returns the snapshot archive that a log source was extracted from, if any. */
export function findArchive<P extends OpenedSources['archives'][number]>(
  archives: readonly P[],
  { path }: Pick<LogSourceView, 'path'>,
): P | undefined {
  return archives.find(({ directory }) => directory === path);
}

/** Assigns distinct display names to the open snapshot archives and log sources. */
export function assignDisplayNames({ archives, groups }: OpenedSources): OpenedNames {
  const names = new Map<string, string>();
  archives.forEach(({ archiveId, name }, i) => {
    const before = archives.slice(0, i).filter((other) => other.name === name).length;
    names.set(archiveId, before === 0 ? name : `${name} (${before + 1})`);
  });
  const paths = getDistinctNames(
    groups.flatMap(({ view }) => (findArchive(archives, view) === undefined ? [view.path] : [])),
  );
  return {
    archives: names,
    groups: new Map(
      groups.map(({ view }) => {
        const archive = findArchive(archives, view);
        const name = archive === undefined ? paths.get(view.path) : names.get(archive.archiveId);
        return [view.id, name ?? view.name];
      }),
    ),
  };
}

/** Maps each slash-separated path to the shortest suffix of path components that distinguishes it from the others. */
export function getDistinctNames(paths: readonly string[]): ReadonlyMap<string, string> {
  const uniquePaths = [...new Set(paths)];
  return new Map(uniquePaths.map((path) => [path, findDistinctSuffix(path, uniquePaths)]));
}

function findDistinctSuffix(path: string, all: readonly string[]): string {
  const parts = path.split('/');
  for (let count = 1; count < parts.length; count++) {
    const name = parts.slice(-count).join('/');
    if (name !== '' && !all.some((other) => other !== path && `/${other}`.endsWith(`/${name}`))) return name;
  }
  return path;
}
