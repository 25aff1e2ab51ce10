/**
 * One run of a recipe or of the demo, recorded when it starts. The live story, the export and the draft all take this value. A topic's
 * name identifies the topic only between the run's positions, because a topic can be deleted and created again.
 */
export type RecordedRun = {
  /** The recipe's ID, or `demo`. */
  readonly id: string;
  /** The topics that were created for it. A processor's input comes first. */
  readonly topics: readonly string[];
  /** The position before its first event, which also identifies it. It is 0 in files of version 0.7.0 and earlier. */
  readonly sinceSeq: number;
  /** The time of its start (epoch ms), because the records of Kafka's internal topics have timestamps instead of positions. */
  readonly startedAtMs: number;
  /** The position at which a recipe was closed or replaced, or one of its topics was deleted. */
  readonly endSeq?: number | undefined;
  /** The figure of a recipe's steps. Defaults to `system`. */
  readonly diagram?: 'system' | 'producer' | 'replicas' | undefined;
  /** The process IDs of the clients that a recipe started. Older files lack them, so every client of its topics counts. */
  readonly processIds?: readonly string[] | undefined;
  /** The user's text for a recipe. Only the saved run of a visit has it. */
  readonly title?: string | undefined;
  readonly description?: string | undefined;
};
