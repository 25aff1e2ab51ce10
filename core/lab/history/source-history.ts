import type { Journal } from '#core/events/journal.ts';
import type { FrameStore } from '../frames/frame-store.ts';
import type { RejectedWrites } from '../logs/rejected-writes.ts';
import type { EpochHistory } from './epoch-history.ts';

/** The events and requests that the running lab recorded, or that a log snapshot contains. */
export interface SourceHistory {
  readonly journal: Pick<Journal, 'since' | 'hasAllSince'>;
  readonly frames: FrameStore;
  readonly epochHistory: EpochHistory;
  readonly rejectedWrites: RejectedWrites;
  findProcessId(clientId: string | null): string | null;
}
