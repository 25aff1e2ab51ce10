import type { AnyEvent } from '#core/events/event-bus.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';

/** A broker running in its own OS process. */
export interface LaunchedBroker {
  readonly osPid: number;
  readonly port: number;
  /** Sends SIGKILL and resolves when the process has exited. */
  kill(): Promise<void>;
}

/** A temporary data directory that is used by one broker process at a time. */
export interface BrokerDirectory {
  readonly directory: string;
  /**
   * Starts a broker on the directory and resolves when it accepts connections. Port 0 selects a free port.
   * @throws {Error} If the broker fails to start.
   */
  start(options: {
    readonly port: number;
    readonly transactionVersion: TransactionVersion;
    /** Receives the broker's events in order. */
    readonly onEvent?: (event: AnyEvent) => void;
  }): Promise<LaunchedBroker>;
  /** Kills any broker running on the directory and deletes the directory. Idempotent. */
  remove(): Promise<void>;
}

/** Launches broker processes for scenarios that kill a broker. Implemented in core/host. */
export interface BrokerLauncher {
  /** Creates an empty data directory. */
  createDirectory(): BrokerDirectory;
}
