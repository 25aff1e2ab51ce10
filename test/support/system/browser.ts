import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import chromium from '@sparticuz/chromium';
import { type LaunchOptions, chromium as playwrightChromium } from 'playwright';
import { removeRecursively } from '#core/platform/node/remove.ts';
import { repositoryPath } from './files.ts';

const CHROMIUM_FOLDER = repositoryPath('node_modules/.cache/chromium');
/** Replaces the package's own, which names folders that all users share. */
const FONT_CONFIG =
  '<fontconfig><dir prefix="relative">.</dir><cachedir prefix="xdg">fontconfig</cachedir></fontconfig>';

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
 * Unpacks the Chromium from npm, with its fonts and libraries, unless `folder` exists. The package unpacks only into the temporary
 * directory and accepts any file that it finds there, so it runs in a staging folder, which is renamed when it is complete.
 */
export async function unpackChromium(folder: string): Promise<void> {
  if (fs.existsSync(folder)) return;
  fs.mkdirSync(path.dirname(folder), { recursive: true });
  const staging = fs.mkdtempSync(`${folder}-`);
  // The last variable makes the package extract its own copies of shared libraries that minimal systems lack.
  const variables = { TMPDIR: staging, AWS_EXECUTION_ENV: 'AWS_Lambda_nodejs20.x' };
  const original = { ...process.env };
  Object.assign(process.env, variables);
  try {
    await chromium.executablePath();
    fs.writeFileSync(path.join(staging, 'fonts', 'fonts.conf'), FONT_CONFIG);
    // Another test run may have finished first.
    if (!fs.existsSync(folder)) fs.renameSync(staging, folder);
  } finally {
    for (const name of Object.keys(variables)) delete process.env[name];
    Object.assign(process.env, original);
    removeRecursively(staging);
  }
}

/**
 * Returns Playwright's launch options for UI tests: the Chromium from npm on Linux x64, otherwise an installed browser or Playwright's.
 * Without any, there is no `executablePath`.
 */
export async function getLaunchOptions(): Promise<LaunchOptions> {
  // An emulated GPU would cost a fifth of the tests' processor time.
  const args = ['--no-sandbox', '--disable-gpu', '--disable-software-rasterizer'];
  if (process.platform !== 'linux' || os.arch() !== 'x64') {
    const candidates = [...listSystemBrowsers(), playwrightChromium.executablePath()];
    const executablePath = candidates.find((candidate) => fs.existsSync(candidate));
    return executablePath === undefined ? { args } : { args, executablePath };
  }
  await unpackChromium(CHROMIUM_FOLDER);
  const env = {
    ...process.env,
    FONTCONFIG_PATH: `${CHROMIUM_FOLDER}/fonts`,
    LD_LIBRARY_PATH: `${CHROMIUM_FOLDER}/al2023/lib`,
    // Chromium adds this variable after starting its threads, and one of them can crash in `getenv` at that moment.
    FC_FONTATIONS: '1',
  };
  return { args, env, executablePath: `${CHROMIUM_FOLDER}/chromium` };
}
