/**
 * Keeps the application to one instance. A launch normally passes its paths to the running instance. An instance that is saving its run
 * before it quits cannot show them, so the launch then opens a window after that instance has exited.
 */
import { statSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { app } from 'electron';
import { QUIT_SAVE_TIMEOUT_MS } from '#core/host/termination.ts';
import { waitForLock } from '#core/host/wait-for-lock.ts';
import { HAS_LAUNCHER } from './startup.ts';
import { terminationSignal } from './termination.ts';

const LOCK_RETRY_MS = 200;
/** The longest time that an instance takes to quit: the deadline of its save, and a margin to stop the lab and exit. */
const QUIT_MAX_MS = QUIT_SAVE_TIMEOUT_MS + 15_000;

let isQuitting = false;

/** Returns the path of an empty file that exists from the moment an instance begins to quit until the next instance has the lock. */
function getQuitMarker(): string {
  return join(app.getPath('userData'), 'fencepost-quitting');
}

function setQuitMarker(exists: boolean): void {
  try {
    if (exists) writeFileSync(getQuitMarker(), '');
    else unlinkSync(getQuitMarker());
  } catch {
    // The first launch finds no marker, and a read-only or full disk must prevent neither the start nor the save.
  }
}

/** Returns whether an instance began to quit so recently that it can still be saving. The marker remains after that instance has exited. */
function canSaveBeInProgress(): boolean {
  try {
    // The clock may have been set back since.
    return Math.abs(Date.now() - statSync(getQuitMarker()).mtimeMs) < QUIT_MAX_MS;
  } catch {
    return false;
  }
}

/**
 * Takes the single-instance lock, and waits for it if its holder is quitting. Waiting here, instead of letting the holder restart, keeps
 * this launch's options, environment and terminal, and its own mount of an AppImage.
 * @param paths Absolute paths. Each instance parses its own arguments, because Chromium reorders the argv that it forwards.
 * @returns False if a running instance has received `paths` instead, or if the lock cannot be created. Chromium reports both alike.
 */
export async function acquireInstanceLock(paths: readonly string[]): Promise<boolean> {
  for (let attempt = 1; ; attempt++) {
    // Launches take turns, because Chromium mishandles concurrent requests on Linux. It drops the paths of a launch that loses the race
    // for a free lock. If the holder exits during a request, Chromium also kills the launch that has taken the lock by then.
    const launchLock = await waitForLock(join(app.getPath('userData'), 'fencepost-launching'));
    try {
      if (app.requestSingleInstanceLock({ paths })) {
        setQuitMarker(false);
        return true;
      }
      if (!canSaveBeInProgress()) return false;
    } finally {
      launchLock?.release();
    }
    if (attempt === 1)
      process.stderr.write('Fencepost is still saving its last run, and opens afterwards.\n');
    await delay(LOCK_RETRY_MS);
  }
}

/**
 * Handles the launches that follow this one. Call it before the application is ready, when macOS reports the files of the first launch.
 * @param appPath The application's folder if it is not packaged.
 * @param show Shows the window and opens absolute paths. It is not called after `announceQuit`.
 */
export function serveLaunches(appPath: string | undefined, show: (paths: readonly string[]) => void): void {
  app.on('second-instance', (_event, _argv, _directory, data) => isQuitting || show(extractPaths(data)));
  // On macOS, a launch from the Finder or the Dock starts no process that could wait, so this one starts again.
  let relaunchPaths: readonly string[] | undefined;
  const relaunchWith = (...paths: string[]): void => {
    relaunchPaths = [...(relaunchPaths ?? []), ...paths];
  };
  app.on('activate', () => isQuitting && relaunchWith());
  app.on('open-file', (event, path) => {
    event.preventDefault();
    if (isQuitting) relaunchWith(path);
    else show([path]);
  });
  app.on('will-quit', () => {
    // A new process would delay a system shutdown, and `npm start` could not stop it.
    if (relaunchPaths === undefined || terminationSignal.aborted || HAS_LAUNCHER) return;
    app.relaunch({ args: [...(appPath === undefined ? [] : [appPath]), ...relaunchPaths] });
  });
}

/** Makes later launches wait until this instance has exited. Call it once the user can no longer cancel quitting. */
export function announceQuit(): void {
  isQuitting = true;
  setQuitMarker(true);
}

/** Extracts the paths from a second instance's `additionalData`. */
function extractPaths(additionalData: unknown): readonly string[] {
  const { paths } = (additionalData ?? {}) as { readonly paths?: unknown };
  return Array.isArray(paths) ? paths.filter((path) => typeof path === 'string') : [];
}
