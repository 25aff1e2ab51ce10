import type { Message } from '#core/base/message.ts';

/** One entry of an auxiliary file. Integers outside the safe range are strings. */
export type AuxiliaryEntry = { readonly [field: string]: number | string };

/** Yields a file's entries, then returns a description of its corruption, or null if it is valid. */
export type AuxiliaryEntries = Generator<AuxiliaryEntry, Message | null>;

/** Converts an int64 to a number, or to a string if a number would lose precision. */
export function toLosslessValue(value: bigint): number | string {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : String(value);
}
