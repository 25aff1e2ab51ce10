import type { Clock } from '#core/base/clock.ts';
import type { ClientPlatform } from './client-platform.ts';

const lastNumbers = new WeakMap<Clock, { producer: number; consumer: number; admin: number }>();

/**
 * Returns the next number for a generated client ID, starting at 1. Java has one counter per process. One
 * counter per `Clock` is equivalent in production, and keeps simulations that share an OS process
 * independent.
 */
export function nextClientNumber({ clock }: ClientPlatform, type: 'producer' | 'consumer' | 'admin'): number {
  const numbers = lastNumbers.get(clock) ?? { producer: 0, consumer: 0, admin: 0 };
  lastNumbers.set(clock, numbers);
  return ++numbers[type];
}
