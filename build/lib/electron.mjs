/** Locates the Electron executable. */
import fs from 'node:fs';
import path from 'node:path';
import { downloadElectron } from './download-electron.mjs';
import { ROOT } from './install.mjs';

const PACKAGE = path.join(ROOT, 'node_modules', 'electron');
/** Electron's installer writes this file after it has unpacked everything. */
const COMPLETION_FILE = path.join(PACKAGE, 'path.txt');

function getExecutableName() {
  if (process.platform === 'darwin') return 'Electron.app/Contents/MacOS/Electron';
  return process.platform === 'win32' ? 'electron.exe' : 'electron';
}

/** Returns whether a graphical display is available. */
export function hasDisplay() {
  return process.platform !== 'linux' || Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY);
}

/** Returns the path of the installed Electron executable, or undefined. Never downloads. */
export function findInstalledElectron() {
  const override = process.env.ELECTRON_OVERRIDE_DIST_PATH;
  const folder = override ?? path.join(PACKAGE, 'dist');
  const executable = path.join(folder, getExecutableName());
  const isComplete = override !== undefined || fs.existsSync(COMPLETION_FILE);
  return isComplete && fs.existsSync(executable) ? executable : undefined;
}

/** Returns the `executable`, downloading it if necessary, or the `reason` why there is none. */
export async function findElectron() {
  const installed = findInstalledElectron();
  if (installed !== undefined) return { executable: installed };
  if (process.env.ELECTRON_OVERRIDE_DIST_PATH) {
    return {
      reason: `there is no Electron in ELECTRON_OVERRIDE_DIST_PATH (${process.env.ELECTRON_OVERRIDE_DIST_PATH})`,
    };
  }
  for (const leftover of [COMPLETION_FILE, path.join(PACKAGE, 'dist')])
    await fs.promises.rm(leftover, { recursive: true, force: true });
  const reason = await downloadElectron();
  return reason === undefined ? { executable: path.join(PACKAGE, 'dist', getExecutableName()) } : { reason };
}
