/** The topics and faults of the tests of `verify`. */
import type { Phase, ScheduledFault, SearchFault } from '#core/lab-api/views/verify-views.ts';
import type { Workload } from '#core/verify/workload.ts';

/** A fault such as `kill before EndTxn`, or one without a request and its `nth`. */
export type FaultName = SearchFault | `${SearchFault} ${Phase} ${string}` | `${SearchFault} ${number}`;

/** Step 2 has two records, so that a later offset can pass the first. */
export const WORKLOAD: Workload = {
  inputs: toTopics('orders'),
  deadLetters: [],
  outputs: toTopics('invoices'),
  guarantee: 'exactly-once',
  templates: [{ key: '{id}', value: '{n}', headers: {} }],
  count: 4,
  brokerCount: 1,
  transactionVersion: 2,
};

/** Returns topics with one partition each. */
export function toTopics(...names: string[]): Workload['inputs'] {
  return names.map((name) => ({ name, partitions: 1 }));
}

/** Returns a fault at the first matching request of a step. */
export function toFault(name: FaultName, step = 2): ScheduledFault {
  const [kind, phase, api] = name.split(' ') as [SearchFault, Phase?, string?];
  return api === undefined ? { kind, step, nth: Number(phase ?? 1) } : { kind, phase, api, step, nth: 1 };
}
