import type { TransactionalRequest } from './transactional-request.ts';

/** A priority queue of transactional requests, FIFO within each priority. */
export class TransactionalRequestQueue {
  #requests: TransactionalRequest[] = [];

  get isEmpty(): boolean {
    return this.#requests.length === 0;
  }
  get first(): TransactionalRequest | undefined {
    return this.#requests[0];
  }

  enqueue(request: TransactionalRequest): void {
    const index = this.#requests.findIndex(({ priority }) => priority > request.priority);
    this.#requests.splice(index < 0 ? this.#requests.length : index, 0, request);
  }

  dequeue(): TransactionalRequest | undefined {
    return this.#requests.shift();
  }

  /** Removes all requests and fails them with `error`. */
  failAll(error: Error): void {
    const requests = this.#requests;
    this.#requests = [];
    for (const request of requests) request.result.fail(error);
  }
}
