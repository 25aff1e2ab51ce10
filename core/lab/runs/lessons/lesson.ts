import { requireNonNull } from '#core/base/assert.ts';
import { formatMessage } from '#core/base/format-message.ts';
import type { LessonStep, LessonText, LessonView } from '#core/lab-api/views/lesson-views.ts';
import type { NarrationValues } from '#core/lab-api/views/moment-views.ts';
import type { Bilingual } from '#core/lab-api/views/scenario-text.ts';
import type { FigureLayer, FigurePanel, FigureScript, FigureSpec } from '#core/lab-api/views/story-views.ts';
import type { TemporaryLabOptions } from '../lab-context.ts';
import type { Run } from '../runner.ts';
import { createVariant } from '../scenarios/scenario.ts';
import { ScriptContext } from '../scenarios/script-context.ts';

/** A lesson: its text, and the script that produces what the text describes. */
export interface Lesson extends LessonView {
  readonly figure: Omit<FigureSpec, 'panels'> &
    Pick<FigureScript, 'showsState'> & {
      /** The layers to draw although lessons omit them by default. */
      readonly keeps?: readonly FigureLayer[];
    };
  /** Returns the cluster that an option needs. Defaults to one broker with transaction version 2. */
  readonly cluster?: (choice: string) => TemporaryLabOptions;
  /** Runs the lesson with one option of its control, and returns the values that it observed. */
  readonly run: (context: LessonContext, choice: string, killPoint?: string) => Promise<NarrationValues>;
  /** Returns the key of the verdict that a run's values support. Required if the text has `verdicts`. */
  readonly judge?: (values: NarrationValues) => string;
}

/** An error's number reads as an offset or a sequence number, and most times only measure the learner's computer. */
const OMITTED_BY_DEFAULT: readonly FigureLayer[] = ['errorCodes', 'times'];

/** The parts of a figure that differ between steps. Those of `FigureScript` apply to a system view. */
type FigureChanges = Partial<Pick<FigureSpec, 'diagram' | 'omits' | 'disk'> & FigureScript>;

/** A script's context that records the steps of a lesson. */
export class LessonContext extends ScriptContext {
  readonly steps: LessonStep[] = [];
  readonly #figure: Lesson['figure'];
  readonly #text: Lesson['text'];

  constructor(
    run: Run,
    { figure, text }: Lesson,
    { brokerCount, transactionVersion = 2 }: TemporaryLabOptions,
  ) {
    super(run, { variant: createVariant('4.x', transactionVersion), brokerCount, prefix: '' });
    this.#figure = figure;
    this.#text = text;
  }

  /** Returns one of the text's `labels` in both languages. */
  label(key: string, values: NarrationValues = {}): Bilingual<string> {
    const format = ({ labels }: LessonText) => formatMessage(requireNonNull(labels?.[key], key), values);
    return { en: format(this.#text.en), ko: format(this.#text.ko) };
  }

  /**
   * Records a step in the present. By default, one panel draws every producer and topic; with no panels, the page has only text.
   * @param changes Replaces parts of the lesson's figure for this step.
   */
  async show(id: string, panels?: readonly Partial<FigurePanel>[], changes?: FigureChanges): Promise<void> {
    const { diagram, omits } = { ...this.#figure, ...changes };
    if ((diagram === 'lanes' || diagram === 'delivery') && !omits?.includes('consumers'))
      await this.#waitForConsumers();
    this.lab.stateReporter.flush();
    this.showAt(id, this.mark(), panels, changes);
  }

  /** Records a step at an earlier event, where a client could not be stopped, such as between a lost ACK and the retry. */
  showAt(
    id: string,
    seq: number,
    panels: readonly Partial<FigurePanel>[] = [{}],
    changes: FigureChanges = {},
  ): void {
    const {
      afterSeq = this.steps.at(-1)?.seq ?? 0,
      apis = [],
      programs = [],
      databases = [],
      showsState,
      keeps = [],
      omits = [],
      ...figure
    } = { ...this.#figure, ...changes };
    const script = figure.diagram === 'system' && {
      script: { afterSeq, apis, programs, databases, ...(showsState && { showsState }) },
    };
    const scope = {
      clientIds: this.lab.processes.all().map(({ clientId }) => clientId),
      topics: [...this.topics],
    };
    this.steps.push({
      id,
      seq,
      figure: {
        ...figure,
        ...script,
        omits: [...omits, ...OMITTED_BY_DEFAULT.filter((layer) => !keeps.includes(layer))],
        panels: panels.map((panel) => ({ ...scope, ...panel })),
      },
    });
  }

  /** Records a step at the end of the nth request (zero-based) of a lab producer to an API, whether it was answered or lost. */
  async showRequest(id: string, api: string, index = 0): Promise<void> {
    const { seq } = await this.eventually(
      () =>
        this.events(0)
          .filter(
            ({ type, data }) =>
              type === 'frame.exchanged' &&
              data.api === api &&
              this.lab.processes.findProcessId(data.clientId) !== null,
          )
          .at(index),
      `The ${api} request did not arrive.`,
    );
    this.showAt(id, seq);
  }

  /** Waits until the consumers that the lanes draw have read all that they can. */
  async #waitForConsumers(): Promise<void> {
    await this.eventually(async () => {
      const partitions = this.topics.flatMap((topic) => this.partitions(topic));
      const lanes = await Promise.all(partitions.map((log) => this.lab.lanes.read(log, 1)));
      return lanes.every(({ consumers, highWatermark, lastStableOffset }) =>
        consumers.every(
          ({ position, isolation }) =>
            position >= (isolation === 'read_committed' ? lastStableOffset : highWatermark),
        ),
      );
    }, 'The consumers did not catch up.');
  }
}
