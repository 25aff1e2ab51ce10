/** Runs a function on sessionStorage. Returns undefined if that throws, as it does if the storage is disabled or full. */
export function withSessionStorage<Result>(use: (storage: Storage) => Result): Result | undefined {
  try {
    return use(sessionStorage);
  } catch {
    return undefined;
  }
}
