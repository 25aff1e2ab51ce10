/** The fields with which events describe compaction and retention. */
import type { InferOutput } from 'valibot';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { SEGMENTS } from './cluster-fields.ts';
import { decimal, flag, integer, list, nullable, oneOf, optional, struct } from './event-fields.ts';

/** The effect of one cleaning round. It describes the log as the round left it, which a later round overwrites. */
export type CleaningEffect = InferOutput<typeof CLEANING_EFFECT>;
export const CLEANING_EFFECT = struct({
  /** The numbers of removed records. `superseded` ones had a later record with the same key, and `tombstones` had expired. */
  removed: struct({
    superseded: integer,
    aborted: integer,
    keyless: integer,
    tombstones: integer,
    markers: integer,
  }),
  retainedTombstones: integer,
  /** The retained tombstone that expires first. `delete.retention.ms` can put its horizon beyond any date. */
  nextTombstone: optional(struct({ offset: integer, deleteHorizonMs: decimal })),
  /** The segments that the round wrote. */
  segments: SEGMENTS,
  /** The offset from which `batches` is complete. */
  fromOffset: integer,
  /** The last batches in `segments`. `offsets` are those of a batch's first records. */
  batches: list(
    struct({
      baseOffset: integer,
      lastOffset: integer,
      position: integer,
      size: integer,
      recordCount: integer,
      offsets: list(integer),
    }),
  ),
});

/** The limit that made retention delete segments. */
export const DELETION_CAUSE = oneOf('time', 'size', 'logStartOffset');

/** The records below `endOffset` that DeleteRecords removed from a partition, and the position of the latest such request. */
export type RecordDeletion = TopicPartition & { readonly endOffset: number; readonly seq: number };

/** A change of a leader's segments. `offset` is the end of the segments concerned, and `count` the number of removed items. */
export type LogChange = { readonly offset: number } & (
  | { readonly name: 'rolled' }
  | ({
      readonly name: 'compacted';
      readonly count: number;
    } & CleaningEffect['removed'])
  | {
      readonly name: 'segmentsDeleted';
      readonly count: number;
      readonly cause: InferOutput<typeof DELETION_CAUSE>;
    }
);

/** The result of applying a topic's `cleanup.policy` to one log on request. A part is null if the policy omits it. */
export type LogCleanup = InferOutput<typeof LOG_CLEANUP>;
export const LOG_CLEANUP = struct({
  compaction: nullable(
    struct({
      /** True if a cleaning round was completed, which `log.cleaned` describes. */
      hasRun: flag,
      /**
       * The rule that ended the cleanable range or prevented the round. `logEnd`: no records follow the range.
       * `suspended`: the log is being exported or truncated. `failed`: an error occurred, now or in an earlier round.
       */
      limit: oneOf(
        'logEnd',
        'activeSegment',
        'openTransaction',
        'highWatermark',
        'minCompactionLag',
        'dirtyRatio',
        'suspended',
        'failed',
      ),
      /** The end of the cleanable range, exclusive. */
      firstUncleanableOffset: integer,
      /** The ratio that was compared with `min.cleanable.dirty.ratio`. */
      dirtyRatio: decimal,
    }),
  ),
  retention: nullable(
    struct({
      deletedSegments: integer,
      /** The rule that keeps the oldest remaining segment. `logEnd`: the log is empty. */
      limit: oneOf('logEnd', 'withinRetention', 'highWatermark', 'suspended'),
    }),
  ),
});
