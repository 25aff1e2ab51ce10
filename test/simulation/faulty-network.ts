import { type Clock, sleep } from '#core/base/clock.ts';
import type { Network, NetworkSocket } from '#core/base/network.ts';
import { onAbort } from '#core/base/task.ts';
import { SimNetwork } from '#core/sim/sim-network.ts';
import type { SimProcess } from '#core/sim/sim-process.ts';
import type { SimRandom } from './sim-random.ts';

const LATENCY_MS_MAX = 5;
/** Longer than the request timeouts, so that a request can arrive after its retry. */
const DELAY_MS_MAX = 3000;

/** Adds latency, delays, connection resets and partitions to `SimNetwork`. As with TCP, each connection delivers bytes in order. */
export class FaultyNetwork {
  /** Probability that a write is delayed by up to `DELAY_MS_MAX`. */
  delayProbability = 0;
  /** Probability that a write is lost and its connection reset. */
  resetProbability = 0;
  readonly #clock: Clock;
  readonly #random: SimRandom;
  readonly #trace: (line: string) => void;
  readonly #network: SimNetwork;
  /** The end of each partition in monotonic ms, by `from>to`. */
  readonly #blockedUntilMs = new Map<string, number>();
  /** The local addresses of the outbound connections that their process has closed. */
  readonly #abandoned = new Set<string>();
  /** The process that is inside `SimNetwork.connect`, which accepts connections synchronously. */
  #connecting = '';

  constructor(clock: Clock, random: SimRandom, trace: (line: string) => void) {
    this.#clock = clock;
    this.#random = random;
    this.#trace = trace;
    this.#network = new SimNetwork(clock);
  }

  /** Blocks one direction between two process names. Bytes sent meanwhile arrive afterwards, like TCP retransmissions. */
  block(from: string, to: string, durationMs: number): void {
    const link = `${from}>${to}`;
    const untilMs = this.#clock.monotonicMs() + durationMs;
    this.#blockedUntilMs.set(link, Math.max(untilMs, this.#blockedUntilMs.get(link) ?? 0));
  }

  /** Returns true if the client at this address has closed its connection. Its last requests may still be in transit. */
  isAbandoned(address: string): boolean {
    return this.#abandoned.has(address);
  }

  /**
   * Returns the network of one process.
   * @param getListenerName Returns the name of the process that listens on a port.
   */
  attach(process: SimProcess, getListenerName: (port: number) => string): Network {
    const open = async (host: string, port: number): Promise<NetworkSocket> => {
      const peer = getListenerName(port);
      await sleep(process, this.#getLatencyMs(process.name, peer) + this.#getLatencyMs(peer, process.name));
      this.#connecting = process.name;
      return this.#wrap(await this.#network.connect(host, port), process, peer);
    };
    return {
      listen: (port, accept) =>
        this.#network.listen(port, (socket) => accept(this.#wrap(socket, process, this.#connecting))),
      connect: (host, port, { signal } = {}) =>
        new Promise((resolve, reject) => {
          onAbort(signal, () => reject(signal?.reason));
          open(host, port).then((socket) => (signal?.aborted ? socket.destroy() : resolve(socket)), reject);
        }),
    };
  }

  #getLatencyMs(from: string, to: string): number {
    const blockedMs = (this.#blockedUntilMs.get(`${from}>${to}`) ?? 0) - this.#clock.monotonicMs();
    return Math.max(0, blockedMs) + this.#random.between(1, LATENCY_MS_MAX);
  }

  #wrap(socket: NetworkSocket, process: SimProcess, peer: string): NetworkSocket {
    const { localAddress, remoteAddress } = socket;
    const closeListeners: (() => void)[] = [];
    const inTransit: (() => void)[] = [];
    let isClosed = false;
    let lastArrivalMs = 0;
    const transmit = (arrive: () => void, delayMs = 0): void => {
      const nowMs = this.#clock.monotonicMs();
      lastArrivalMs = Math.max(lastArrivalMs, nowMs + delayMs + this.#getLatencyMs(process.name, peer));
      inTransit.push(arrive);
      this.#clock.schedule(lastArrivalMs - nowMs, () => inTransit.shift()?.());
    };
    const destroy = (): void => {
      if (isClosed) return;
      isClosed = true;
      this.#abandoned.add(localAddress);
      transmit(() => socket.destroy());
      for (const listener of closeListeners) process.schedule(0, listener);
    };
    const write = (chunks: readonly Uint8Array[], onReleased?: () => void): boolean => {
      if (isClosed) return true;
      if (this.#random.chance(this.resetProbability)) {
        this.#trace(`fault: reset ${process.name} > ${peer}`);
        destroy();
        return true;
      }
      const delayMs = this.#random.chance(this.delayProbability) ? this.#random.between(1, DELAY_MS_MAX) : 0;
      if (delayMs > 0) this.#trace(`fault: delay ${process.name} > ${peer} by ${delayMs} ms`);
      const bytes = Buffer.concat(chunks);
      transmit(() => {
        socket.write([bytes]);
        onReleased?.();
      }, delayMs);
      return true;
    };
    socket.onClose(() => process.run(destroy));
    process.resources.add(destroy);
    return {
      localAddress,
      remoteAddress,
      write,
      destroy,
      end: () => transmit(() => socket.end()),
      pause: () => socket.pause(),
      resume: () => socket.resume(),
      onBytes: (listener) => socket.onBytes((chunk) => process.run(() => isClosed || listener(chunk))),
      onClose: (listener) => (isClosed ? process.schedule(0, listener) : closeListeners.push(listener)),
      onDrain: () => undefined,
    };
  }
}
