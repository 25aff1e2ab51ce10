import fs from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { CATALOGUE } from '#core/course/scenarios/catalogue.ts';
import { describeInstallation } from '#core/host/installation.ts';
import { startAfresh } from '#core/lab/commands/start-afresh.ts';
import { Lab, type LabOptions } from '#core/lab/lab.ts';
import { answerQuestion } from '#core/lab/player/simulation/answer-question.ts';
import { WorkerLauncher } from '#core/lab/player/simulation/worker-launcher.ts';
import type { Question, Simulator } from '#core/lab/result/rerun.ts';
import type { LabContext } from '#core/lab/runs/lab-context.ts';
import { toRunSourceId } from '#core/lab/runs/scenarios/run-source.ts';
import type { LessonId } from '#core/lab-api/course-outline.ts';
import type { ResetLoss } from '#core/lab-api/views/cleanup-views.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import type { LessonRunView } from '#core/lab-api/views/lesson-views.ts';
import type { ScenarioRunView, ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { SimNetwork } from '#core/sim/sim-network.ts';
import { SMALL_INTERNAL_TOPICS } from '../broker/replay-harness.ts';
import { advanceUntilSettled, takeNoTime } from '../fakes/simulated-time.ts';
import { createTestDirectory, removeRecursively } from '../system/files.ts';
import { THIS_PROCESS } from './this-process.ts';

const STEP_MS = 5;
/** A replay page without its viewer, which needs a build. The browser tests use the real one. */
const EMPTY_REPLAY_PAGE = '<script type="application/json" id="replay"></script>';

/** Runs a complete lab (broker, consumers and producers) in one process with a simulated clock and network. */
export class SimLab {
  /** Replaced by `relaunch`. */
  lab: Lab;
  /** The latest return value of the lab's simulator. */
  latestAnswer: Awaited<ReturnType<Simulator>> | undefined;
  readonly #launch: (brokerCount?: BrokerCount) => Promise<Lab>;
  readonly #clock: SimClock;
  readonly #clusterDirectories: readonly string[];

  /** Starts a lab that is stopped, and whose directory is deleted, when the current test ends. */
  static async start(
    brokerCount: BrokerCount = 1,
    {
      directory = createTestDirectory({ prefersMemory: true }),
      brokerConfig = SMALL_INTERNAL_TOPICS,
      savesInBackground = false,
      seed = 1,
    }: Partial<
      Pick<LabOptions, 'directory' | 'brokerConfig'> & { savesInBackground: boolean; seed: number }
    > = {},
  ): Promise<SimLab> {
    const clock = new SimClock();
    const random = new SeededRandom(seed);
    const platform = { clock, disk: new NodeDisk(), network: new SimNetwork(clock), random };
    const clusterDirectories: string[] = [];
    const launch = (count = brokerCount): Promise<Lab> =>
      Lab.start({
        platform,
        launcher: new WorkerLauncher(platform, THIS_PROCESS),
        simulate: (async (question: Question) => {
          const answer = await takeNoTime(answerQuestion({ ...THIS_PROCESS, brokerConfig }, question));
          if ('played' in answer || 'failure' in answer) sim.latestAnswer = answer;
          return answer;
        }) as Simulator,
        scenarios: CATALOGUE,
        lessons: LESSONS,
        createClusterDirectory() {
          const temporary = createTestDirectory({ prefersMemory: true });
          clusterDirectories.push(temporary);
          return { path: temporary, remove: () => removeRecursively(temporary) };
        },
        snapshotPlatform: {
          codecs: new NodeArchiveCodecs(),
          createTempDirectory: () => createTestDirectory({ prefersMemory: true }),
          writtenBy: 'a test',
        },
        installation: { ...describeInstallation(), readReplayPage: async () => EMPTY_REPLAY_PAGE },
        directory,
        keepsSandbox: true,
        port: 0,
        brokerCount: count,
        brokerConfig,
      }).then(async (lab) => {
        const savedRuns = requireNonNull(lab.savedRuns, 'the saved runs');
        const saveDemo = savedRuns.saveDemo.bind(savedRuns);
        savedRuns.saveDemo = () => takeNoTime(saveDemo());
        // A save takes real time, so it would end at an arbitrary simulated time.
        const saveInBackground = savedRuns.saveInBackground.bind(savedRuns);
        savedRuns.saveInBackground = async (signal) =>
          savesInBackground ? takeNoTime(saveInBackground(signal)) : undefined;
        await takeNoTime(savedRuns.completeUnfinished());
        return lab;
      });
    const sim: SimLab = new SimLab(
      await advanceUntilSettled(clock, launch(), STEP_MS),
      launch,
      clock,
      clusterDirectories,
    );
    onTestFinished(async () => {
      await sim.settle(sim.lab.stop());
      removeRecursively(directory);
    });
    return sim;
  }

  private constructor(
    lab: Lab,
    launch: (brokerCount?: BrokerCount) => Promise<Lab>,
    clock: SimClock,
    clusterDirectories: readonly string[],
  ) {
    this.#clusterDirectories = clusterDirectories;
    this.lab = lab;
    this.#launch = launch;
    this.#clock = clock;
  }

  /** Stops the lab and saves its run, unless it has stopped, and starts another on the same data directory `pauseMs` later. */
  async relaunch(brokerCount?: BrokerCount, pauseMs = 0): Promise<void> {
    if (!this.lab.isStopped) await this.settle(this.lab.stop()).then(() => this.lab.savedRuns?.save());
    this.#clock.stall(pauseMs);
    this.lab = await this.settle(this.#launch(brokerCount));
  }

  /** Moves the clock on at once, as a laptop's sleep does. */
  passTime(durationMs: number): void {
    this.#clock.stall(durationMs);
  }

  /** Advances simulated time until `assertion` no longer throws. Rethrows its error after two simulated minutes. */
  async waitFor(assertion: () => unknown): Promise<void> {
    const deadlineMs = this.#clock.monotonicMs() + 120_000;
    for (;;) {
      try {
        await this.settle(Promise.resolve().then(assertion));
        return;
      } catch (error) {
        if (this.#clock.monotonicMs() >= deadlineMs) throw error;
        await this.#clock.advance(200);
      }
    }
  }

  /** Advances simulated time until the promise settles. */
  settle<T>(promise: Promise<T>): Promise<T> {
    return advanceUntilSettled(this.#clock, promise, STEP_MS);
  }

  /** Like `settle`, but no faster than real time, in which compression runs. */
  async settleExport<T>(promise: Promise<T>): Promise<T> {
    const settled = Promise.allSettled([promise]);
    while (!(await Promise.race([settled, setTimeout(STEP_MS)])))
      await this.settle(sleep(this.#clock, STEP_MS));
    return promise;
  }

  /** Performs `lab.startAfresh`. */
  startAfresh(confirmed: readonly ResetLoss[] = []): Promise<readonly ResetLoss[]> {
    return this.settleExport(startAfresh(this.lab, confirmed));
  }

  /** Returns the directories of the temporary clusters that have not been deleted. */
  listClusterDirectories(): readonly string[] {
    return this.#clusterDirectories.filter((directory) => fs.existsSync(directory));
  }

  /** Returns the temporary lab of the latest scenario run. */
  getRunLab({ runId }: Pick<ScenarioRunView, 'runId'>, runner = this.lab.scenarios): LabContext {
    return requireNonNull(runner.findTemporaryLab(toRunSourceId(runId)), `the lab of run ${runId}`);
  }

  /** Runs a lesson, by default with the initial option of its control. */
  runLesson(id: LessonId, choice?: string, killPoint?: string): Promise<LessonRunView> {
    const { control } = requireNonNull(
      LESSONS.find((lesson) => lesson.id === id),
      'a lesson',
    );
    return this.settle(this.lab.lessons.run(id, { choice: choice ?? control.initial, killPoint }));
  }

  /** Runs a scenario to completion. */
  run(scenario: string, variant: ScenarioVariant): Promise<ScenarioRunView> {
    return this.settle(this.lab.scenarios.start({ scenario, variant }).ended);
  }
}
