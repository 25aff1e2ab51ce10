import { SerialQueue } from './serial-queue.ts';

/** Starts the work that other threads do, such as compression, so that a simulation can stop its clock for it. */
class ThreadPool {
  readonly #queue = new SerialQueue();
  #simulationCount = 0;
  #pendingCount = 0;

  run<T>(work: () => Promise<T>): Promise<T> {
    if (this.#simulationCount === 0) return work();
    this.#pendingCount++;
    return this.#queue.enqueue(work).finally(() => this.#pendingCount--);
  }

  /** The end of the work that was started during a simulation, or undefined if there is none. */
  get pending(): Promise<unknown> | undefined {
    return this.#pendingCount > 0 ? this.#queue.whenSettled() : undefined;
  }

  /** Runs a simulation. Meanwhile the work runs one piece at a time, so that it always ends in the same order. */
  async simulate<T>(simulation: () => Promise<T>): Promise<T> {
    this.#simulationCount++;
    try {
      return await simulation();
    } finally {
      this.#simulationCount--;
    }
  }
}

/** The threads belong to the process, so there is one. */
export const threadPool = new ThreadPool();
