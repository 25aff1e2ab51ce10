import type { Clock } from '#core/base/clock.ts';
import type { Network } from '#core/base/network.ts';
import type { Random } from '#core/base/random.ts';

/** The platform services that a client depends on. */
export interface ClientPlatform {
  readonly clock: Clock;
  readonly network: Network;
  readonly random: Random;
}
