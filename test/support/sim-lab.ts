/** A whole lab on simulated time: broker, readers and producer programs in one process, joined by a network of function calls. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { describeMachine } from '#core/host/machine.ts';
import { Lab } from '#core/lab/lab.ts';
import type { ScenarioRunView, ScenarioVariant } from '#core/lab-api/scenario-views.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { SimClock } from '#core/platform/sim/sim-clock.ts';
import { SimNetwork } from '#core/platform/sim/sim-network.ts';
import { SeededRandom } from './seeded-random.ts';
import { advanceUntilSettled } from './simulated-time.ts';
import { WorkerLauncher } from './worker-launcher.ts';

const QUICK_FOLDER = fs.existsSync('/dev/shm') ? '/dev/shm' : os.tmpdir();
const STEP_MS = 5;

export class SimLab {
  readonly lab: Lab;
  readonly #clock: SimClock;

  /** Ends with the test that starts it. */
  static async start(): Promise<SimLab> {
    const directory = fs.mkdtempSync(path.join(QUICK_FOLDER, 'sim-lab-'));
    const clock = new SimClock();
    const random = new SeededRandom(1);
    const platform = { clock, disk: new NodeDisk(), network: new SimNetwork(clock), random };
    const starting = Lab.start({
      platform,
      launcher: new WorkerLauncher(platform),
      brokers: {
        home: () => {
          throw new Error('There are no broker processes here.');
        },
      },
      machine: describeMachine(),
      directory,
      port: 0,
    });
    const lab = await advanceUntilSettled(clock, starting, STEP_MS);
    onTestFinished(async () => {
      await advanceUntilSettled(clock, lab.stop(), STEP_MS);
      fs.rmSync(directory, { recursive: true, force: true });
    });
    return new SimLab(lab, clock);
  }

  private constructor(lab: Lab, clock: SimClock) {
    this.lab = lab;
    this.#clock = clock;
  }

  /** Advances simulated time until the promise settles. */
  settle<T>(promise: Promise<T>): Promise<T> {
    return advanceUntilSettled(this.#clock, promise, STEP_MS);
  }

  /** Runs a scenario as a user who waits `delayMs` before skipping the question. */
  async runSlowly(scenario: string, delayMs: number): Promise<ScenarioRunView> {
    const { book, ended } = this.lab.scenarios.start({ scenario, hasPerson: true });
    while (book.view().state === 'running') await this.#clock.advance(STEP_MS);
    await this.#clock.advance(delayMs);
    book.answer(null);
    return this.settle(ended);
  }

  /** Runs a scenario to its end, as fast as the machine can. */
  run(scenario: string, variant: ScenarioVariant): Promise<ScenarioRunView> {
    return this.settle(this.lab.scenarios.start({ scenario, variant, hasPerson: false }).ended);
  }
}
