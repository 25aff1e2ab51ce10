import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import chromium from '@sparticuz/chromium';

/** Returns the standard install locations of Chrome, Edge and Chromium on this system. */
function listSystemBrowsers(): readonly string[] {
  if (process.platform === 'win32') {
    const roots = ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].flatMap(
      (name) => process.env[name] ?? [],
    );
    const programs = ['Google/Chrome/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'];
    return programs.flatMap((program) => roots.map((root) => path.win32.join(root, program)));
  }
  if (process.platform === 'darwin') {
    return ['Google Chrome', 'Microsoft Edge', 'Chromium'].flatMap((name) =>
      ['', os.homedir()].map((root) => `${root}/Applications/${name}.app/Contents/MacOS/${name}`),
    );
  }
  return ['chromium', 'chromium-browser', 'google-chrome', 'microsoft-edge'].map(
    (name) => `/usr/bin/${name}`,
  );
}

/**
 * Returns the browser for UI tests: the Chromium from npm on Linux x64, otherwise an installed one. If there is none, returns
 * undefined and Playwright uses its own (`npx playwright install chromium`).
 */
export async function browserExecutable(): Promise<string | undefined> {
  if (process.platform === 'linux' && process.arch === 'x64') {
    // Makes the package extract its own copies of shared libraries that minimal systems lack.
    process.env['AWS_EXECUTION_ENV'] ??= 'AWS_Lambda_nodejs20.x';
    // Chromium adds this variable after starting its threads, and one of them can crash in `getenv` at that moment.
    process.env['FC_FONTATIONS'] ??= '1';
    return chromium.executablePath();
  }
  return listSystemBrowsers().find((candidate) => fs.existsSync(candidate));
}

/** Returns Playwright's launch options for UI tests. An emulated GPU would cost a fifth of their processor time. */
export async function getLaunchOptions(): Promise<{ args: string[]; executablePath?: string }> {
  const executablePath = await browserExecutable();
  const args = ['--no-sandbox', '--disable-gpu', '--disable-software-rasterizer'];
  return executablePath === undefined ? { args } : { args, executablePath };
}
