import type { ReleaseNumber } from '../client-release.ts';

/** How records without a key are partitioned when `partitioner.class` is not set. */
export type DefaultPartitioning =
  /** Up to 2.3: round-robin per record. */
  | 'each record'
  /** 2.4 to 3.2: one partition until a batch is closed (KIP-480). */
  | 'sticky'
  /** Since 3.3: one partition for about batch.size bytes, chosen by load (KIP-794). */
  | 'built-in';

/**
 * The producer behaviour that differs between Java client releases.
 * @see Kafka's `KafkaProducer` in each release
 */
export interface ProducerBehavior {
  readonly release: ReleaseNumber;
  readonly defaultPartitioning: DefaultPartitioning;
  /** 2.4 to 3.9: a record that needs a new batch is partitioned twice, with `onNewBatch` between. */
  readonly callsOnNewBatch: boolean;
  /**
   * Up to 3.2, `send()` checks the transaction state before appending. Later releases append first, so a rejected
   * record stays in its batch.
   */
  readonly checksTransactionFirst: boolean;
  /** From 4.0, the client uses transaction protocol V2 (KIP-890) if the cluster enables it. */
  readonly supportsTransactionV2: boolean;
}

/** Returns the producer behaviour of a release. */
export function getProducerBehavior(release: ReleaseNumber): ProducerBehavior {
  return {
    release,
    defaultPartitioning: release <= 203 ? 'each record' : release <= 302 ? 'sticky' : 'built-in',
    callsOnNewBatch: release >= 204 && release < 400,
    checksTransactionFirst: release <= 302,
    supportsTransactionV2: release >= 400,
  };
}
