/**
 * Converts the separators of an absolute Windows path to `/`. Other paths are unchanged, because a file name may
 * contain a backslash.
 */
export function normalizeSeparators(path: string): string {
  return /^([A-Za-z]:\\|\\\\)/.test(path) ? path.replaceAll('\\', '/') : path;
}
