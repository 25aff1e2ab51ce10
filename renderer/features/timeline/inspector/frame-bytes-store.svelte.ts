/** Loads the bytes of a request or its response. */
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { LabSession } from '../../../app/connection/lab-session.svelte.ts';

export class FrameBytesStore {
  side: 'request' | 'response' = $state('request');
  view: ByteView | null = $state.raw(null);
  readonly #session: LabSession;
  #latestKey = '';

  constructor(session: LabSession) {
    this.#session = session;
  }

  /** Loads one side of an exchange. The result is ignored if a newer read has started. */
  async read(frame: number, side: 'request' | 'response'): Promise<void> {
    const key = `${frame} ${side}`;
    this.#latestKey = key;
    // If the call fails, the previous request's bytes must not remain under this request's title.
    this.view = null;
    const view = await this.#session.call('requests.frameBytes', { frame, side });
    if (this.#latestKey === key) this.view = view;
  }
}
