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
