/** A source of randomness, injected so that a run can be reproduced from a seed. */
export interface Random {
  /** Returns an integer in [0, `bound`). `bound` must be between 1 and 2^31. */
  nextInt(bound: number): number;
  /** Returns a number in [0, 1). */
  nextFloat(): number;
  nextBytes(size: number): Buffer;
}
