/** The fault rules for requests between brokers. Removing one of them delivers the messages that it held. */
import type { FaultRule } from '#core/protocol/fault-rule.ts';

/**
 * Stops every follower from receiving records, in all topics. It holds responses rather than requests, so
 * that it also applies to Fetch requests that are already waiting for data.
 */
export const HOLD_REPLICATION = {
  match: { api: 'Fetch', fromBroker: true },
  action: { kind: 'hold', phase: 'response' },
  when: { kind: 'always' },
} as const satisfies FaultRule;

/**
 * Holds every transaction marker in a cluster with several brokers, including those for the coordinator's own
 * partitions.
 */
export const HOLD_MARKERS = {
  match: { api: 'WriteTxnMarkers', fromBroker: true },
  action: { kind: 'hold', phase: 'request' },
  when: { kind: 'always' },
} as const satisfies FaultRule;
