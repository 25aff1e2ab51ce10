import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect } from '@playwright/test';
import { ENDINGS, expectCleanEnding, expectSavedRun } from '../e2e/npm-start.ts';
import { createDesktopEnvironment, ROOT, test } from './desktop-window.ts';
import { DevToolsApp } from './devtools-app.ts';

for (const { title, tag, end } of ENDINGS)
  test(`the desktop application saves the run after ${title}`, { tag }, ({ desktop }) =>
    expectCleanEnding(end, {
      args: ['--remote-debugging-port=0', '--lang=en-US', `--user-data-dir=${desktop.path('user')}`],
      env: createDesktopEnvironment(desktop.path('home')),
      openPage: (npm) => new DevToolsApp(npm).connect(),
    }),
  );

for (const event of ['query-session-end', 'shutdown'])
  test(`delays the system's ${event} to save the run`, async ({ desktop }) => {
    const { app, labPage } = await desktop.start();
    await labPage.openSandbox();
    await (await labPage.addProducer()).press('Send');
    const closed = app.waitForEvent('close');
    const delays = await app.evaluate(({ BrowserWindow, powerMonitor }, name) => {
      let count = 0;
      const emitter = name === 'shutdown' ? powerMonitor : BrowserWindow.getAllWindows()[0];
      emitter?.emit(name, { preventDefault: () => count++ });
      return count;
    }, event);
    expect(delays).toBe(1);
    await closed;
    expectSavedRun(desktop.path('data'));
  });

test('npm start exits with the error of an invalid option, without a dialog', async ({ desktop }) => {
  const args = ['build/start.mjs', '--brokers=7', `--user-data-dir=${desktop.path('user')}`];
  const started = promisify(execFile)(process.execPath, args, {
    cwd: ROOT,
    env: createDesktopEnvironment(desktop.path('home')),
  });
  await expect(started).rejects.toMatchObject({ code: 2, stderr: expect.stringContaining('--brokers') });
});
