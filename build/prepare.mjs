/**
 * Builds Fencepost when npm installs it from a Git URL or packs it. For `npm link`, only npm 11 runs this script.
 *
 * For `npm install --global <Git URL>`, npm 11 also runs its preparation globally. It replaces the package's folder, which holds the
 * native addons, with a link to a temporary clone, and then deletes the clone (npm/cli#3692, fixed in npm 12). This script undoes that.
 */
import fs from 'node:fs';
import path from 'node:path';
import { listRuntimeFolders, ROOT } from './lib/install.mjs';
import { buildIfStale } from './lib/stale.mjs';

/** Returns the global link to this folder if npm created it while preparing a Git dependency, unlike the link of `npm link`. */
function findTemporaryLink({ _PACOTE_NO_PREPARE_: gitUrls, npm_config_global_prefix: prefix }) {
  if (!gitUrls || !prefix) return undefined;
  const link = path.join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'fencepost');
  return fs.existsSync(link) && fs.realpathSync(link) === fs.realpathSync(ROOT) ? link : undefined;
}

const installed = findTemporaryLink(process.env);
if (installed) {
  fs.unlinkSync(installed);
  fs.mkdirSync(installed);
}
await buildIfStale();
if (installed) {
  for (const folder of listRuntimeFolders())
    await fs.promises.cp(path.join(ROOT, folder), path.join(installed, folder), { recursive: true });
}
