/** Detects an outdated build. Compares content hashes, because modification times are meaningless after a checkout. */
import { fork } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from './install.mjs';
import { EXIT_INTERRUPTED, onInterruption } from './interruption.mjs';

const SOURCES = [
  'core',
  'electron',
  'renderer',
  'build',
  'docs/examples',
  'NOTICE',
  'package-lock.json',
  'package.json',
];
const STAMP_FILE = path.join(ROOT, 'dist', '.built-from');

function* walkFiles(entry) {
  const full = path.join(ROOT, entry);
  if (!fs.existsSync(full)) return;
  if (!fs.statSync(full).isDirectory()) {
    yield entry;
    return;
  }
  for (const child of fs.readdirSync(full).sort()) yield* walkFiles(path.join(entry, child));
}

function hashSources() {
  const hash = createHash('sha256');
  for (const source of SOURCES) {
    for (const file of walkFiles(source)) hash.update(file).update(fs.readFileSync(path.join(ROOT, file)));
  }
  return hash.digest('hex');
}

/** Returns whether the sources have changed since the last build. */
export function isBuildStale() {
  return !fs.existsSync(STAMP_FILE) || fs.readFileSync(STAMP_FILE, 'utf8') !== hashSources();
}

/**
 * Installs and builds if necessary, and exits if that fails. It uses a child process, which returns the bundler's memory and stops npm
 * even if this process is killed.
 */
export async function buildIfStale() {
  const child = fork(path.join(ROOT, 'build', 'build.mjs'), ['--if-stale'], { execArgv: [] });
  let isInterrupted = false;
  const stopListening = onInterruption(() => {
    isInterrupted = true;
    if (child.connected) child.disconnect();
  });
  const [status] = await once(child, 'exit').finally(stopListening);
  if (isInterrupted) process.exit(EXIT_INTERRUPTED);
  if (status !== 0) process.exit(status ?? 1);
}

/** Marks dist/ as incomplete, so that an interrupted build is repeated. */
export function markStale() {
  if (fs.existsSync(STAMP_FILE)) fs.unlinkSync(STAMP_FILE);
}

/** Records the hash of the current sources in dist/. */
export function markBuilt() {
  fs.writeFileSync(STAMP_FILE, hashSources());
}
