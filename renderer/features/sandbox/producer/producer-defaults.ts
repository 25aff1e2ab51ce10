import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';

/** Suggested names for additional producers, from which their transactional IDs are derived. */
export const ADDITIONAL_PRODUCER_NAMES = [
  'order-service',
  'warehouse',
  'checkout',
  'shipping',
  'refunds',
  'invoicing',
  'loyalty',
];

/** Much shorter than Kafka's defaults, so that a retry and a new partition are seen within seconds. */
export const SHORT_TIMEOUT_CONFIG = { 'request.timeout.ms': '3000', 'metadata.max.age.ms': '10000' };

/** The settings of a new producer. */
export const DEFAULT_SETTINGS: ProducerSettings = {
  name: 'payment-service',
  topic: 'payments',
  transactionalId: null,
  // Long enough to read the screen before a transaction times out.
  transactionTimeoutMs: 600_000,
  recordsPerTransaction: 1,
  transactionsPerSecond: 0,
  config: {
    'batch.size': '16384',
    'linger.ms': '5',
    ...SHORT_TIMEOUT_CONFIG,
  },
};
