import type { Clock } from '#core/base/clock.ts';
import type { Network } from '#core/base/network.ts';
import type { Random } from '#core/base/random.ts';
import type { SecuritySettings } from './security/connection-settings.ts';

/** The platform services that a client depends on. */
export interface ClientPlatform {
  readonly clock: Clock;
  readonly network: Network;
  readonly random: Random;
  /**
   * TLS and SASL settings for every connection. They contain secrets, so they are kept out of the client config, which
   * is displayed and recorded.
   */
  readonly security?: SecuritySettings | undefined;
  /** While it returns true, requests that could change the cluster are rejected before they are sent. */
  readonly isReadOnly?: (() => boolean) | undefined;
}

const lastNumbers = new WeakMap<Clock, { producer: number; consumer: number; admin: number }>();

/**
 * Returns the next number for a generated client ID, starting at 1. Java has one counter per process. One
 * counter per `Clock` is equivalent in production, and keeps simulations that share an OS process
 * independent.
 */
export function nextClientNumber({ clock }: ClientPlatform, type: 'producer' | 'consumer' | 'admin'): number {
  const numbers = lastNumbers.getOrInsertComputed(clock, () => ({ producer: 0, consumer: 0, admin: 0 }));
  return ++numbers[type];
}
