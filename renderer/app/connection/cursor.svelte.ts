import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import { nextFrame } from '../../ui/next-frame.ts';

/** The sequence number of the last event that the window shows, or null for the present. */
export type Position = number | null;

/** State that depends on the cursor's position. */
export interface CursorFollower {
  /** Loads the state at a position, and returns the function that shows it. Never rejects: it shows the state as unknown. */
  prepare(ref: SourceRef): Promise<() => void>;
}

/** The parts of the window that a cursor moves. */
export interface CursorOptions {
  readonly toRef: (position: Position) => SourceRef;
  readonly listFollowers: () => readonly CursorFollower[];
  /** Called with the followers after they have changed, before the page is redrawn. */
  readonly onMoved: (followers: readonly CursorFollower[]) => void;
}

/**
 * The window's position in the history of its source. A move first loads every follower and then shows them all at once, so
 * the screen never mixes two positions. Moves that are requested meanwhile are coalesced into the latest.
 */
export class Cursor {
  #target: Position = $state(null);
  #shown: Position = $state(null);
  #moving: Promise<void> | undefined;
  /** Incremented by `reset`. */
  #generation = 0;
  #options: CursorOptions | undefined;

  /** Connects the cursor to the window. It cannot move before this. */
  start(options: CursorOptions): void {
    this.#options = options;
  }

  /** The position that was requested last. */
  get target(): Position {
    return this.#target;
  }

  /** The position on screen. */
  get shown(): Position {
    return this.#shown;
  }

  /** True from the request to leave the present until the present is on screen again. */
  get isPast(): boolean {
    return this.#target !== null || this.#shown !== null;
  }

  /** Resolves when the cursor has stopped moving. */
  async moveTo(position: Position): Promise<void> {
    this.#target = position;
    if (this.#options !== undefined) this.#moving ??= this.#move(this.#options);
    await this.#moving;
  }

  /** Returns to the present without loading it, and abandons a move in progress. */
  reset(): void {
    this.#generation++;
    this.#target = this.#shown = null;
  }

  async #move(options: CursorOptions): Promise<void> {
    // Wait for the caller's other changes, which can add followers.
    await Promise.resolve();
    while (this.#target !== this.#shown) {
      const target = this.#target;
      const generation = this.#generation;
      const shows = await prepareFollowers(options, target);
      if (generation !== this.#generation) continue;
      this.#shown = target;
      for (const show of shows.values()) show();
      options.onMoved([...shows.keys()]);
      // Draw this position before loading the next.
      if (this.#target !== target) await nextFrame();
    }
    this.#moving = undefined;
  }
}

/** Loads every follower, including those that appear meanwhile, as they do when the user opens another area. */
async function prepareFollowers(
  { toRef, listFollowers }: CursorOptions,
  position: Position,
): Promise<ReadonlyMap<CursorFollower, () => void>> {
  const ref = toRef(position);
  const shows = new Map<CursorFollower, () => void>();
  for (;;) {
    const pending = [...new Set(listFollowers())].filter((follower) => !shows.has(follower));
    if (pending.length === 0) return shows;
    await Promise.all(pending.map(async (follower) => shows.set(follower, await follower.prepare(ref))));
  }
}
