import type { InputOf } from '#core/lab-api/contract.ts';
import type { RequestListView } from '#core/lab-api/views/request-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { SourceView } from '../../app/connection/live-view.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';

type Filter = InputOf<'requests.list'>;

const REFRESH_MS = 300;
const DEFAULT_FILTER: Filter = {
  clientIds: [],
  apis: [],
  topics: [],
  text: '',
  onlyErrors: false,
  includeIdle: false,
  untilFrame: null,
};

/** Holds the filter and the requests that match it. The list follows new requests unless it is paused. */
export class RequestsStore {
  filter = $state.raw(DEFAULT_FILTER);
  readonly list: SourceView<RequestListView>;

  constructor(session: LabSession, source: SourceStore) {
    const empty = {
      requests: [],
      matchCount: 0,
      lastFrame: 0,
      gaps: [],
      choices: { clientIds: [], apis: [], topics: [] },
    };
    this.list = new SourceView<RequestListView>(
      source,
      empty,
      (ref) => session.call('requests.list', { ...ref, ...this.filter }),
      REFRESH_MS,
    );
  }

  get isPaused(): boolean {
    return this.filter.untilFrame !== null;
  }

  /** Whether new events can change the list. A paused list changes only while one of its requests is pending. */
  get isChanging(): boolean {
    return !this.isPaused || this.list.value.requests.some(({ outcome }) => outcome === 'pending');
  }

  setFilter(changes: Partial<Filter>): void {
    this.filter = { ...this.filter, ...changes };
    this.list.invalidate();
  }

  clearFilter(): void {
    this.setFilter(DEFAULT_FILTER);
  }

  pause(): void {
    if (!this.isPaused) this.setFilter({ untilFrame: this.list.value.lastFrame });
  }

  follow(): void {
    if (!this.isPaused) return;
    this.filter = { ...this.filter, untilFrame: null };
    this.list.clear();
  }

  /** Shows the matches that precede the listed ones. */
  showOlder(): void {
    const oldest = this.list.value.requests.at(-1);
    if (oldest !== undefined) this.setFilter({ untilFrame: oldest.frame - 1 });
  }
}
