import type { Cancel, Clock } from '#core/base/clock.ts';
import { Scope } from '#core/base/scope.ts';

/** The event loop of a simulated OS process. Its timers and socket events wait while it is paused and are dropped once it is killed. */
export class SimProcess implements Clock {
  readonly name: string;
  /** Closed when the process is killed. */
  readonly resources = new Scope();
  readonly #clock: Clock;
  /** The tasks that became due during a pause. Undefined while the process runs. */
  #backlog: (() => void)[] | undefined;
  #isKilled = false;

  constructor(name: string, clock: Clock) {
    this.name = name;
    this.#clock = clock;
  }

  nowMs(): number {
    return this.#clock.nowMs();
  }

  monotonicMs(): number {
    return this.#clock.monotonicMs();
  }

  schedule(delayMs: number, task: () => void): Cancel {
    let isCancelled = false;
    const cancel = this.#clock.schedule(delayMs, () => this.run(() => isCancelled || task()));
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  /** Runs a task now, after the current pause, or never if the process was killed. */
  run(task: () => void): void {
    if (this.#isKilled) return;
    if (this.#backlog === undefined) task();
    else this.#backlog.push(task);
  }

  /** Simulates SIGSTOP, and SIGCONT after `durationMs` if that is given. Has no effect on a paused process. */
  pause(durationMs?: number): void {
    if (this.#backlog !== undefined) return;
    this.#backlog = [];
    if (durationMs !== undefined) this.#clock.schedule(durationMs, () => this.resume());
  }

  /** Simulates SIGCONT. Runs one overdue task per tick, so that microtasks run between them. */
  resume(): void {
    const task = this.#backlog?.shift();
    if (task === undefined) {
      this.#backlog = undefined;
      return;
    }
    this.#clock.schedule(0, () => this.resume());
    task();
  }

  /** Simulates SIGKILL. */
  kill(): void {
    this.#isKilled = true;
    this.#backlog = undefined;
    this.resources.close();
  }
}
