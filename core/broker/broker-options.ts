import type { Clock } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Network } from '#core/base/network.ts';
import type { Random } from '#core/base/random.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { Interceptor } from '#core/protocol/interceptor.ts';
import type { ControllerChannel } from './metadata/controller-channel.ts';
import type { TransactionVersion } from './settings/finalized-features.ts';
import type { StorageFailure } from './storage-monitor.ts';
import type { ProfileName } from './version-profile.ts';

/** The platform services that the broker depends on. */
export interface BrokerPlatform {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly network: Network;
  readonly random: Random;
  readonly collectGarbage?: () => void;
}

/** Options for `Broker.start`. */
export interface BrokerOptions {
  readonly platform: BrokerPlatform;
  readonly bus: EventBus;
  /** Raw config values by Kafka config name. See `BROKER_CONFIG`. */
  readonly config: { readonly [key: string]: string };
  /** The data directory, created if missing. */
  readonly directory: string;
  /** The port to listen on at 127.0.0.1, in addition to the `listeners` config, or 0 for any free port. */
  readonly port: number;
  /**
   * Finalized level of `transaction.version`, capped at the profile's maximum. Defaults to the stored level, or to the
   * maximum for a new data directory.
   */
  readonly transactionVersion?: TransactionVersion;
  /** The Kafka release to emulate. Defaults to 4.x. */
  readonly profile?: ProfileName;
  /**
   * Called when `Broker.storageFailure` changes. An event bus subscription is avoided because it would slow down every
   * request.
   */
  readonly onStorageChanged?: (failure: StorageFailure | null) => void;
  readonly interceptor?: Interceptor;
  /** The link to the controller of a cluster with several brokers. Without it, the broker runs its own controller. */
  readonly channel?: ControllerChannel | undefined;
  /** The last frame and connection numbers. The brokers of a cluster and their restarts share this object to keep the numbers unique. */
  readonly counters?: { frame: number; connection: number };
}
