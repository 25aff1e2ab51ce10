import { on } from 'svelte/events';
import { KEYFRAMES_MAX, type Keyframe } from '#core/lab-api/views/story-views.ts';
import { imageCapture } from './marks/image-capture.svelte.ts';

/** The time for which a keyframe is shown, and in which its messages travel. */
export const KEYFRAME_MS = 420;
const UNCOVER_TOTAL_MS = 2000;
/** Arrowheads and borders extend beyond an element's box. */
const OPEN = '-12px';
const CLOSED = 'calc(100% + 12px)';
/** The side at which an element is uncovered last, in the order of `inset()`. */
const DIRECTIONS = ['up', 'right', 'down', 'left'];

const isStill = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** Plays recorded positions in order, so that a drawing never shows an effect before its cause. */
export class Player<Picture> {
  #keyframes: readonly Keyframe<Picture>[] = $state.raw([]);
  readonly #current = $derived(this.#keyframes[0]);
  #uncovering: Animation[] = [];
  #uncoveredSeq = 0;

  /** The keyframe to draw instead of the final picture, if any. A saved image always has the final one. */
  get keyframe(): Keyframe<Picture> | undefined {
    return imageCapture.isActive ? undefined : this.#current;
  }

  /** The attachment that advances the keyframes of a figure. Using the figure ends the playback. */
  readonly attach = (figure: HTMLElement): void => {
    for (const type of ['click', 'keydown']) $effect(() => on(figure, type, () => this.finish()));
    $effect(() => {
      if (this.#current === undefined) return;
      const clock = figure.animate(null, KEYFRAME_MS);
      clock.onfinish = () => (this.#keyframes = this.#keyframes.slice(1));
      return () => clock.cancel();
    });
  };

  /** Shows earlier pictures of a drawing of state, after those that are waiting. The oldest are skipped if there are too many. */
  play(keyframes: readonly Keyframe<Picture>[]): void {
    if (!isStill()) this.#keyframes = [...this.#keyframes, ...keyframes].slice(-KEYFRAMES_MAX);
  }

  /** Keeps a picture while keyframes load. They are skipped if loading fails or outlasts that picture's own keyframe. */
  async playLoaded(picture: Picture, load: () => Promise<readonly Keyframe<Picture>[]>): Promise<void> {
    const held = { picture, messages: [] };
    this.play([held]);
    const loaded = isStill() ? [] : await load().catch(() => []);
    this.#keyframes = this.#keyframes
      .flatMap((keyframe) => (keyframe === held ? loaded : keyframe))
      .slice(-KEYFRAMES_MAX);
  }

  /**
   * Plays a drawing that only grows, by uncovering the new elements whose `data-seq` is after a position. `data-towards` is the
   * direction, by default `down`.
   */
  uncover(figure: HTMLElement, afterSeq: number | null): void {
    const elements = [...figure.querySelectorAll<HTMLElement | SVGElement>('[data-seq]')];
    const getSeq = ({ dataset }: HTMLOrSVGElement) => Number(dataset['seq']);
    const fromSeq = afterSeq === null || isStill() ? Infinity : Math.max(this.#uncoveredSeq, afterSeq);
    const added = elements.filter((each) => getSeq(each) > fromSeq).sort((a, b) => getSeq(a) - getSeq(b));
    const duration = Math.min(KEYFRAME_MS, UNCOVER_TOTAL_MS / added.length);
    this.#uncoveredSeq = Math.max(0, ...elements.map(getSeq));
    for (const animation of this.#uncovering) animation.finish();
    this.#uncovering = added.map((element, index) => {
      const towards = element.dataset['towards'] ?? 'down';
      const covered = DIRECTIONS.map((side) => (side === towards ? CLOSED : OPEN));
      const clipPath = [`inset(${covered.join(' ')})`, `inset(${OPEN})`];
      return element.animate({ clipPath }, { duration, delay: index * duration, fill: 'backwards' });
    });
  }

  /** Shows the final picture at once. */
  finish(): void {
    this.#keyframes = [];
    for (const animation of this.#uncovering) animation.finish();
  }
}
