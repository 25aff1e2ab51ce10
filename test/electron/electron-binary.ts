import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const PACKAGE = fileURLToPath(new URL('../../node_modules/electron', import.meta.url));

/** Finds the Electron executable in ELECTRON_OVERRIDE_DIST_PATH or node_modules. Never downloads. */
export function findElectronExecutable(): string | undefined {
  const folder = process.env['ELECTRON_OVERRIDE_DIST_PATH'] ?? path.join(PACKAGE, 'dist');
  const names = ['electron', 'electron.exe', 'Electron.app/Contents/MacOS/Electron'];
  return names.map((name) => path.join(folder, name)).find((candidate) => fs.existsSync(candidate));
}

/** Returns why Electron tests cannot run on this machine, or undefined if they can. */
export function getSkipReason(): string | undefined {
  if (findElectronExecutable() === undefined)
    return 'no Electron binary: set ELECTRON_OVERRIDE_DIST_PATH, or install one';
  const hasDisplay =
    process.platform !== 'linux' || Boolean(process.env['DISPLAY'] ?? process.env['WAYLAND_DISPLAY']);
  return hasDisplay ? undefined : 'no display: run under xvfb-run';
}
