/** Drives the packaged application. Its fuses disable the Node inspector that `_electron` needs, so this uses the DevTools port. */
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { createDesktopEnvironment } from '../electron/desktop-window.ts';
import { DevToolsApp } from '../electron/devtools-app.ts';

const RELEASE = fileURLToPath(new URL('../../release', import.meta.url));

/** Returns the executable in FENCEPOST_APP, such as an installed one, or else the unpacked one in release/. */
export function findPackagedExecutable(): string {
  const arch = process.arch === 'x64' ? '' : `-${process.arch}`;
  const unpacked: Partial<Record<NodeJS.Platform, string>> = {
    darwin: `mac${arch}/Fencepost.app/Contents/MacOS/Fencepost`,
    win32: `win${arch}-unpacked/Fencepost.exe`,
  };
  const executable =
    process.env['FENCEPOST_APP'] ||
    path.join(RELEASE, unpacked[process.platform] ?? `linux${arch}-unpacked/fencepost`);
  if (!fs.existsSync(executable))
    throw new Error(`${executable} does not exist. Run "npm run package" first.`);
  return fs.realpathSync(executable);
}

/** One run of the packaged application. */
export class PackagedApp extends DevToolsApp {
  /** Starts the application with `home` as the user's home directory. */
  constructor(home: string, args: readonly string[] = [], executable = findPackagedExecutable()) {
    const options = [
      '--remote-debugging-port=0',
      '--lang=en-US',
      `--user-data-dir=${path.join(home, 'user')}`,
    ];
    // Chromium's sandbox does not run as root.
    if (process.getuid?.() === 0) options.push('--no-sandbox');
    // The application must not need an installed Node. On Windows it needs taskkill.
    const PATH = process.platform === 'win32' ? `${process.env['SystemRoot']}\\System32` : home;
    const env = { ...createDesktopEnvironment(home), PATH };
    for (const profile of ['.profile', '.zlogin']) fs.writeFileSync(path.join(home, profile), 'PATH=$HOME');
    super(spawn(executable, [...options, ...args], { env, stdio: ['ignore', 'ignore', 'pipe'] }));
  }
}

/**
 * Reloads the page and returns a function that calls the lab through the page's MessagePort. It replaces the native save dialog,
 * which cannot be stubbed in a packaged application.
 */
export async function connectToLab(page: Page) {
  await page.addInitScript(
    `addEventListener('message', ({ ports }) => { globalThis.labPort ??= ports[0]; })`,
  );
  await page.reload();
  await page.waitForSelector('nav');
  // Far above the IDs of the page's own calls.
  let lastId = 1e9;
  return async <N extends CallName>(name: N, input: InputOf<N>): Promise<OutputOf<N>> => {
    const response = await page.evaluate(
      (json) =>
        new Promise<{ readonly ok: boolean; readonly value: unknown }>((resolve) => {
          const { labPort } = globalThis as unknown as { labPort: MessagePort };
          const call = JSON.parse(json);
          labPort.addEventListener('message', ({ data }) => {
            if (data.kind === 'response' && data.id === call.id) resolve(data);
          });
          labPort.postMessage(call);
        }),
      JSON.stringify({ kind: 'call', id: ++lastId, name, input }),
    );
    if (!response.ok) throw new Error(`${name} failed: ${JSON.stringify(response)}`);
    return response.value as OutputOf<N>;
  };
}
