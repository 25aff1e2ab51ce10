/** The topic, records and producer settings of the demo's application, which are the same with and without fencing. */
import type { PartitionedRecord } from '../../clients/lab-clients.ts';

/** The topic, with its preferred name. */
export const TOPIC = { name: 'demo-orders', partitions: 2, overrides: {} };

/** Non-transactional records, present from the start. */
export const SEED_ORDERS: readonly PartitionedRecord[] = [
  { partition: 0, key: 'o-14', value: '{"eur":12}' },
  { partition: 0, key: 'o-15', value: '{"eur":7}' },
  { partition: 1, key: 'o-13', value: '{"eur":31}' },
];

/** The first transaction, which A commits. */
export const FIRST_ORDERS: readonly PartitionedRecord[] = [
  { partition: 0, key: 'o-17', value: '{"eur":40}' },
  { partition: 0, key: 'o-18', value: '{"eur":9}' },
  { partition: 1, key: 'o-16', value: '{"eur":5}' },
];

/** The part of the second transaction that A writes before it stops. */
export const OPEN_ORDERS: readonly PartitionedRecord[] = [
  { partition: 0, key: 'o-20', value: '{"eur":88}' },
  { partition: 0, key: 'o-21', value: '{"eur":3}' },
  { partition: 1, key: 'o-19', value: '{"eur":64}' },
];

/** The rest of it, which A sends with an old epoch if it resumes. */
export const ZOMBIE_ORDERS: readonly PartitionedRecord[] = [
  { partition: 0, key: 'o-22', value: '{"eur":17}' },
];

/** The whole second transaction, which A's successor commits. Fencing A therefore loses no order. */
export const SECOND_ORDERS = [...OPEN_ORDERS, ...ZOMBIE_ORDERS];

/** Every record that the demo can write. */
export const ALL_ORDERS = [...SEED_ORDERS, ...FIRST_ORDERS, ...SECOND_ORDERS];

/** The settings of every producer, without its topic and transactional ID. */
export const PRODUCER = {
  name: 'order-service',
  recordsPerTransaction: OPEN_ORDERS.length,
  // The highest timeout that brokers accept by default (transaction.max.timeout.ms), so that a presenter can pause to talk.
  transactionTimeoutMs: 900_000,
  // Keeps records that are sent together in one batch.
  config: { 'linger.ms': '20' },
};
