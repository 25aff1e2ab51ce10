/** View types for the account of a run, which the sandbox's headline, the slider and stories share. */

/** The changes that a user would recognise. Each has a headline and an explanation; `core/lab/views/moments` defines when it applies. */
export const MOMENT_NAMES = [
  ...['process', 'ready', 'autoSend', 'connection', 'rebalance', 'offsetsCommitted'],
  ...['joining', 'returned'],
  ...['readyToBegin', 'restarted', 'zombie', 'replaced', 'renewed'],
  ...['buffered', 'keyMoved'],
  ...['stored', 'storedLate', 'retried', 'duplicated', 'deduplicated', 'reprocessing', 'outputDuplicated'],
  ...['fault', 'ackLost', 'requestLost', 'recordsLost', 'lostInFailover', 'sequenceReused'],
  ...['rejected', 'fenced', 'groupFenced', 'sendFailed'],
  ...['prepared', 'decided', 'decisionLost'],
  ...['marker', 'committed', 'aborted', 'processed', 'endReported', 'endRepeated'],
  ...['stepping', 'sent', 'resent', 'delivered', 'responded'],
  ...['messageLost', 'gaveUp', 'outlived', 'overtook', 'commitSurvived'],
  ...['assigned', 'partitionAdded', 'offsetsPending', 'concurrent', 'completed'],
  ...['markersWritten', 'markerRepeated', 'markersResent', 'markersRejected'],
  ...['lateApplied', 'lateIgnored', 'lateRejected'],
  ...['broker', 'leader', 'isr', 'truncated', 'rolled', 'compacted', 'segmentsDeleted', 'nothingCleaned'],
  ...['topicDeleted', 'routine'],
] as const;
export type MomentName = (typeof MOMENT_NAMES)[number];

/** The lasting states that keep records from being written or read. */
export const CONDITION_NAMES = [
  ...['brokerDown', 'noLeader', 'underMinIsr', 'brokerPaused', 'replicationHeld', 'markerHeld'],
  ...['held', 'overtaken', 'blocked', 'brokerAbsent'],
  ...['silentMember', 'surplusMember', 'startedAtEnd', 'missingTopic'],
] as const;

/** The recorded values that fill the placeholders of a message. */
export type NarrationValues = { readonly [name: string]: string | number };

/** Returns a moment's values without the topics of its transaction or Send, unless both of those that it names are included. */
export function omitTransactionTopics(
  values: NarrationValues,
  includesTopic: (topic: string) => boolean,
): NarrationValues {
  const { firstTopic, secondTopic, topicCount, sendCount, ...others } = values;
  return [firstTopic, secondTopic].every((topic) => topic === undefined || includesTopic(String(topic)))
    ? values
    : others;
}

/** A state that lasts at a position. */
export type Condition = { readonly name: (typeof CONDITION_NAMES)[number]; readonly values: NarrationValues };

/** The text of a moment as data. */
export type MomentText = { readonly name: MomentName; readonly values: NarrationValues };

/** A moment, and the most severe condition at its position. */
export type MomentNarration = MomentText & { readonly kind: 'moment'; readonly condition: Condition | null };

/** A moment on the timeline. The latest one can still change, and keeps its `startSeq` when it does. */
export type MomentView = MomentText & {
  readonly startSeq: number;
  /** The position from which its text is true. */
  readonly changedSeq: number;
  /** The last position before anything else began. */
  readonly seq: number;
  readonly atMs: number;
  /** The process ID of the client that it is about. */
  readonly processId: string | null;
  readonly isFault: boolean;
  readonly isOfDemo: boolean;
};

/** The sandbox's headline at a position. */
export type HeadlineView = {
  /** Null if the recording has no moment yet. */
  readonly moment:
    | (MomentText & Pick<MomentView, 'startSeq' | 'processId'> & { readonly topic: string | null })
    | null;
  /** The time (epoch ms) at which a moment that is waiting takes a live headline, without any further event. */
  readonly untilMs?: number;
  /** Set if the lab started on existing topics, until the user or a client acts. `moment` is then the brokers' own work. */
  readonly isRestored?: true;
  /** `fromMs` is the time (epoch ms) from which a live view shows it, so that a program's short transactions do not flicker. */
  readonly condition: (Condition & { readonly fromMs?: number }) | null;
};

/** A running program's transaction is ordinary until it has been open this long. */
export const UNATTENDED_AGE_MIN_MS = 2_000;
