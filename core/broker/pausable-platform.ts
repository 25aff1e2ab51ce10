import type { Clock } from '#core/base/clock.ts';
import type { Network, NetworkSocket } from '#core/base/network.ts';
import type { BrokerPlatform } from './broker-options.ts';

/**
 * Wraps a broker's clock and network so that it can be paused like an OS process with SIGSTOP. While it is
 * paused, time passes and connections are accepted, but no timer or socket callback runs and nothing is sent.
 * The deferred callbacks and writes run in order on `resume`.
 */
export class PausablePlatform {
  readonly platform: BrokerPlatform;
  #held: (() => void)[] | undefined;

  constructor(platform: BrokerPlatform) {
    this.platform = {
      ...platform,
      clock: this.#wrapClock(platform.clock),
      network: this.#wrapNetwork(platform.network),
    };
  }

  pause(): void {
    this.#held ??= [];
  }

  resume(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const task of held) this.#run(task);
  }

  #run(task: () => void): void {
    if (this.#held === undefined) task();
    else this.#held.push(task);
  }

  #wrapClock(clock: Clock): Clock {
    return {
      nowMs: () => clock.nowMs(),
      monotonicMs: () => clock.monotonicMs(),
      schedule: (delayMs, task) => {
        let isCancelled = false;
        const cancel = clock.schedule(delayMs, () => this.#run(() => (isCancelled ? undefined : task())));
        return () => {
          isCancelled = true;
          cancel();
        };
      },
    };
  }

  #wrapNetwork(network: Network): Network {
    return {
      listen: (port, onConnection, host) =>
        network.listen(port, (socket) => this.#run(() => onConnection(this.#wrapSocket(socket))), host),
      connect: (host, port, options) =>
        new Promise((resolve, reject) => {
          network.connect(host, port, options).then(
            (socket) => this.#run(() => resolve(this.#wrapSocket(socket))),
            (error: unknown) => this.#run(() => reject(error)),
          );
        }),
    };
  }

  #wrapSocket(socket: NetworkSocket): NetworkSocket {
    let isReading = true;
    const hold = (chunk: Buffer, listener: (chunk: Buffer) => void): void => {
      // Stop reading, so that the sender gets backpressure and the held bytes are bounded.
      socket.pause();
      this.#run(() => {
        listener(chunk);
        if (isReading) socket.resume();
      });
    };
    return {
      remoteAddress: socket.remoteAddress,
      localAddress: socket.localAddress,
      onBytes: (listener) =>
        socket.onBytes((chunk) =>
          this.#held === undefined ? listener(chunk) : hold(Buffer.from(chunk), listener),
        ),
      onClose: (listener) => socket.onClose((error) => this.#run(() => listener(error))),
      onEnd: (listener) => socket.onEnd?.(() => this.#run(listener)),
      onDrain: (listener) => socket.onDrain(() => this.#run(listener)),
      write: (chunks, onReleased) => {
        if (this.#held === undefined) return socket.write(chunks, onReleased);
        this.#run(() => socket.write(chunks, onReleased));
        return true;
      },
      pause: () => {
        isReading = false;
        socket.pause();
      },
      resume: () => {
        if (isReading) return;
        isReading = true;
        socket.resume();
      },
      destroy: () => socket.destroy(),
      end: () => this.#run(() => socket.end()),
    };
  }
}
