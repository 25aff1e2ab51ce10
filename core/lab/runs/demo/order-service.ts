/** The topic, records and producer settings of the demo's application, which are the same with and without fencing. */
import type { PartitionedRecord } from '../../clients/lab-clients.ts';

/** The topic, with its preferred name. It has one partition, so that one lane shows every order. */
export const TOPIC = { name: 'demo-orders', partitions: 1, overrides: {} };

/** The first transaction, which A commits. */
export const FIRST_ORDERS: readonly PartitionedRecord[] = [
  { partition: 0, key: 'o-1', value: '{"eur":40}' },
  { partition: 0, key: 'o-2', value: '{"eur":9}' },
];

/** The part of the second transaction that A writes before it stops. */
export const OPEN_ORDERS: readonly PartitionedRecord[] = [
  { partition: 0, key: 'o-3', value: '{"eur":88}' },
  { partition: 0, key: 'o-4', value: '{"eur":3}' },
];

/** The rest of it, which A sends with an old epoch if it resumes. */
export const ZOMBIE_ORDERS: readonly PartitionedRecord[] = [
  { partition: 0, key: 'o-5', value: '{"eur":17}' },
];

/** The whole second transaction, which A's successor commits. Fencing A therefore loses no order. */
export const SECOND_ORDERS = [...OPEN_ORDERS, ...ZOMBIE_ORDERS];

/** Every record that the demo can write. */
export const ALL_ORDERS = [...FIRST_ORDERS, ...SECOND_ORDERS];

/** The settings of every producer, without its topic and transactional ID. */
export const PRODUCER = {
  name: 'order-service',
  recordsPerTransaction: OPEN_ORDERS.length,
  // The highest timeout that brokers accept by default (transaction.max.timeout.ms), so that a presenter can pause to talk.
  transactionTimeoutMs: 900_000,
  // Keeps records that are sent together in one batch.
  config: { 'linger.ms': '20' },
};
