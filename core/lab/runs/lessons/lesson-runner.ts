import type { LessonId } from '#core/lab-api/course-outline.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { isNarrated, toLessonStory } from '#core/lab-api/texts/lesson-pages.ts';
import type { LessonRunView, LessonView } from '#core/lab-api/views/lesson-views.ts';
import type { NarrationValues } from '#core/lab-api/views/moment-views.ts';
import type { Story } from '#core/lab-api/views/story-views.ts';
import type { LabContext, TemporaryLab } from '../lab-context.ts';
import { type Run, Runner } from '../runner.ts';
import { toDisplayedError } from '../scenarios/scenario-run.ts';
import { readProgress } from './course-progress.ts';
import { type Lesson, LessonContext } from './lesson.ts';

/** A finished run, whose stopped lab stays readable as a source. */
interface Recording {
  readonly lesson: Lesson;
  readonly view: LessonRunView;
  readonly story: Story;
  readonly temporary: TemporaryLab;
}

type Variant = Pick<LessonRunView, 'choice' | 'killPoint'>;

/** Runs lessons one at a time, each in a temporary lab. It keeps one recording per option and kill point of the latest lesson. */
export class LessonRunner {
  readonly #runner: Runner;
  readonly #lessons: readonly Lesson[];
  readonly #recordings: Recording[] = [];
  #runCount = 0;

  constructor(lab: LabContext, lessons: readonly Lesson[]) {
    this.#runner = new Runner(lab);
    this.#lessons = lessons;
    // Reading it now reports corrupt progress at start-up, with the rest of the stored state.
    readProgress(lab.state);
  }

  list(): readonly LessonView[] {
    return this.#lessons.map(({ figure, cluster, run, judge, ...view }) => view);
  }

  /**
   * Returns the recording of a lesson with one option, running it first if there is none. Cancels a run in progress.
   * @throws {LabError} If there is no such option, or the run does not go as the lesson describes.
   * @throws {TaskCancelledError}
   */
  async run(id: LessonId, variant: Variant, signal?: AbortSignal): Promise<LessonRunView> {
    const { choice, killPoint } = variant;
    const lesson = this.#lessons.find((each) => each.id === id && each.control.options.includes(choice));
    if (lesson === undefined || (killPoint !== undefined && !lesson.killPoints?.steps.includes(killPoint)))
      throw labError('BAD_INPUT', labMessage('lab.noLesson', { id, choice }));
    const run = this.#runner.begin();
    signal?.addEventListener('abort', () => run.stop());
    return this.#runner.enqueue(async () => {
      if (this.#recordings[0]?.lesson !== lesson) await this.#deleteRecordings();
      return this.#findView(variant) ?? this.#record(run, lesson, variant);
    });
  }

  /** Returns the recording that has a source ID. */
  findRecording(source: string): Recording | undefined {
    return this.#recordings.find(({ view }) => view.source === source);
  }

  /** Cancels any run and deletes the recordings. */
  async close(): Promise<void> {
    await this.#runner.cancel();
    await this.#deleteRecordings();
  }

  #findView({ choice, killPoint }: Variant): LessonRunView | undefined {
    return this.#recordings.find(({ view }) => view.choice === choice && view.killPoint === killPoint)?.view;
  }

  async #record(run: Run, lesson: Lesson, { choice, killPoint }: Variant): Promise<LessonRunView> {
    const cluster = lesson.cluster?.(choice) ?? {};
    const { clock } = run.lab;
    const runScript = async (clusterRun: Run): Promise<LessonRunView> => {
      const startedAtMs = clock.nowMs();
      const context = new LessonContext(clusterRun, lesson, cluster);
      // A fault or a paused process can block a cancelled script indefinitely, so it is not awaited.
      const values = await clusterRun.task.race(lesson.run(context, choice, killPoint));
      if (killPoint === undefined && isNarrated(lesson, choice)) requireExpected(lesson, values);
      const { transactionVersion } = context.variant;
      return {
        choice,
        killPoint,
        source: `l${++this.#runCount}`,
        transactionVersion,
        isTransactional: context.events(0).some(({ type }) => type === 'txn.stateChanged'),
        startedAtMs,
        endedAtMs: clock.nowMs(),
        steps: context.steps,
        values,
        verdict: lesson.judge?.(values) ?? null,
      };
    };
    let temporary: TemporaryLab | undefined;
    try {
      const view = await run.withCluster(cluster, runScript, (kept) => {
        temporary = kept;
      });
      run.task.throwIfCancelled();
      const story = toLessonStory(lesson, view, this.#findView({ choice: lesson.control.initial }));
      if (temporary) this.#recordings.push({ lesson, view, story, temporary });
      return view;
    } catch (error) {
      await temporary?.remove();
      throw toDisplayedError(error);
    }
  }

  async #deleteRecordings(): Promise<void> {
    await Promise.all(this.#recordings.splice(0).map(({ temporary }) => temporary.remove()));
  }
}

function requireExpected(lesson: Lesson, values: NarrationValues): void {
  for (const [name, expected] of Object.entries(lesson.expected)) {
    const observed = values[name] ?? 'null';
    if (observed !== expected)
      throw labError(
        'FAILED',
        labMessage('lab.lessonDiverged', { name, observed, expected }),
        'hint.runAgain',
      );
  }
}
