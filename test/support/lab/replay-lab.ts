/** Records the demo, a lesson or a sandbox run on simulated time, and reads its replay live, from a reopened log snapshot and from a page. */

import { join } from 'pathe';
import { expect, onTestFinished } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { InputOf, LabHandlers } from '#core/lab-api/contract.ts';
import type { LessonId } from '#core/lab-api/course-outline.ts';
import type { DemoPath } from '#core/lab-api/views/demo-views.ts';
import type { BrokerCount, TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { FULL_SELECTION } from '#core/lab-api/views/snapshot-views.ts';
import type { Narration, StorySubject } from '#core/lab-api/views/story-views.ts';
import { formatCaption } from '../../../renderer/features/story/format-caption.ts';
import { createTranslator, type Language } from '../../../renderer/i18n/messages.svelte.ts';
import { readReplayPage } from '../snapshot/replay-page.ts';
import { createTestDirectory, removeRecursively, toNativePath } from '../system/files.ts';
import { LabUser } from './lab-user.ts';
import { exploreSandbox } from './random-sandbox.ts';
import type { Call } from './set-list.ts';
import { SimLab } from './sim-lab.ts';

/** The input of an export that selects the whole source. */
export const EVERYTHING = { ...FULL_SELECTION, includesDeleted: true, scenario: null };
const NO_TEXT = { title: '', description: '', notes: [] };

function formatInBothLanguages(narration: Narration) {
  const format = (language: Language) =>
    formatCaption(
      narration,
      createTranslator(() => language),
    );
  return { en: format('en'), ko: format('ko') };
}

/** A lab with one recorded story. */
export class ReplayLab {
  readonly sim: SimLab;
  /** Replaced by `relaunch`. */
  calls: LabHandlers;
  /** Makes a call while simulated time passes. */
  readonly call: Call = (name, input) =>
    this.sim.settle((async () => (await this.calls[name](input as never)) as never)());
  readonly user: LabUser;
  readonly folder = createTestDirectory({ prefersMemory: true });
  /** The source and subject of the story. */
  live: { readonly source?: string; readonly subject?: StorySubject } = {};
  #fileCount = 0;

  static async start(brokerCount: BrokerCount = 1): Promise<ReplayLab> {
    // An export must find its records among Kafka's 50 partitions of each internal topic.
    return new ReplayLab(await SimLab.start(brokerCount, { brokerConfig: {} }));
  }

  static async playDemo(path: DemoPath, transactionVersion: TransactionVersion): Promise<ReplayLab> {
    const driver = await ReplayLab.start();
    driver.sim.lab.cluster.control?.setTransactionVersion(transactionVersion);
    await driver.user.playDemo(path);
    driver.live = { subject: 'demo' };
    return driver;
  }

  static async runLesson(id: LessonId): Promise<ReplayLab> {
    const driver = await ReplayLab.start();
    driver.live = { source: (await driver.sim.runLesson(id)).source };
    return driver;
  }

  static async exploreSandbox(seed: number): Promise<ReplayLab> {
    const driver = await ReplayLab.start(seed % 2 === 0 ? 3 : 1);
    for await (const _ of exploreSandbox(driver.sim, seed));
    await driver.sim.settle(Promise.resolve(driver.calls['broker.start'](null)));
    await driver.sim.waitFor(() => driver.calls['lanes.list']({ topics: [], recordsMax: 1 }));
    driver.live = { subject: 'sandbox' };
    return driver;
  }

  constructor(sim: SimLab) {
    this.sim = sim;
    this.calls = createLabHandlers(sim.lab);
    this.user = new LabUser({
      platform: sim.lab.platform,
      call: this.call,
      waitFor: (assertion) => sim.waitFor(assertion),
      settle: (promise) => sim.settle(promise),
      relaunch: () => this.relaunch(),
    });
    onTestFinished(() => removeRecursively(this.folder));
  }

  /** Quits the lab and starts it again on the same data. */
  async relaunch(brokerCount?: BrokerCount, pauseMs = 0): Promise<void> {
    await this.sim.relaunch(brokerCount, pauseMs);
    this.calls = createLabHandlers(this.sim.lab);
  }

  /** Exports the story's source while simulated time stands still, and returns the file's path. */
  async export(input: Partial<InputOf<'snapshots.export'>> = {}): Promise<string> {
    const path = join(this.folder, `${++this.#fileCount}.${input.format ?? 'fence'}`);
    const { source, subject } = this.live;
    await this.calls['snapshots.export']({
      ...EVERYTHING,
      includesDeleted: !input.topics?.length,
      source,
      path: toNativePath(path),
      ...input,
      ...(subject && { story: { ...NO_TEXT, subject, ...input.story } }),
    });
    return path;
  }

  /** Opens a log snapshot and returns the arguments that select it. */
  async open(path: string): Promise<{ readonly source: string }> {
    return {
      source: (await this.calls['snapshots.open']({ path: toNativePath(path), upload: null })).archiveId,
    };
  }

  /** Returns a story with the sentences and the scene of each step, as a window receives them. */
  async read({ source, subject }: ReplayLab['live'] = this.live) {
    const story = requireNonNull(await this.calls['story.read']({ source, subject }), 'a story');
    const steps = [];
    for (const { seq, narration, figure } of story.steps)
      steps.push({
        seq,
        ...formatInBothLanguages(narration),
        scene: await this.calls['story.scene']({ source, at: seq, figure }),
      });
    const replay = { ...story, steps };
    return JSON.parse(JSON.stringify(replay)) as typeof replay;
  }

  /** Checks that every step has complete sentences, and the same sentences and scene in both formats of an export. Returns the live replay. */
  async expectSameWhenReopened() {
    const live = await this.read();
    expect(live.steps.length).toBeGreaterThan(1);
    for (const { en, ko } of live.steps)
      expect([en, ko].flatMap(Object.values).join(' ')).not.toMatch(/[{}]/);
    const reopened = await this.read(await this.open(await this.export()));
    for (const [index, step] of live.steps.entries())
      expect(reopened.steps[index], step.en.headline).toEqual(step);
    expect(reopened).toEqual(live);
    // An export records events of its own, which extend the last step.
    const { steps } = await this.read();
    const page = readReplayPage(await this.export({ format: 'html' }));
    // A page can end with the records of the topics that have no steps.
    const narrated = page.steps.at(-1)?.narration ? page.steps : page.steps.slice(0, -1);
    expect(
      narrated.map(({ narration, ...step }) => ({
        ...step,
        // `read` requests no motion, which a page also shortens or omits to fit its size limit.
        scene: { ...step.scene, motion: undefined },
        ...formatInBothLanguages(requireNonNull(narration, 'a narration')),
      })),
    ).toEqual(steps);
    return live;
  }
}
