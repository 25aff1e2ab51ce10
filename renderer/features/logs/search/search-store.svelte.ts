import { createContext } from 'svelte';
import type { SearchView } from '#core/inspect/views/record-views.ts';
import { BackgroundJob } from '../../../app/connection/background-job.svelte.ts';
import type { LabWindow } from '../../../app/lab-window.svelte.ts';

/** Runs a text search of the selected source and keeps its result while the user opens the matches. */
export class SearchStore {
  isOpen = $state(false);
  text = $state('');
  /** Null searches all topics except internal ones. */
  topic: string | null = $state(null);
  result: (SearchView & { readonly text: string }) | null = $state.raw(null);
  job = $state.raw(new BackgroundJob());
  readonly #labWindow: LabWindow;

  constructor(labWindow: LabWindow) {
    this.#labWindow = labWindow;
  }

  /** Shows the search dialog and starts a search, replacing any that is running. */
  async run(input: string, topic: string | null = null): Promise<void> {
    const { session, source } = this.#labWindow;
    this.#discardResult();
    // A pasted text often brings spaces along.
    const text = input.trim() || input;
    this.text = input;
    this.topic = topic;
    this.isOpen = true;
    if (text === '') return;
    const { job } = this;
    const view = await job.run((control) =>
      session.call('logs.search', { ...source.ref, text, topic }, control),
    );
    if (job === this.job) this.result = view && { ...view, text };
  }

  /** Clears the search state of the previous source. */
  clear(): void {
    this.#discardResult();
    this.topic = null;
    this.isOpen = false;
  }

  #discardResult(): void {
    this.job.cancel();
    this.job = new BackgroundJob();
    this.result = null;
  }
}

/** Gets and sets the `SearchStore` in the Svelte context. */
export const [useSearch, setSearch] = createContext<SearchStore>();
