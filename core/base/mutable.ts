/** `T` with its top-level properties writable. */
export type Mutable<T> = { -readonly [K in keyof T]: T[K] };
