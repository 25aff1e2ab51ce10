/**
 * Runs producer workers inside the test process, to avoid the startup time of an OS process. Killing a worker closes
 * its connections and ends its timers, as a process exit would. A paused worker only defers its commands; its timers and connections continue.
 */

import type { Clock } from '#core/base/clock.ts';
import type { NetworkSocket } from '#core/base/network.ts';
import type { Platform } from '#core/base/platform.ts';
import type { Json } from '#core/events/events.ts';
import type {
  LaunchedProcess,
  ProcessLauncher,
  ProcessListener,
} from '#core/lab/clients/producers/launcher.ts';
import type { ProducerCommand, ProducerReport } from '#core/lab/clients/producers/producer-messages.ts';
import { ProducerWorker } from '#core/lab/clients/producers/producer-worker.ts';
import { NodeCpuMeter } from '#core/platform/node/node-cpu-meter.ts';

export class WorkerLauncher implements ProcessLauncher {
  readonly pauseMethod = 'pipe';
  readonly #platform: Platform;
  readonly #running = new Set<LaunchedWorker>();

  constructor(platform: Platform) {
    this.#platform = platform;
  }

  async launch(listener: ProcessListener): Promise<LaunchedProcess> {
    const worker = new LaunchedWorker(this.#platform, listener, () => this.#running.delete(worker));
    this.#running.add(worker);
    return worker;
  }

  async close(): Promise<void> {
    for (const worker of this.#running) worker.kill();
  }
}

class LaunchedWorker implements LaunchedProcess {
  readonly osPid = process.pid;
  readonly #sockets = new Set<NetworkSocket>();
  readonly #worker: ProducerWorker;
  readonly #listener: ProcessListener;
  readonly #onEnd: () => void;
  #isDead = false;
  /** The commands that arrived during a pause. Undefined while the worker runs. */
  #deferred: Json[] | undefined;

  constructor(platform: Platform, listener: ProcessListener, onEnd: () => void) {
    this.#listener = listener;
    this.#onEnd = onEnd;
    const workerPlatform = {
      ...platform,
      clock: this.#createGuardedClock(platform.clock),
      network: { ...platform.network, connect: this.#createTrackedConnect(platform) },
    };
    this.#worker = new ProducerWorker({
      ...workerPlatform,
      cpu: new NodeCpuMeter(),
      report: (report) => this.#report(report),
      exit: (code) => this.#end(code, null),
    });
  }

  /** Delivers a copy of the message asynchronously, as IPC does. */
  send(message: Json): void {
    if (this.#deferred?.push(message)) return;
    const copy = structuredClone(message) as ProducerCommand;
    setImmediate(() => {
      if (!this.#isDead) this.#worker.receive(copy);
    });
  }

  async pause(): Promise<string | null> {
    this.#deferred ??= [];
    this.#report({ kind: 'paused' });
    return null;
  }

  async resume(): Promise<void> {
    const deferred = this.#deferred ?? [];
    this.#deferred = undefined;
    this.#report({ kind: 'resumed' });
    for (const message of deferred) this.send(message);
  }

  kill(): void {
    this.#end(null, 'SIGKILL');
  }

  #createGuardedClock(clock: Clock): Clock {
    return {
      nowMs: () => clock.nowMs(),
      monotonicMs: () => clock.monotonicMs(),
      schedule: (delayMs, task) => clock.schedule(delayMs, () => this.#isDead || task()),
    };
  }

  #createTrackedConnect({ network }: Platform): Platform['network']['connect'] {
    return async (host, port, options) => {
      if (this.#isDead) throw Object.assign(new Error('The worker is gone.'), { code: 'ECONNREFUSED' });
      const socket = await network.connect(host, port, options);
      this.#sockets.add(socket);
      return socket;
    };
  }

  #report(report: ProducerReport): void {
    if (this.#isDead) return;
    this.#listener.onMessage(structuredClone(report) as Json);
  }

  #end(code: number | null, signal: string | null): void {
    if (this.#isDead) return;
    this.#isDead = true;
    for (const socket of this.#sockets) socket.destroy();
    this.#onEnd();
    setImmediate(() => this.#listener.onExit({ code, signal }));
  }
}
