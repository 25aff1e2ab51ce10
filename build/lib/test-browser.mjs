/** Finds the browser for the tests, and installs one if there is none. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { chromium } from 'playwright';
import { resolveTool } from './test-runners.mjs';

const LINUX_COMMANDS = [
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
  'chromium',
  'chromium-browser',
];
/** Limits the time without any data. Playwright tries five times, and by default waits 30 s each time. */
const STALL_TIMEOUT_MS = 5_000;

/** Returns the executable of an installed Chrome, Edge or Chromium, otherwise that of Playwright's download, otherwise undefined. */
export function findBrowser() {
  const installed = listSystemBrowsers().find((file) => fs.existsSync(file) && !isSnap(file));
  if (installed !== undefined) return installed;
  const downloaded = chromium.executablePath();
  if (!fs.existsSync(downloaded)) return undefined;
  // On Linux, the download needs libraries that a minimal system lacks.
  return process.platform !== 'linux' || spawnSync(downloaded, ['--version']).status === 0
    ? downloaded
    : undefined;
}

/** Unless there is a browser, downloads Playwright's or, as root on Debian, installs the system's. A failure is only reported. */
export function installBrowserIfNeeded() {
  if (findBrowser() !== undefined) return;
  downloadChromium();
  if (findBrowser() === undefined && isRootOnDebian()) installDebianChromium();
  if (findBrowser() === undefined)
    console.error('The browser tests will be skipped. To run them, install Chrome, Edge or Chromium.');
}

function listSystemBrowsers() {
  if (process.platform === 'win32') {
    const roots = ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].flatMap(
      (name) => process.env[name] ?? [],
    );
    return [
      'Google/Chrome/Application/chrome.exe',
      'Microsoft/Edge/Application/msedge.exe',
      'Chromium/Application/chrome.exe',
    ].flatMap((program) => roots.map((root) => path.win32.join(root, program)));
  }
  if (process.platform === 'darwin') {
    return ['Google Chrome', 'Microsoft Edge', 'Chromium'].flatMap((name) =>
      ['', os.homedir()].map((root) => `${root}/Applications/${name}.app/Contents/MacOS/${name}`),
    );
  }
  const folders = process.env.PATH?.split(path.delimiter) ?? [];
  return LINUX_COMMANDS.flatMap((name) => folders.map((folder) => path.resolve(folder, name)));
}

/** A snap has its own /tmp, so it cannot open the tests' files. Ubuntu's `chromium-browser` is a script that starts the snap. */
function isSnap(file) {
  return (
    file.includes('/snap/bin/') ||
    (file.endsWith('chromium-browser') && fs.readFileSync(file).includes('/snap/bin/'))
  );
}

function downloadChromium() {
  console.error("No Chrome, Edge or Chromium was found. Downloading Playwright's Chromium for the tests.");
  const { status, stderr } = spawnSync(
    process.execPath,
    [resolveTool('playwright'), 'install', '--no-shell', '--no-remove', 'chromium'],
    {
      encoding: 'utf8',
      env: { PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: String(STALL_TIMEOUT_MS), ...process.env },
      stdio: ['ignore', 'inherit', 'pipe'],
    },
  );
  // Each attempt prints its stack trace.
  if (status !== 0) console.error(`The download failed. ${/^\w*Error: (.*)/m.exec(stderr)?.[1] ?? stderr}`);
  else if (findBrowser() === undefined)
    console.error('It does not start. "npx playwright install-deps chromium" installs its libraries.');
}

/** Ubuntu also has apt, but its Chromium is a snap. */
function isRootOnDebian() {
  const file = '/etc/os-release';
  return (
    process.getuid?.() === 0 && fs.existsSync(file) && /^ID=debian$/m.test(fs.readFileSync(file, 'utf8'))
  );
}

function installDebianChromium() {
  console.error("Installing Debian's package chromium on this system (apt-get install chromium).");
  const options = {
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    stdio: ['ignore', 'ignore', 'inherit'],
  };
  // The installation can succeed even if one of the sources could not be updated.
  spawnSync('apt-get', ['update'], options);
  spawnSync('apt-get', ['install', '--yes', '--no-install-recommends', '--no-remove', 'chromium'], options);
}
