/**
 * Builds the application and packages it into release/ for this system and architecture.
 *
 *   npm run package           the installers
 *   npm run package -- dir    only the named electron-builder targets; `dir` is the unpacked application
 *   npm run package -- cli    an npm tarball of the command line, for any system
 *
 * Packages the Electron in ELECTRON_OVERRIDE_DIST_PATH, or else downloads the pinned version. An older one gets the tests' lowered build.
 */
import { execFileSync, execSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { createPackageConfig } from './electron-builder.mjs';
import { findElectron } from './lib/electron.mjs';
import { ROOT } from './lib/install.mjs';
import { buildIfStale } from './lib/stale.mjs';
import { prepareApplication } from './old-electron/lowered-build.mjs';

function fail(message) {
  console.error(`\nPackaging failed: ${message}`);
  process.exit(1);
}

async function selectElectron() {
  const electronDist = process.env.ELECTRON_OVERRIDE_DIST_PATH;
  if (!electronDist) {
    const { devDependencies } = JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8'));
    return { electronVersion: devDependencies.electron };
  }
  const { executable, reason } = await findElectron();
  if (executable === undefined) fail(reason);
  const version = execFileSync(executable, ['-p', 'process.versions.electron'], {
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    encoding: 'utf8',
  });
  return { electronDist, electronVersion: version.trim() };
}

/** Writes the files that package.json lists into a tarball in release/, and returns its path. */
function packCli() {
  fs.mkdirSync(path.join(ROOT, 'release'), { recursive: true });
  try {
    const command = 'npm pack --ignore-scripts --loglevel=error --pack-destination=release';
    return path.join(ROOT, 'release', execSync(command, { cwd: ROOT, encoding: 'utf8' }).trim());
  } catch (error) {
    return fail(error.message);
  }
}

await buildIfStale();

const targets = process.argv.slice(2).filter((target) => target !== 'cli');
if (process.argv.includes('cli')) {
  console.log(packCli());
  if (targets.length === 0) process.exit(0);
}

const { build, Platform } = await import('electron-builder');
let unpacked;
try {
  await build({
    projectDir: ROOT,
    targets: Platform.current().createTarget(targets),
    publish: 'never',
    config: {
      ...createPackageConfig(await selectElectron(), path.join(await prepareApplication(), 'dist')),
      afterPack: ({ appOutDir }) => {
        unpacked = appOutDir;
      },
    },
  });
} catch (error) {
  const remedy =
    unpacked === undefined
      ? 'To package offline, set ELECTRON_OVERRIDE_DIST_PATH to an Electron folder.'
      : `The unpacked application is in ${unpacked}; "npm run package -- dir" builds only that.`;
  fail(
    `${error.message}\nElectron and the installer tools are downloaded from github.com on first use (set HTTPS_PROXY for a proxy).\n${remedy}`,
  );
}
