import type { AnyEvent } from '#core/events/event-bus.ts';
import type { Journal } from '#core/events/journal.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { TopicNameResolver } from '#core/protocol/request-resources.ts';
import type { FrameStore } from './frames/frame-store.ts';

/** The maximum number of excerpts in a recording. */
export const EXCERPTS_MAX = 100;

/** A period before a recording's first position whose events were kept. Its history begins with the state at its start. */
export interface RecordingExcerpt {
  readonly history: History;
  readonly events: readonly AnyEvent[];
}

/** What the running lab recorded, or a log snapshot contains, besides logs. */
export interface Recording {
  /** The model of the events, which views project. */
  readonly history: History;
  /** Oldest first. */
  readonly excerpts: readonly RecordingExcerpt[];
  /** The events of `history`, for export. */
  readonly journal: Pick<Journal, 'since' | 'hasAllSince'>;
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

/** Returns the events of the excerpts and of the journal, oldest first. */
export function listRecordedEvents({ excerpts, journal }: Recording): readonly AnyEvent[] {
  return [...excerpts.flatMap(({ events }) => events), ...journal.since(0)];
}

/** Returns the history that covers a position. Between two histories, that is the earlier one. Undefined before all of them. */
export function findHistory(recording: Recording, at: Seq): History | undefined {
  if (at > recording.history.first) return recording.history;
  const histories = listHistories(recording).filter(({ first }) => first <= at);
  return histories.find(({ last }) => at <= last) ?? histories.at(-1);
}

/**
 * Returns a recording whose `history` is that of `findHistory`.
 * @throws {LabError} EVICTED if there is none.
 */
export function seekRecording(recording: Recording, at: Seq | undefined): Recording {
  if (at === undefined) return recording;
  const history = findHistory(recording, at);
  if (history === undefined) throw labError('EVICTED', labMessage('lab.positionEvicted'), 'hint.showPresent');
  const { journal, frames, startedAtMs, topicResolver } = recording;
  const findProcessId = (clientId: string | null) => recording.findProcessId(clientId);
  return { history, excerpts: [], journal, frames, startedAtMs, topicResolver, findProcessId };
}
