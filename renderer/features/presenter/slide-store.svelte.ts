import { createContext } from 'svelte';
import { findStepIndex, type Scene, type Story, type StoryStep } from '#core/lab-api/views/story-views.ts';
import { createAdaptiveView, type LiveView } from '../../app/connection/live-view.svelte.ts';
import type { LabWindow } from '../../app/lab-window.svelte.ts';
import { listSlides } from './slides.ts';

/** The slides of a lesson, a replay or the sandbox. Each is a position of the window's cursor. */
export class SlideStore {
  readonly story: LiveView<Story | null>;
  /** The slide on screen with its scene, which load together so that the text always describes the picture. */
  readonly shown: LiveView<{ readonly slide: StoryStep; readonly scene: Scene } | null>;
  /** Distinguishes slides that have the same position. */
  #requestedIndex = $state(0);
  readonly #labWindow: LabWindow;

  constructor(labWindow: LabWindow) {
    const { session, source } = labWindow;
    this.#labWindow = labWindow;
    this.story = createAdaptiveView(source, async (ref) =>
      this.isActive
        ? session.call('story.read', { source: ref.source, subject: source.isLive ? 'sandbox' : undefined })
        : null,
    );
    this.shown = createAdaptiveView(source, async (ref) => {
      const slide = this.slides[this.index];
      if (slide === undefined || !this.isActive) return null;
      const at = this.#getPosition(this.index) ?? undefined;
      return { slide, scene: await session.call('story.scene', { ...ref, at, figure: slide.figure }) };
    });
  }

  readonly slides: readonly StoryStep[] = $derived.by(() => listSlides(this.story.value?.steps ?? []));

  /** The index of the slide at the cursor, or −1 if there are none. */
  readonly index: number = $derived.by(() => {
    const { target } = this.#labWindow.cursor;
    if (this.slides[this.#requestedIndex]?.seq === target) return this.#requestedIndex;
    return findStepIndex({ steps: this.slides }, target ?? Infinity);
  });

  /** Whether the presenter view shows these slides. */
  get isActive(): boolean {
    const { presented } = this.#labWindow;
    return presented !== null && presented !== 'demo';
  }

  /** Moves the cursor to a slide, if it exists. */
  show(index: number): void {
    if (this.slides[index] === undefined) return;
    this.#requestedIndex = index;
    this.#labWindow.selection.clear();
    void this.#labWindow.cursor.moveTo(this.#getPosition(index));
  }

  /** Schedules a reload if the slides are of a running cluster. */
  invalidate(): void {
    if (this.isActive && this.#labWindow.source.isLive) this.story.invalidate();
  }

  /** The last slide of a running cluster is the present, where commands are accepted. */
  #getPosition(index: number): number | null {
    if (this.#labWindow.source.isLive && index === this.slides.length - 1) return null;
    return this.slides[index]?.seq ?? null;
  }
}

/** Gets and sets the `SlideStore` in the Svelte context. */
export const [useSlides, setSlides] = createContext<SlideStore>();
