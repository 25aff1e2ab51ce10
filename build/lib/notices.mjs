/** Generates dist/THIRD-PARTY-NOTICES.txt from the packages that are bundled or shipped. */
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from './install.mjs';

const LICENSES_FILE = 'licenses.json';
const INTRODUCTION = `Fencepost includes the following third-party software and fonts.

The desktop application also includes Electron and Chromium. Their notices are in
LICENSE.electron.txt and LICENSES.chromium.html, in the application's folder.`;

/** Runs a Vite build and returns the `{ name, version, identifier, text }` of each package in its output. */
export async function buildWithLicenses(config) {
  const { build, mergeConfig } = await import('vite');
  await build(mergeConfig(config, { build: { license: { fileName: LICENSES_FILE } } }));
  const file = path.join(config.build.outDir, LICENSES_FILE);
  const licenses = JSON.parse(fs.readFileSync(file, 'utf8'));
  fs.unlinkSync(file);
  return licenses;
}

function readManifest(directory) {
  return JSON.parse(fs.readFileSync(path.join(directory, 'package.json'), 'utf8'));
}

/** Returns the licence of an installed package. */
export function readLicense(name) {
  const directory = path.join(ROOT, 'node_modules', name);
  const { version, license } = readManifest(directory);
  const file = fs.readdirSync(directory).find((candidate) => /^licen[cs]e/i.test(candidate));
  const text = file && fs.readFileSync(path.join(directory, file), 'utf8').trim();
  return { name, version, identifier: license, text };
}

/** Returns the title and the licence text of a package. */
export function formatNotice({ name, version, identifier, text }) {
  if (!identifier && !text) throw new Error(`${name} declares no licence, so it cannot be shipped.`);
  const title = `${name} ${version}${identifier ? ` (${identifier})` : ''}`;
  return `${title}\n\n${text ?? 'The package contains no licence text.'}`;
}

/**
 * Writes the notices for the `bundled` packages and the native addons.
 *
 * @throws {Error} If a package declares no licence.
 */
export function writeNotices(bundled) {
  const addons = Object.keys(readManifest(ROOT).dependencies).map(readLicense);
  const notices = new Set([...bundled, ...addons].map(formatNotice).sort());
  const text = [INTRODUCTION, ...notices].join(`\n\n${'-'.repeat(80)}\n\n`);
  fs.writeFileSync(path.join(ROOT, 'dist', 'THIRD-PARTY-NOTICES.txt'), `${text}\n`);
}
