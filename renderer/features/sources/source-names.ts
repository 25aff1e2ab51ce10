import type { LogSourceView } from '#core/lab-api/views/log-source-views.ts';

type NamedSource = Pick<LogSourceView, 'id' | 'path' | 'name' | 'isExtracted'>;

/** Returns distinct names by source ID: the shortest distinct path suffix, or an extracted file's name, numbered if it repeats. */
export function assignDisplayNames(sources: readonly NamedSource[]): ReadonlyMap<string, string> {
  const paths = getDistinctNames(sources.flatMap(({ isExtracted, path }) => (isExtracted ? [] : path)));
  return new Map(
    sources.map(({ id, path, name }, i) => {
      const before = sources.slice(0, i).filter((other) => other.name === name).length;
      return [id, paths.get(path) ?? (before === 0 ? name : `${name} (${before + 1})`)];
    }),
  );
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
