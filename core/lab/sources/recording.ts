import type { Journal } from '#core/events/journal.ts';
import type { History } from '#core/history/history.ts';
import type { FrameStore } from './frames/frame-store.ts';

/** What the running lab recorded, or a log snapshot contains, besides logs. */
export interface Recording {
  /** The model of the events, which views project. */
  readonly history: History;
  /** The events themselves, for export. */
  readonly journal: Pick<Journal, 'since' | 'hasAllSince' | 'lastEvictedSeq'>;
  /** The bytes of requests and responses. */
  readonly frames: FrameStore;
  findProcessId(clientId: string | null): string | null;
}
