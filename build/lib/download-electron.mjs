/** Downloads the Electron binary. Electron's own installer prints nothing for 30 s, has no timeout and omits the cause of a failure. */
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from './install.mjs';
import { onInterruption } from './interruption.mjs';
import { findLoadFailure } from './native-tools.mjs';

const INSTALLER = path.join(ROOT, 'node_modules', 'electron', 'install.js');
const UNPACKER = '@electron-internal/extract-zip';
/** Limits the time without any data. A slow download may take as long as it needs. */
const STALL_TIMEOUT_MS = 30_000;
const UNPACK_TIMEOUT_MS = 300_000;
const PROGRESS_STEP_PERCENT = 10;

/** Downloads and unpacks Electron, printing progress. Returns the reason for a failure, or undefined on success. */
export async function downloadElectron() {
  const failure = await findLoadFailure(UNPACKER);
  if (failure !== undefined) return `Electron cannot be unpacked: ${failure}`;
  console.error(
    'Downloading Electron, about 150 MB. To skip this, press Ctrl-C and run "npm start -- --browser".',
  );
  const stopListening = onInterruption();
  try {
    await downloadToCache().finally(stopListening);
  } catch (error) {
    const cause = error.cause?.message || error.cause?.code || error.message;
    return `Electron could not be downloaded (${cause}); if you use a proxy, set HTTPS_PROXY and ELECTRON_GET_USE_PROXY=1`;
  }
  console.error('Unpacking Electron …');
  const { status, stderr, error } = spawnSync(process.execPath, [INSTALLER], {
    encoding: 'utf8',
    env: { ...process.env, npm_config_arch: process.arch },
    timeout: UNPACK_TIMEOUT_MS,
  });
  if (status === 0) return undefined;
  return `Electron could not be unpacked (${error?.message ?? stderr.trim().split('\n')[0]})`;
}

/** Fills the installer's cache, using the installer's own downloader and checksums. */
async function downloadToCache() {
  const fromInstaller = createRequire(INSTALLER);
  const { downloadArtifact } = await import(pathToFileURL(fromInstaller.resolve('@electron/get')));
  const stalled = new AbortController();
  const timer = setTimeout(
    () => stalled.abort(new Error(`no data for ${STALL_TIMEOUT_MS / 1000} s`)),
    STALL_TIMEOUT_MS,
  );
  let printedPercent = 0;
  const getProgressCallback = ({ percent: fraction, transferred }) => {
    timer.refresh();
    const percent = Math.floor((fraction * 100) / PROGRESS_STEP_PERCENT) * PROGRESS_STEP_PERCENT;
    if (percent > printedPercent) console.error(`  ${percent}% (${Math.round(transferred / 1e6)} MB)`);
    printedPercent = percent;
  };
  await downloadArtifact({
    artifactName: 'electron',
    version: fromInstaller('./package.json').version,
    checksums: fromInstaller('./checksums.json'),
    cacheRoot: process.env.electron_config_cache,
    platform: process.platform,
    arch: process.arch,
    downloadOptions: { quiet: true, signal: stalled.signal, getProgressCallback },
  }).finally(() => clearTimeout(timer));
}
