import type { AnyEvent } from '#core/events/event-bus.ts';
import type { Journal } from '#core/events/journal.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { TopicNameResolver } from '#core/protocol/request-resources.ts';
import type { FrameStore } from './frames/frame-store.ts';

/** The maximum number of excerpts in a recording. */
export const EXCERPTS_MAX = 100;

/** A period before a recording's horizon whose events were kept. Its history begins with the state at its start. */
export interface Excerpt {
  readonly history: History;
  readonly events: readonly AnyEvent[];
}

/** What the running lab recorded, or a log snapshot contains, besides logs. */
export interface Recording {
  /** The model of the events, which views project. */
  readonly history: History;
  /** Oldest first. */
  readonly excerpts: readonly Excerpt[];
  /** The events of `history`, for export. */
  readonly journal: Pick<Journal, 'since' | 'hasAllSince' | 'lastEvictedSeq'>;
  /** The bytes of requests and responses. */
  readonly frames: FrameStore;
  /** The time (epoch ms) at which the recording began. */
  readonly startedAtMs: number;
  /** Resolves the topic IDs in `frames`. */
  readonly topicResolver: TopicNameResolver;
  findProcessId(clientId: string | null): string | null;
}

/** Returns the history of each excerpt and then the recording's own. */
export function listHistories({ excerpts, history }: Recording): readonly History[] {
  return [...excerpts.map((excerpt) => excerpt.history), history];
}

/**
 * Returns a recording whose `history` is the one that covers a position. Between two histories, that is the earlier one.
 * @throws {LabError} EVICTED if the position precedes all of them.
 */
export function seekRecording(recording: Recording, at: Seq | undefined): Recording {
  if (at === undefined) return recording;
  const histories = listHistories(recording).filter(({ first }) => first <= at);
  const history = histories.find(({ last }) => at <= last) ?? histories.at(-1);
  if (history === undefined) throw labError('EVICTED', labMessage('lab.positionEvicted'), 'hint.showPresent');
  const { journal, frames, startedAtMs, topicResolver } = recording;
  const findProcessId = (clientId: string | null) => recording.findProcessId(clientId);
  return { history, excerpts: [], journal, frames, startedAtMs, topicResolver, findProcessId };
}
