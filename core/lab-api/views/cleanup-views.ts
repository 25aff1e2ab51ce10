/** The settings of rolling, retention and compaction in the sandbox. */

/** The numeric topic configs that the sandbox edits, by the `cleanup.policy` that uses them. For each, a lower value removes records sooner. */
export const LOG_LIMITS = {
  any: ['segment.bytes', 'segment.ms'],
  delete: ['retention.bytes', 'retention.ms'],
  compact: ['min.cleanable.dirty.ratio', 'min.compaction.lag.ms', 'delete.retention.ms'],
} as const;

/** All topic configs that the sandbox edits. */
export const LOG_CONFIGS = ['cleanup.policy', ...Object.values(LOG_LIMITS).flat()] as const;

/** Values of `LOG_CONFIGS`, as text. */
export type LogConfigs = { readonly [name: string]: string };

/** The reason to confirm a deletion: records that the lab's clients did not write, or whose writer was not recorded. */
export type ForeignRecords = 'external' | 'unknown';

/**
 * The kinds of data that starting afresh deletes only after a confirmation.
 * - `external`: a topic that an external program created, wrote to or committed offsets for.
 * - `transactionalId`: an ID that an external program initialized last.
 * - `topic`: a topic with records or committed offsets that the saved run lacks.
 * - `run`, `demo`: the sandbox's or the demo's run, if it was not saved. Its name is empty.
 * - `temporaryRun`: the run on a remote cluster or a copy, which is never saved. Its name is the cluster's address.
 * - `savedRun`: the file of an earlier run that the new one displaces.
 */
export const RESET_LOSS_KINDS = [
  ...['external', 'transactionalId', 'topic'],
  ...['run', 'demo', 'temporaryRun', 'savedRun'],
] as const;

/** One item to confirm. */
export type ResetLoss = { readonly kind: (typeof RESET_LOSS_KINDS)[number]; readonly name: string };
