import { on } from 'svelte/events';
import { desktop } from '../../../app/connection/desktop.ts';

/** The Keyboard Lock API, which only Chromium has. */
interface KeyboardLock {
  lock(codes: readonly string[]): Promise<void>;
  unlock(): void;
}

/** A browser may deny each request, and the presentation then continues without it. */
const ignoreDenial = () => undefined;

/**
 * Uses full screen and keeps the display awake while `view.isPresenting`. Leaving full screen ends the presentation.
 * Call it during component initialisation.
 */
export function holdScreenWhilePresenting(view: { isPresenting: boolean }): void {
  const leave = () => (view.isPresenting = false);
  desktop?.onLeaveFullScreen(leave);
  $effect(() => desktop?.setPresenting(view.isPresenting));
  $effect(() => (view.isPresenting && !desktop ? enterFullScreen(leave) : undefined));
  $effect(() => (view.isPresenting ? keepDisplayAwake() : undefined));
}

/** Enters a browser's full screen, and returns a function that exits it. */
function enterFullScreen(onLeave: () => void): () => void {
  const { keyboard } = navigator as { readonly keyboard?: KeyboardLock };
  let isHeld = true;
  let hasEntered = false;

  function exit(): void {
    if (document.fullscreenElement) document.exitFullscreen().catch(ignoreDenial);
  }

  function enter(): void {
    if (hasEntered || !document.fullscreenEnabled) return;
    document.documentElement.requestFullscreen().then(() => {
      hasEntered = true;
      if (!isHeld) exit();
    }, ignoreDenial);
  }

  // Passes Esc to the page, where it first closes a dialog or the details.
  keyboard?.lock(['Escape']).catch(ignoreDenial);
  enter();
  const listeners = [
    // After a reload, the request is denied until the user acts.
    on(window, 'click', enter),
    on(window, 'keyup', enter),
    on(document, 'fullscreenchange', () => {
      if (hasEntered && !document.fullscreenElement) onLeave();
    }),
  ];
  return () => {
    isHeld = false;
    for (const remove of listeners) remove();
    keyboard?.unlock();
    exit();
  };
}

/** Returns a function that releases the wake lock. A reload or a crash releases it too. */
function keepDisplayAwake(): () => void {
  const request = () => navigator.wakeLock?.request('screen').catch(ignoreDenial);
  const release = () => void lock?.then((sentinel) => sentinel?.release());
  let lock = request();
  // A hidden page loses its lock.
  const removeListener = on(document, 'visibilitychange', () => {
    release();
    lock = request();
  });
  return () => {
    removeListener();
    release();
  };
}
