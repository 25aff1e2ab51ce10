/** `npm start`: installs dependencies and builds if necessary, then runs the application. */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { installIfNeeded, ROOT, requireNode } from './lib/install.mjs';
import { launch } from './lib/launch.mjs';

requireNode();
installIfNeeded();
const built = spawnSync(process.execPath, [path.join(ROOT, 'build', 'build.mjs'), '--if-stale'], {
  stdio: 'inherit',
});
if (built.status !== 0) process.exit(built.status ?? 1);

process.exit(await launch(process.argv.slice(2)));
