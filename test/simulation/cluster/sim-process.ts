import type { Cancel, Clock } from '#core/base/clock.ts';
import { Scope } from '#core/base/scope.ts';
import type { SimClock } from '#core/sim/sim-clock.ts';
import type { SimRandom } from './sim-random.ts';

/** The simulated clock stands still while code runs. Occasional jumps stand in for CPU time, so that a `Task` yields. */
const STALL_PROBABILITY = 0.005;
const STALL_MS = 4;

/** The event loop of a simulated OS process. Its timers and socket events wait while it is paused and are dropped once it is killed. */
export class SimProcess implements Clock {
  readonly name: string;
  /** Closed when the process is killed. */
  readonly resources = new Scope();
  readonly #clock: SimClock;
  readonly #random: SimRandom;
  /** The tasks that became due during a pause. Undefined while the process runs. */
  #backlog: (() => void)[] | undefined;
  #isKilled = false;

  constructor(name: string, clock: SimClock, random: SimRandom) {
    this.name = name;
    this.#clock = clock;
    this.#random = random;
  }

  nowMs(): number {
    return this.#clock.nowMs();
  }

  monotonicMs(): number {
    if (this.#random.chance(STALL_PROBABILITY)) this.#clock.stall(STALL_MS);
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

  /** Simulates SIGSTOP followed by SIGCONT. Has no effect on a paused process. */
  pause(durationMs: number): void {
    if (this.#backlog !== undefined) return;
    this.#backlog = [];
    this.#clock.schedule(durationMs, () => this.#runBacklog());
  }

  /** Simulates SIGKILL. */
  kill(): void {
    this.#isKilled = true;
    this.#backlog = undefined;
    this.resources.close();
  }

  /** Runs one task per tick, so that microtasks run between them. */
  #runBacklog(): void {
    const task = this.#backlog?.shift();
    if (task === undefined) {
      this.#backlog = undefined;
      return;
    }
    this.#clock.schedule(0, () => this.#runBacklog());
    task();
  }
}
