/**
 * A violated internal invariant: a bug in Fencepost, never a user error. The lab stops and keeps its data for
 * diagnosis.
 */
export class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

/**
 * Checks an invariant. Pass one condition per call so that the message identifies it.
 * @throws {AssertionError} If `condition` is false.
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionError(message);
}

/** Marks the default branch of an exhaustive switch. Compiles only if every case is handled. */
export function unreachable(value: never): never {
  throw new AssertionError(`unreachable: ${JSON.stringify(value)}`);
}

/**
 * Returns `value`, which must not be null or undefined.
 * @throws {AssertionError} If it is. The message includes `description`.
 */
export function requireNonNull<T>(value: T | undefined | null, description: string): T {
  if (value === undefined || value === null) throw new AssertionError(`${description} is missing`);
  return value;
}
