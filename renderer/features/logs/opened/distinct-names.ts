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
