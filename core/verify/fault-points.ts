/** The kinds of request at which faults are injected. The others carry no records, offsets or transactions. */
import type { FaultPoint } from '#core/lab-api/views/verify-views.ts';

/** The requests that store records, offsets or the outcome of a transaction. */
export const WRITE_APIS = ['Produce', 'OffsetCommit', 'EndTxn', 'TxnOffsetCommit'];
/** The requests that add a partition to a transaction before the write to it. */
export const REGISTRATION_APIS = ['AddOffsetsToTxn', 'AddPartitionsToTxn'];
export const START_APIS = ['InitProducerId', 'SyncGroup', 'OffsetFetch'];
export const READ_APIS = ['Fetch', 'OffsetFetch'];
/** All of them, most productive first. */
export const POINT_APIS = [...WRITE_APIS, 'Fetch', ...REGISTRATION_APIS, ...START_APIS];
/** The most round trips to the database that get faults of their own. Connecting with TLS and a password takes about six. */
export const ROUND_TRIPS_MAX = 20;

/** Returns a string that is equal for equal points. */
export function toPointKey({ api, topic, step, nth }: FaultPoint): string {
  return [api, topic, step, nth].join();
}
