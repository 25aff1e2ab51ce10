import { type ChildProcess, spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { copyRecursively, removeRecursively } from '../support/system/files.ts';
import { APPLICATION, test as base, createDesktopEnvironment, ROOT } from './desktop-window.ts';

const LAUNCH = `import('./build/lib/launch.mjs').then(({ launch }) => launch(process.argv.slice(1))).then(process.exit)`;

/** A copy of the built application, which a test can break. */
interface Checkout {
  /** Inserts code at the start of a file in dist/. */
  prepend(file: string, code: string): void;
  remove(file: string): void;
  /** Runs what `npm start` runs after the build, and returns a function that reads its standard output. */
  start(...args: string[]): () => string;
}

const test = base.extend<{ checkout: Checkout }>({
  checkout: async ({ desktop }, use) => {
    copyRecursively(path.join(APPLICATION, 'dist'), desktop.path('dist'));
    for (const name of ['build/lib', 'package.json'])
      copyRecursively(path.join(ROOT, name), desktop.path(name));
    fs.symlinkSync(path.join(ROOT, 'node_modules'), desktop.path('node_modules'), 'junction');
    const resolve = (file: string) => desktop.path('dist', file);
    const prepend = (file: string, code: string) =>
      fs.writeFileSync(resolve(file), `${code};\n${fs.readFileSync(resolve(file))}`);
    // The fallback to the browser would reject --user-data-dir.
    prepend(
      'main.cjs',
      `require('electron').app.setPath('userData', ${JSON.stringify(desktop.path('user'))})`,
    );
    let child: ChildProcess | undefined;
    let closed: Promise<unknown> | undefined;
    await use({
      prepend,
      remove: (file) => removeRecursively(resolve(file)),
      start(...args) {
        child = spawn(process.execPath, ['-e', LAUNCH, '--', '--no-open', '--port=0', ...args], {
          cwd: desktop.folder,
          env: createDesktopEnvironment(desktop.path('home')),
          stdio: ['ignore', 'pipe', 'ignore'],
        });
        closed = new Promise((done) => child?.once('close', done));
        const chunks: Buffer[] = [];
        child.stdout?.on('data', (chunk) => chunks.push(chunk));
        return () => chunks.join('');
      },
    });
    child?.kill();
    await closed;
  },
});

function findPageScript(): string {
  const html = fs.readFileSync(path.join(ROOT, 'dist/renderer/index.html'), 'utf8');
  return path.join('renderer', /<script .*src="(.+?)"/.exec(html)?.[1] ?? '');
}

const FAILURES: readonly (readonly [string, (checkout: Checkout) => void, RegExp])[] = [
  [
    'the preload script throws',
    ({ prepend }) => prepend('preload.cjs', 'throw new Error("x")'),
    /the preload script failed \(Error: x\)/,
  ],
  [
    "the page's script is missing",
    ({ remove }) => remove(findPageScript()),
    /could not be loaded \(.+\.js\)/,
  ],
  [
    "the page's script throws",
    ({ prepend }) => prepend(findPageScript(), 'throw new Error("x")'),
    /did not connect to the lab \(Uncaught Error: x\)/,
  ],
  [
    'Electron lacks a function',
    ({ prepend }) => prepend('main.cjs', 'require("electron").app.commandLine.appendSwitch = undefined'),
    /appendSwitch is not a function/,
  ],
];

for (const [title, breakCheckout, reason] of FAILURES) {
  test(`prints the reason and a browser address if ${title}`, {
    tag: title === 'the preload script throws' ? '@long' : [],
  }, async ({ checkout, desktop }) => {
    breakCheckout(checkout);
    const readOutput = checkout.start();
    await expect.poll(readOutput, { timeout: 120_000 }).toMatch(/^broker /m);
    expect(/^No desktop window: .+/m.exec(readOutput())?.[0]).toMatch(reason);
    // If the desktop's lab still held this folder, the browser's would be temporary.
    expect(readOutput()).toContain(`data ${desktop.path('home')}`);
    expect((await fetch(/^open (.+)/m.exec(readOutput())?.[1] ?? '')).status).toBe(200);
  });
}

const CRASHES = [
  ['status 5', 'process.reallyExit(5)'],
  // Windows has no signals, and reports a crash as an exit status.
  ...(process.platform === 'win32' ? [] : [['SIGKILL', "process.kill(process.pid, 'SIGKILL')"]]),
];

for (const [cause, crash] of CRASHES)
  test(`offers the browser if Electron ends with ${cause} after the window has opened`, async ({
    checkout,
  }) => {
    checkout.prepend(
      'main.cjs',
      `process.stderr.write = (text) => {
        require('node:fs').writeSync(2, text);
        if (text.includes(process.env.FENCEPOST_STARTED_TOKEN)) ${crash};
      }`,
    );
    await expect.poll(checkout.start()).toMatch(new RegExp(`^.+${cause}.+npm start -- --browser`, 'm'));
  });

test('reports a slow page, and starts once it has loaded', async ({ checkout }) => {
  checkout.prepend(
    'main.cjs',
    `require(${JSON.stringify(path.join(ROOT, 'test/electron/late-page.cjs'))});
    process.stderr.write = (text) => console.log(text.replace(process.env.FENCEPOST_STARTED_TOKEN, 'started'))`,
  );
  await expect
    .poll(checkout.start('--test-slow'))
    .toMatch(/^closed The window is still loading$.+^started$/ms);
});
