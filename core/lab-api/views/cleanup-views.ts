/** The settings of rolling, retention and compaction in the sandbox. */
import type { Message } from '#core/base/message.ts';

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
 * - `run`: the sandbox's run and the demo, if saving them failed. Its name is empty.
 * - `demo`: a demo that is still in progress. Its name is empty.
 * - `temporaryRun`: the run on a remote cluster or in a temporary lab, which is never saved. Its name is the cluster's address.
 */
export const RESET_LOSS_KINDS = [
  'external',
  'transactionalId',
  'topic',
  'run',
  'demo',
  'temporaryRun',
] as const;

/** One item to confirm. A `run` has the reason why it was not saved. */
export type ResetLoss = {
  readonly kind: (typeof RESET_LOSS_KINDS)[number];
  readonly name: string;
  readonly reason?: Message;
};
