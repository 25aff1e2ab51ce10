import { createXXHash3, type IHasher } from 'hash-wasm';

/** A 64-bit XXH3 function with seed 0. The result is signed, like the `long` that Kafka gets from hash4j. */
export type Xxh3 = (bytes: Buffer) => bigint;

let loading: Promise<IHasher> | undefined;

/** Instantiates the WebAssembly module once per process and returns a synchronous hash function. */
export async function loadXxh3(): Promise<Xxh3> {
  loading ??= createXXHash3();
  const hasher = await loading;
  return (bytes) => Buffer.from(hasher.init().update(bytes).digest('binary')).readBigInt64BE();
}
