import { createContext } from 'svelte';
import { findStepIndex, type Scene, type Story } from '#core/lab-api/views/story-views.ts';
import type { Position } from '../../app/connection/cursor.svelte.ts';
import { LiveView, SourceView } from '../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../app/lab-window.svelte.ts';

/** The story of the selected log snapshot. Its steps are positions of the window's cursor, and the end shows the last step. */
export class ReplayStore {
  readonly story: LiveView<Story | null>;
  /** The step on screen and its scene, which load together so that the text always describes the figure. */
  readonly shown: SourceView<{ readonly index: number; readonly scene: Scene } | null>;
  /** Distinguishes steps that have the same position. */
  #requestedIndex = $state(0);
  readonly #labWindow: LabWindow;

  constructor(labWindow: LabWindow) {
    const { session, source } = labWindow;
    this.#labWindow = labWindow;
    this.story = new LiveView<Story | null>(null, async () =>
      source.kind === 'snapshot' ? session.call('story.read', { source: source.id }) : null,
    );
    this.shown = new SourceView(source, null, async (ref) => {
      const index = this.#findIndex(ref.at ?? null);
      const step = this.steps[index];
      if (step === undefined || source.kind !== 'snapshot') return null;
      const at = ref.at ?? step.seq;
      // Compared panels have their own positions only at the end of a step.
      const panels = step.figure.panels.map((panel) => (at === step.seq ? panel : { ...panel, at }));
      return {
        index,
        scene: await session.call('story.scene', { ...ref, at, figure: { ...step.figure, panels } }),
      };
    });
  }

  get steps(): Story['steps'] {
    return this.story.value?.steps ?? [];
  }

  /** The index of the step that was requested last, or −1 if there are none. */
  get index(): number {
    return this.#findIndex(this.#labWindow.cursor.target);
  }

  /** Moves the cursor to a step, if it exists. */
  async show(index: number): Promise<void> {
    const { cursor, selection, slider } = this.#labWindow;
    const step = this.steps[index];
    if (step === undefined) return;
    this.#requestedIndex = index;
    slider.pause();
    selection.clear();
    await cursor.moveTo(index === this.steps.length - 1 ? null : step.seq);
    if (this.shown.value?.index !== this.index) await this.shown.reload();
  }

  #findIndex(position: Position): number {
    if (position === null) return this.steps.length - 1;
    return this.steps[this.#requestedIndex]?.seq === position
      ? this.#requestedIndex
      : findStepIndex(this, position);
  }
}

/** Gets and sets the `ReplayStore` in the Svelte context. */
export const [useReplay, setReplay] = createContext<ReplayStore>();
