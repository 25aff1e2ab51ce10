import type { Journal } from '#core/events/journal.ts';
import type { History } from '#core/history/history.ts';
import type { TopicNameResolver } from '#core/protocol/request-resources.ts';
import type { FrameStore } from './frames/frame-store.ts';

/** What the running lab recorded, or a log snapshot contains, besides logs. */
export interface Recording {
  /** The model of the events, which views project. */
  readonly history: History;
  /** The events themselves, for export. */
  readonly journal: Pick<Journal, 'since' | 'hasAllSince' | 'lastEvictedSeq'>;
  /** The bytes of requests and responses. */
  readonly frames: FrameStore;
  /** The time (epoch ms) at which the recording began. */
  readonly startedAtMs: number;
  /** Resolves the topic IDs in `frames`. */
  readonly topicResolver: TopicNameResolver;
  findProcessId(clientId: string | null): string | null;
}
