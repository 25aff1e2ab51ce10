import type { Random } from '#core/base/random.ts';

/**
 * A non-deterministic `Random` backed by `Math.random`, which the operating system seeds. It must not be used
 * for secrets. Loading node:crypto instead would add about 10 ms to the broker's start-up.
 */
export class NodeRandom implements Random {
  nextInt(bound: number): number {
    return Math.floor(Math.random() * bound);
  }

  nextFloat(): number {
    return Math.random();
  }

  nextBytes(size: number): Buffer {
    return Buffer.from(Array.from({ length: size }, () => this.nextInt(256)));
  }
}
