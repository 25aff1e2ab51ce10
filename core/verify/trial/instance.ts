import { createExternalProcessId } from '#core/base/external-process.ts';
import type { Lab } from '#core/lab/lab.ts';
import type { ApplicationLine } from '#core/lab-api/views/verify-views.ts';
import type { ApplicationProcess, Placeholders, VerifyHost } from '../verify-host.ts';

/** Limits the lines on the timeline before a fault and after it, so that they cannot evict the requests. */
const RECORDED_LINES_MAX = 400;
const LAST_LINES_MAX = 40;

/** One run of the application within a trial. Its state and output are published as those of a process. */
export class Instance {
  /** From 1. */
  readonly number: number;
  /** The client ID under which all of its requests are recorded. */
  readonly clientId: string;
  /** Monotonic time. */
  readonly startedMs: number;
  /** The values for the commands that address this instance. They reach the database directly. */
  readonly placeholders: Placeholders;
  readonly lastLines: ApplicationLine[] = [];
  state: 'running' | 'paused' | 'dead' = 'running';
  /** The exit code or signal, if it ended by itself. */
  exitStatus: number | string | undefined;
  /** The positions of the history at which it was sent SIGTERM, and at which it ended. */
  terminatedSeq: number | undefined;
  endSeq: number | undefined;
  readonly #lab: Lab;
  readonly #processId: string;
  #process: ApplicationProcess | undefined;
  #isStopping = false;
  #lineCount = 0;

  constructor(lab: Lab, number: number, placeholders: Placeholders) {
    this.#lab = lab;
    this.placeholders = placeholders;
    this.number = number;
    this.clientId = `instance-${number}`;
    this.#processId = createExternalProcessId(this.clientId);
    this.startedMs = lab.clock.monotonicMs();
  }

  /** @throws {MessageError} If the command cannot be started. */
  async launch(host: VerifyHost, directory: string, placeholders: Placeholders): Promise<void> {
    const { bus, platform } = this.#lab;
    const { clientId } = this;
    platform.disk.makeDirectory(directory);
    this.#process = await host.launch({
      placeholders,
      directory,
      onLine: (text) => this.#print(text),
    });
    const { osPid, exited } = this.#process;
    bus.publish('process.started', {
      process: this.#processId,
      clientId,
      osPid,
      name: clientId,
      transactionalId: null,
    });
    exited.then(
      ({ exitCode, signal }) => {
        if (!this.#isStopping) this.exitStatus = exitCode ?? String(signal);
        this.#setState('dead', exitCode, signal);
      },
      // `kill` throws this error.
      () => undefined,
    );
  }

  /** Records further lines even if earlier ones reached the limit, because those after a fault matter most. */
  renewLineLimit(): void {
    this.#lineCount = 0;
  }

  /** Sends SIGTERM, without waiting for the exit. */
  terminate(): void {
    this.#isStopping = true;
    this.terminatedSeq = this.#lab.bus.seq;
    this.#process?.signal('SIGTERM');
  }

  /** Sends SIGKILL, without waiting for the exit. */
  sendKill(): void {
    this.#isStopping = true;
    this.#process?.signal('SIGKILL');
  }

  /** @throws {MessageError} If the process does not exit. */
  async kill(): Promise<void> {
    this.sendKill();
    await this.#process?.exited;
  }

  pause(): void {
    this.#process?.signal('SIGSTOP');
    this.#setState('paused');
  }

  resume(): void {
    this.#process?.signal('SIGCONT');
    this.#setState('running');
  }

  #setState(state: Instance['state'], exitCode: number | null = null, signal: string | null = null): void {
    if (this.state === 'dead') return;
    this.state = state;
    this.#lab.bus.publish('process.stateChanged', { process: this.#processId, state, exitCode, signal });
    if (state === 'dead') this.endSeq = this.#lab.bus.seq;
  }

  #print(text: string): void {
    if (this.lastLines.push({ instance: this.number, text }) > LAST_LINES_MAX) this.lastLines.shift();
    if (++this.#lineCount > RECORDED_LINES_MAX) return;
    const recorded =
      this.#lineCount < RECORDED_LINES_MAX ? text : '[fencepost: further output is not recorded]';
    this.#lab.bus.publish('process.output', { process: this.#processId, text: recorded });
  }
}
