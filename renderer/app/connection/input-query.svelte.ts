import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { toLabFailure } from './lab-session.svelte.ts';

const DEBOUNCE_MS = 150;

/** A query on the user's input. Unlike with a `LiveView`, failures are expected and shown next to the input. */
export class InputQuery<T> {
  result: T | null = $state.raw(null);
  failure: LabFailure | null = $state.raw(null);
  readonly #load: () => Promise<T>;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #latestRequestId = 0;

  constructor(load: () => Promise<T>) {
    this.#load = load;
  }

  /** Runs the query once the user has stopped typing. */
  schedule(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.run(), DEBOUNCE_MS);
  }

  /** Runs the query now. Responses to superseded requests are ignored. */
  async run(): Promise<void> {
    clearTimeout(this.#timer);
    const requestId = ++this.#latestRequestId;
    try {
      const result = await this.#load();
      if (requestId !== this.#latestRequestId) return;
      this.result = result;
      this.failure = null;
    } catch (error) {
      if (requestId === this.#latestRequestId) this.failure = toLabFailure(error);
    }
  }
}
