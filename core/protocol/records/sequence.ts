/** Arithmetic on producer sequence numbers. @see Kafka's `DefaultRecordBatch.incrementSequence` */

export const SEQUENCE_MAX = 2147483647;

/** Increments a sequence number, wrapping from 2^31 − 1 to 0. */
export function addSequence(sequence: number, increment: number): number {
  return sequence > SEQUENCE_MAX - increment
    ? increment - (SEQUENCE_MAX - sequence) - 1
    : sequence + increment;
}

/** Decrements a sequence number, wrapping from 0 to 2^31 − 1. */
export function subtractSequence(sequence: number, decrement: number): number {
  return sequence < decrement ? SEQUENCE_MAX - (decrement - sequence) + 1 : sequence - decrement;
}
