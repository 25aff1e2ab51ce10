import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import chromium from '@sparticuz/chromium';
import { chromium as playwrightChromium } from 'playwright';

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
 * Unpacks the Chromium from npm into the temporary directory, where the package expects its fonts and libraries. The package
 * accepts a truncated file as unpacked, so it runs in a staging folder, from which the executable is moved last.
 */
async function unpackChromium(): Promise<string> {
  const target = os.tmpdir();
  const executable = path.join(target, 'fencepost-chromium');
  if (fs.existsSync(executable)) return executable;
  const staging = fs.mkdtempSync(`${executable}-`);
  process.env['TMPDIR'] = staging;
  try {
    const unpacked = await chromium.executablePath();
    for (const name of fs.readdirSync(staging, { recursive: true, encoding: 'utf8' })) {
      const file = path.join(staging, name);
      if (fs.lstatSync(file).isDirectory()) fs.mkdirSync(path.join(target, name), { recursive: true });
      else if (file !== unpacked) fs.renameSync(file, path.join(target, name));
    }
    fs.renameSync(unpacked, executable);
    return executable;
  } finally {
    process.env['TMPDIR'] = target;
    fs.rmSync(staging, { recursive: true, force: true });
  }
}

/** Returns the browser for UI tests: the Chromium from npm on Linux x64, otherwise an installed one or Playwright's, if any. */
export async function browserExecutable(): Promise<string | undefined> {
  if (process.platform === 'linux' && os.arch() === 'x64') {
    // Makes the package extract its own copies of shared libraries that minimal systems lack.
    process.env['AWS_EXECUTION_ENV'] ??= 'AWS_Lambda_nodejs20.x';
    // Chromium adds this variable after starting its threads, and one of them can crash in `getenv` at that moment.
    process.env['FC_FONTATIONS'] ??= '1';
    return unpackChromium();
  }
  return [...listSystemBrowsers(), playwrightChromium.executablePath()].find((candidate) =>
    fs.existsSync(candidate),
  );
}

/** Returns Playwright's launch options for UI tests. An emulated GPU would cost a fifth of their processor time. */
export async function getLaunchOptions(): Promise<{ args: string[]; executablePath?: string }> {
  const executablePath = await browserExecutable();
  const args = ['--no-sandbox', '--disable-gpu', '--disable-software-rasterizer'];
  return executablePath === undefined ? { args } : { args, executablePath };
}
