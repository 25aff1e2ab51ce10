/**
 * Returns true for an operating system error such as ENOSPC, EIO or EACCES. Excludes Node's `ERR_*` codes, which
 * indicate bugs.
 */
export function isDiskError(error: unknown): error is Error & { readonly code: string } {
  return (
    error instanceof Error &&
    'code' in error &&
    typeof error.code === 'string' &&
    /^E[A-Z0-9]+$/.test(error.code)
  );
}
