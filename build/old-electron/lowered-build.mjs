/** Lets the tests run the desktop application on a machine that can get only an old Electron. The shipped build needs the one in package.json. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { findInstalledElectron } from '../lib/electron.mjs';
import { ROOT } from '../lib/install.mjs';

/** Electron 25 has this Chromium, whose V8 also runs its Node. */
const CHROMIUM = 114;
/** Inside the repository, so that the native addons are found in its node_modules. */
const LOWERED = path.join(ROOT, 'test-results', 'old-electron');

const read = (file) => fs.readFileSync(file, 'utf8');

function isOld(executable) {
  const { devDependencies } = JSON.parse(read(path.join(ROOT, 'package.json')));
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1' };
  const { stdout: version } = spawnSync(executable, ['-p', 'process.versions.electron'], {
    env,
    encoding: 'utf8',
  });
  return Number.parseInt(version, 10) < Number.parseInt(devDependencies.electron, 10);
}

/** Returns the folder with the package.json and the dist/ that the installed Electron can run. Fencepost must have been built. */
export async function prepareApplication() {
  const executable = process.env.ELECTRON_OVERRIDE_DIST_PATH && findInstalledElectron();
  if (!executable || !isOld(executable)) return ROOT;
  const polyfills = `(() => {\n${read(path.join(import.meta.dirname, 'polyfills.cjs'))}})();\n`;
  const stampFile = path.join(LOWERED, '.lowered-from');
  const stamp = read(path.join(ROOT, 'dist', '.built-from')) + read(import.meta.filename) + polyfills;
  if (!fs.existsSync(stampFile) || read(stampFile) !== stamp) {
    fs.rmSync(LOWERED, { recursive: true, force: true });
    for (const name of ['package.json', 'dist'])
      fs.cpSync(path.join(ROOT, name), path.join(LOWERED, name), { recursive: true });
    await lower(path.join(LOWERED, 'dist'), polyfills);
    fs.writeFileSync(stampFile, stamp);
  }
  return LOWERED;
}

/** Rewrites the syntax of the scripts and style sheets, and starts each entry point with the polyfills. */
async function lower(dist, polyfills) {
  const { transform } = await import('lightningcss');
  const { transformWithOxc } = await import('vite');
  const { NODE_ENTRIES } = await import('../vite.node.config.mjs');
  const rewrite = async (name, change) => {
    const file = path.join(dist, name);
    fs.writeFileSync(file, await change(read(file)));
  };
  for (const name of fs.globSync(['*.cjs', 'renderer/assets/*.js'], { cwd: dist }))
    await rewrite(name, async (code) => {
      const options = {
        lang: 'js',
        target: `chrome${CHROMIUM}`,
        helpers: { mode: 'External' },
        sourcemap: false,
        tsconfig: false,
      };
      return (await transformWithOxc(code, name, options)).code;
    });
  const targets = { chrome: CHROMIUM << 16 };
  for (const filename of fs.globSync('renderer/assets/*.css', { cwd: dist }))
    await rewrite(filename, (code) => transform({ filename, code: Buffer.from(code), targets }).code);
  const page = /<script .*src="(.+?)"/.exec(read(path.join(dist, 'renderer', 'index.html')))[1];
  for (const name of [
    path.join('renderer', page),
    ...Object.keys(NODE_ENTRIES).map((entry) => `${entry}.cjs`),
  ])
    await rewrite(name, (code) => polyfills + code.replace(/^#!.*/, ''));
}
