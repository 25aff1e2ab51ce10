/** View types for varints and decoding errors in the hex view. */
import type { Message } from '#core/base/message.ts';

/**
 * The encoding of a varint: seven bits per byte, least significant group first. The top bit is the continuation flag.
 */
export type VarintBits = {
  /** The seven payload bits of each byte, in byte order. */
  readonly groups: readonly string[];
  /** The unsigned value, before zig-zag decoding. */
  readonly raw: string;
  /** Whether zig-zag decoding applies: n / 2 for even n, −(n + 1) / 2 for odd n. */
  readonly isZigZag: boolean;
};

/**
 * The position and cause of a decoding failure. `at` is the first invalid byte; `opened.findNextBatch` finds the next valid
 * batch.
 */
export type DecodeFailureView = {
  readonly at: number;
  /** The error message in English. */
  readonly reason: string;
  /** The mismatch, as translatable messages. If `expected` is null, `found` is the complete message. */
  readonly expected: Message | null;
  readonly found: Message;
};
