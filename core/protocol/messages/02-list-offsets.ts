/**
 * ListOffsets (API key 2): looks up an offset by timestamp or by a sentinel such as earliest or latest. v2 adds the
 * isolation level, v7 the max timestamp lookup, and v8 to v11 the tiered storage lookups.
 */
import { defineApi } from '../schema/api.ts';
import { array, int8, int16, int32, int64, string, struct } from '../schema/field.ts';

/** The `timestamp` that requests the latest offset. */
export const LATEST_TIMESTAMP = -1;
/** The `timestamp` that requests the log start offset. */
export const EARLIEST_TIMESTAMP = -2;
/** The `timestamp` that requests the first offset on the broker's own disk, as opposed to tiered storage (v8). */
export const EARLIEST_LOCAL_TIMESTAMP = -4;

export const ListOffsets = defineApi({
  key: 2,
  name: 'ListOffsets',
  versions: [1, 11],
  flexibleSince: 6,
  request: struct({
    replicaId: int32(),
    isolationLevel: int8({ since: 2 }),
    topics: array(
      struct({
        name: string(),
        partitions: array(
          struct({
            partitionIndex: int32(),
            currentLeaderEpoch: int32({ since: 4, default: -1, ignorable: true }),
            timestamp: int64(),
          }),
        ),
      }),
    ),
    timeoutMs: int32({ since: 10, ignorable: true }),
  }),
  response: struct({
    throttleTimeMs: int32({ since: 2, default: 0, ignorable: true }),
    topics: array(
      struct({
        name: string(),
        partitions: array(
          struct({
            partitionIndex: int32(),
            errorCode: int16(),
            timestamp: int64({ default: -1 }),
            offset: int64({ default: -1 }),
            leaderEpoch: int32({ since: 4, default: -1 }),
          }),
        ),
      }),
    ),
  }),
});
