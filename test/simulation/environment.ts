import { setImmediate } from 'node:timers/promises';
import { SimClock } from '#core/sim/sim-clock.ts';
import { SimProcess } from '#core/sim/sim-process.ts';
import { FaultyNetwork } from './faulty-network.ts';
import { SimRandom } from './sim-random.ts';
import { type CheckerName, Violation } from './violation.ts';

/** Far more than a run needs. The limit detects a loop that never advances the clock. */
const TICKS_MAX = 1_000_000;
/** The simulated clock stands still while code runs. Occasional jumps stand in for CPU time, so that a `Task` yields. */
const STALL_PROBABILITY = 0.005;
const STALL_MS = 4;

/** The clock, randomness, network and event loop that all processes of one simulation share. */
export class Environment {
  readonly clock = new SimClock();
  readonly random: SimRandom;
  readonly network: FaultyNetwork;
  /** Receives the trace. Tracing does not change the run. */
  readonly onTrace: ((line: string) => void) | undefined;
  /** The first violation of each checker. */
  readonly #violations = new Map<CheckerName, Violation>();

  constructor(seed: number, onTrace: ((line: string) => void) | undefined) {
    this.random = new SimRandom(seed);
    this.network = new FaultyNetwork(this.clock, this.random, (line) => this.trace(line));
    this.onTrace = onTrace;
  }

  createProcess(name: string): SimProcess {
    const { clock, random } = this;
    return new SimProcess(name, {
      nowMs: () => clock.nowMs(),
      schedule: (delayMs, task) => clock.schedule(delayMs, task),
      monotonicMs() {
        if (random.chance(STALL_PROBABILITY)) clock.stall(STALL_MS);
        return clock.monotonicMs();
      },
    });
  }

  /** Adds a line to the trace, prefixed with the simulated time in ms. */
  trace(line: string): void {
    this.onTrace?.(`${this.clock.monotonicMs().toFixed(0).padStart(6)} ${line}`);
  }

  /** Ends the run. Any error other than a `Violation` is reported as unexpected. */
  readonly fail = (error: unknown): void => {
    const violation =
      error instanceof Violation
        ? error
        : new Violation('errors', error instanceof Error ? `${error.stack}` : `${error}`);
    if (!this.#violations.has(violation.checker)) this.#violations.set(violation.checker, violation);
  };

  /** Runs timers until `main` settles or something fails, and returns the violations. Runs must not overlap. */
  async run(main: () => Promise<void>): Promise<Violation[]> {
    let isDone = false;
    process.on('unhandledRejection', this.fail);
    main().then(() => {
      isDone = true;
    }, this.fail);
    try {
      for (let tick = 0; !isDone && this.#violations.size === 0; tick++) {
        // Called from a microtask, `nextTick` waits for the microtask queue to empty. Unlike `setImmediate`, it makes no system call.
        await new Promise((resolve) => process.nextTick(resolve));
        if (tick === TICKS_MAX || !this.clock.runNext(Number.POSITIVE_INFINITY))
          throw new Violation('progress', `the run is stuck after ${tick} ticks`);
      }
    } catch (error) {
      this.fail(error);
    }
    // Node reports unhandled rejections only when control returns to its own event loop.
    await setImmediate();
    process.off('unhandledRejection', this.fail);
    return [...this.#violations.values()];
  }
}
