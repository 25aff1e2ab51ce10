import type { ConsumerSettings } from './views/client-views.ts';
import type { ProducerSettings } from './views/lab-views.ts';

/** The producer settings of every processor. */
const PROCESSOR_SETTINGS = {
  recordsPerTransaction: 1,
  transactionsPerSecond: 0,
  // A long timeout gives the user time to examine an open transaction.
  transactionTimeoutMs: 600_000,
  // A long max.block.ms makes a commit wait for a stopped broker, because a commit that has timed out cannot be aborted.
  config: { 'max.block.ms': '86400000', 'request.timeout.ms': '5000' },
};

type ConsumerInput = Omit<ConsumerSettings, 'role'> & {
  readonly output: Pick<ProducerSettings, 'topic' | 'transactionalId'> | null;
};

/** Returns the settings of the process that `consumers.start` starts. */
export function toConsumerProcess({ output, ...input }: ConsumerInput): ProducerSettings {
  return {
    ...PROCESSOR_SETTINGS,
    ...(output ?? { topic: input.topic, transactionalId: null, config: {} }),
    name: input.groupId,
    consumer: { ...input, role: output === null ? 'consumer' : 'processor' },
  };
}
