import { createContext } from 'svelte';
import type { KeyInput, KeyPartitionsView } from '#core/lab-api/views/config-views.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { type LabSession, toLabFailure } from '../../app/connection/lab-session.svelte.ts';

const DEBOUNCE_MS = 150;

/** Computes the partition that each client assigns to each key, before and after partitions are added. */
export class KeyTesterStore {
  /** One key per line. A line that starts with `0x` is parsed as hex. */
  text = $state('user-42\norder-1001\nfoobar\n21\n0x00ff');
  partitions = $state('3');
  partitionsAfter = $state('5');
  assignments: KeyPartitionsView | null = $state.raw(null);
  failure: LabFailure | null = $state.raw(null);
  readonly #session: LabSession;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #latestRequestId = 0;

  constructor(session: LabSession) {
    this.#session = session;
  }

  /** Schedules a debounced update after an input changes. */
  scheduleUpdate(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.update(), DEBOUNCE_MS);
  }

  async update(): Promise<void> {
    const requestId = ++this.#latestRequestId;
    const after = this.partitionsAfter.trim();
    try {
      const assignments = await this.#session.call('keys.partition', {
        keys: this.text
          .split('\n')
          .filter((line) => line !== '')
          .map(parseKey),
        partitions: Number(this.partitions),
        partitionsAfter: after === '' ? null : Number(after),
      });
      if (requestId !== this.#latestRequestId) return;
      this.assignments = assignments;
      this.failure = null;
    } catch (error) {
      if (requestId === this.#latestRequestId) this.failure = toLabFailure(error);
    }
  }
}

function parseKey(line: string): KeyInput {
  return line.startsWith('0x') ? { kind: 'hex', value: line.slice(2) } : { kind: 'text', value: line };
}

/** Gets and sets the `KeyTesterStore` in the Svelte context. */
export const [useKeyTester, setKeyTester] = createContext<KeyTesterStore>();
