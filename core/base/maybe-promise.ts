/**
 * A result that is returned synchronously if it is available, which saves a promise and a microtask per
 * request.
 */
export type MaybePromise<T> = T | Promise<T>;

/** Applies `next` to a value: immediately, or when it resolves if it is a promise. */
export function andThen<T, U>(value: MaybePromise<T>, next: (value: T) => MaybePromise<U>): MaybePromise<U> {
  return value instanceof Promise ? value.then(next) : next(value);
}

/** Like `Promise.all`, but returns synchronously if no value is a promise. */
export function awaitAll<T>(values: MaybePromise<T>[]): MaybePromise<T[]> {
  return values.some((value) => value instanceof Promise) ? Promise.all(values) : (values as T[]);
}
