import type { CpuMeter } from '#core/base/cpu-meter.ts';
import type { Network, NetworkSocket } from '#core/base/network.ts';
import type { Platform } from '#core/base/platform.ts';
import type { Json } from '#core/events/events.ts';
import { SimProcess } from '#core/sim/sim-process.ts';
import type {
  LaunchedProcess,
  ProcessExit,
  ProcessLauncher,
  ProcessListener,
} from '../../clients/producers/launcher.ts';
import type { ProducerCommand } from '../../clients/producers/producer-messages.ts';
import { ProducerWorker } from '../../clients/producers/producer-worker.ts';

/** Runs each client inside this process, as a `SimProcess`. A pause stops its commands, timers and sockets, and a kill ends them. */
export class WorkerLauncher implements ProcessLauncher {
  readonly pauseMethod = 'pipe';
  readonly #platform: Platform;
  readonly #host: { readonly cpu: CpuMeter; readonly osPid: number };
  readonly #running = new Set<LaunchedProcess>();

  /** @param host The OS process in which the clients run. */
  constructor(platform: Platform, host: { readonly cpu: CpuMeter; readonly osPid: number }) {
    this.#platform = platform;
    this.#host = host;
  }

  async launch(listener: ProcessListener): Promise<LaunchedProcess> {
    const { clock, network, random } = this.#platform;
    const loop = new SimProcess('client', clock);
    // IPC delivers a copy.
    const report = (message: unknown) => {
      if (this.#running.has(launched)) listener.onMessage(structuredClone(message) as Json);
    };
    const end = (exit: ProcessExit) => {
      if (!this.#running.delete(launched)) return;
      loop.kill();
      queueMicrotask(() => listener.onExit(exit));
    };
    const worker = new ProducerWorker({
      clock: loop,
      network: attachNetwork(network, loop),
      random,
      cpu: this.#host.cpu,
      report,
      exit: (code) => end({ code, signal: null }),
    });
    const launched: LaunchedProcess = {
      osPid: this.#host.osPid,
      send(message) {
        const command = structuredClone(message) as ProducerCommand;
        queueMicrotask(() => loop.run(() => worker.receive(command)));
      },
      async pause() {
        loop.pause();
        report({ kind: 'paused' });
        return null;
      },
      async resume() {
        report({ kind: 'resumed' });
        loop.resume();
      },
      kill: () => end({ code: null, signal: 'SIGKILL' }),
    };
    this.#running.add(launched);
    return launched;
  }

  async close(): Promise<void> {
    for (const launched of this.#running) launched.kill();
  }
}

/** Returns a network whose events run on a process's event loop, and whose sockets close when that is killed. */
function attachNetwork(network: Network, loop: SimProcess): Network {
  return {
    listen: (...args) => network.listen(...args),
    async connect(...args) {
      await new Promise<void>((resolve) => loop.run(resolve));
      const socket = await network.connect(...args);
      loop.resources.add(() => socket.destroy());
      return attachSocket(socket, loop);
    },
  };
}

function attachSocket(socket: NetworkSocket, loop: SimProcess): NetworkSocket {
  return {
    remoteAddress: socket.remoteAddress,
    localAddress: socket.localAddress,
    onBytes: (listener) =>
      socket.onBytes((chunk) => {
        // A socket can reuse its buffer before a pause ends.
        const copy = Buffer.from(chunk);
        loop.run(() => listener(copy));
      }),
    onClose: (listener) => socket.onClose((error) => loop.run(() => listener(error))),
    onDrain: (listener) => socket.onDrain(() => loop.run(listener)),
    write: (...args) => socket.write(...args),
    pause: () => socket.pause(),
    resume: () => socket.resume(),
    destroy: () => socket.destroy(),
    end: () => socket.end(),
  };
}
