import type { ProducerSettings } from './views/lab-views.ts';

/** The name of a delivery guarantee. */
export type Guarantee = 'atMostOnce' | 'atLeastOnce' | 'idempotent' | 'transactional';

/** Returns the guarantee that a producer's settings give. Idempotence is the default since Kafka 3.0 unless it conflicts (KIP-679). */
export function classifyGuarantee({ transactionalId, config, profile }: ProducerSettings): Guarantee {
  if (transactionalId !== null) return 'transactional';
  if (config['acks'] === '0' || config['retries'] === '0') return 'atMostOnce';
  const isEnabled = (config['enable.idempotence'] ?? String(profile !== '2.x')) === 'true';
  return isEnabled && config['acks'] !== '1' ? 'idempotent' : 'atLeastOnce';
}

/** Returns the name of a producer's guarantee for display. With acks=1, at least once holds only while the leader survives. */
export function qualifyGuarantee(settings: ProducerSettings): Guarantee | 'leaderOnly' {
  const guarantee = classifyGuarantee(settings);
  return guarantee === 'atLeastOnce' && getAcks(settings) === '1' ? 'leaderOnly' : guarantee;
}

/** Returns a producer's `acks`, which defaults to 1 before Kafka 3.0. */
export function getAcks({ profile, config, transactionalId }: ProducerSettings): string {
  const isIdempotent = transactionalId !== null || config['enable.idempotence'] === 'true';
  return config['acks']?.replace('-1', 'all') ?? (profile === '2.x' && !isIdempotent ? '1' : 'all');
}
