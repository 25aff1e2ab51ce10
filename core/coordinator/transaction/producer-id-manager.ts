import { assert } from '#core/base/assert.ts';

/** Number of producer IDs reserved at a time. The rest of a block is discarded when the broker stops. */
export const PRODUCER_ID_BLOCK_SIZE = 1000;

/** The source of producer ID blocks, implemented by the controller. Kafka's brokers send it AllocateProducerIds. */
export interface ProducerIdAllocator {
  /**
   * Reserves `size` producer IDs. The reservation must be durable on return, because the IDs are issued immediately.
   * @returns The first ID, or undefined if the reservation could not be persisted and nothing was reserved.
   */
  allocateBlock(size: number): number | undefined;
}

/**
 * Issues unique producer IDs. Each block is reserved before use, so a crash can skip IDs but never repeats one.
 * @see Kafka's `RPCProducerIdManager`
 */
export class ProducerIdManager {
  readonly #allocator: ProducerIdAllocator;
  #next = 0;
  #end = 0;

  constructor(allocator: ProducerIdAllocator) {
    this.#allocator = allocator;
  }

  /**
   * Returns a new producer ID, or undefined if no block is available. Clients then receive
   * COORDINATOR_LOAD_IN_PROGRESS.
   */
  next(): number | undefined {
    if (this.#next === this.#end) {
      const first = this.#allocator.allocateBlock(PRODUCER_ID_BLOCK_SIZE);
      if (first === undefined) return undefined;
      assert(first >= this.#end, `block from ${first} comes after ${this.#end}`);
      this.#next = first;
      this.#end = first + PRODUCER_ID_BLOCK_SIZE;
    }
    return this.#next++;
  }
}
