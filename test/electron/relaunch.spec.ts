/** A launch that arrives while the previous instance is still saving its run. */
import fs from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { expectSavedRun } from '../e2e/npm-start.ts';
import { LabPage } from '../e2e/pages/lab-page.ts';
import { SourceMenu } from '../e2e/pages/source-menu.ts';
import { type Desktop, FIXTURES, LOG_DIRECTORY, test } from './desktop-window.ts';
import { DevToolsApp } from './devtools-app.ts';

const HOLD_SAVE = fileURLToPath(new URL('hold-save.cjs', import.meta.url));
const SLOW_LOCK_REQUEST = fileURLToPath(new URL('slow-lock-request.cjs', import.meta.url));
const SNAPSHOT = path.join(FIXTURES, 'snapshots/fencing-replay.fence');

type Ending = 'closing the window' | 'Quit' | 'a system shutdown';

/** Set in the main process by hold-save.cjs. */
declare const heldSave: { isHeld: boolean; launches: ReadonlySet<string>; release(): void };

/** Sends a record and starts to quit. The save does not end until `finish` is called. */
async function startQuitting(desktop: Desktop, ending: Ending) {
  const window = await desktop.start({ before: ['-r', HOLD_SAVE] });
  const { app, labPage } = window;
  await labPage.openSandbox();
  await (await labPage.addProducer()).press('Send');
  await window.stubMessageBoxes();
  await app.evaluate(({ app: first, BrowserWindow, powerMonitor }, how) => {
    if (how === 'closing the window') BrowserWindow.getAllWindows()[0]?.close();
    else if (how === 'Quit') first.quit();
    else powerMonitor.emit('shutdown');
  }, ending);
  await expect.poll(() => app.evaluate(() => heldSave.isHeld)).toBe(true);
  return {
    app,
    /** Waits for `count` launches with different paths. */
    waitForLaunches: (count: number) =>
      expect.poll(() => app.evaluate(() => heldSave.launches.size)).toBe(count),
    async finish() {
      expect.soft(await window.listMessageBoxes()).toEqual([]);
      const closed = app.waitForEvent('close');
      await app.evaluate(() => void setImmediate(heldSave.release));
      await closed;
      expectSavedRun(desktop.path('data'));
    },
  };
}

for (const ending of ['closing the window', 'Quit'] as const)
  test(`opens one window with the files of all launches that follow ${ending}`, {
    tag: ending === 'Quit' ? '@long' : [],
  }, async ({ desktop }) => {
    const first = await startQuitting(desktop, ending);
    const launches = [SNAPSHOT, LOG_DIRECTORY].map(
      (file) =>
        new DevToolsApp(
          desktop.spawn({
            before: ['-r', SLOW_LOCK_REQUEST],
            args: ['--remote-debugging-port=0', path.basename(file)],
            cwd: path.dirname(file),
          }),
        ),
    );
    await first.waitForLaunches(2);
    await first.finish();
    expect(fs.existsSync(desktop.path('user', 'overlapped')), 'two requests overlapped').toBe(false);

    const listRunning = () => launches.filter((launch) => launch.process.exitCode === null);
    await expect.poll(() => listRunning().length).toBe(1);
    const [running] = listRunning() as [DevToolsApp];
    const page = await running.connect();
    const sources = new SourceMenu(page);
    await expect(sources.selected('data').or(sources.selected(path.basename(SNAPSHOT)))).toBeVisible();
    await sources.expectOpened(['data', path.basename(SNAPSHOT)]);
    const ui = new LabPage(page);
    await ui.openSandbox();
    await expect(ui.button('Open that run')).toBeVisible();
    // The new instance is not taken for one that is quitting.
    expect((await desktop.run()).status).toBe(0);
    await running.quit();
    expect(launches.map((launch) => launch.process.exitCode)).toEqual([0, 0]);
  });

for (const [when, days] of [
  ['yesterday', -1],
  ['before the clock was set back', 1],
] as const)
  test(`does not wait for a save that began ${when}`, async ({ desktop }) => {
    // Chromium reports a running instance and a folder that cannot be written in the same way.
    await desktop.start();
    const marker = desktop.path('user', 'fencepost-quitting');
    const time = new Date(Date.now() + days * 86_400_000);
    fs.writeFileSync(marker, '');
    fs.utimesSync(marker, time, time);
    const launch = desktop.spawn({});
    const errors = text(launch.stderr as NodeJS.ReadableStream);
    await expect.poll(() => launch.exitCode).toBe(0);
    expect((await errors).match(/^Fencepost.+/gm)).toEqual([
      expect.stringMatching(/already running.+profile folder.+temporary folder/),
    ]);
  });

// On macOS, a launch sends these events to the running process instead of starting another.
const MAC_LAUNCHES = [
  { ending: 'closing the window', files: [SNAPSHOT, LOG_DIRECTORY], relaunches: true },
  { ending: 'Quit', files: [], relaunches: true },
  { ending: 'a system shutdown', files: [SNAPSHOT], relaunches: false },
] as const;

for (const { ending, files, relaunches } of MAC_LAUNCHES)
  test(`${relaunches ? 'starts' : 'does not start'} again if macOS activates it after ${ending}`, async ({
    desktop,
  }) => {
    const { app, finish } = await startQuitting(desktop, ending);
    let output = '';
    app.process().stdout?.on('data', (chunk) => (output += chunk));
    await app.evaluate(({ app: first }, paths) => {
      first.relaunch = (options) => void requireInMain('node:fs').writeSync(1, JSON.stringify(options?.args));
      for (const file of paths) first.emit('open-file', { preventDefault: () => undefined }, file);
      if (paths.length === 0) first.emit('activate');
    }, files);
    const appPath = await app.evaluate(({ app: first }) => first.getAppPath());
    await finish();
    expect(output).toBe(relaunches ? JSON.stringify([appPath, ...files]) : '');
  });
