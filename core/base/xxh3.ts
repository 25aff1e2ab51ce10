import { createXXHash3 } from 'hash-wasm';

/** A 64-bit XXH3 function with seed 0. The result is signed, like the `long` that Kafka gets from hash4j. */
export type Xxh3 = (bytes: Buffer) => bigint;

/** Instantiates the WebAssembly module and returns a synchronous hash function. */
export async function createXxh3(): Promise<Xxh3> {
  const hasher = await createXXHash3();
  return (bytes) => Buffer.from(hasher.init().update(bytes).digest('binary')).readBigInt64BE();
}
