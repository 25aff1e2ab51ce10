/** `npm start`: installs dependencies and builds if necessary, then runs the application. */
import { installIfNeeded, requireNode } from './lib/install.mjs';
import { launch } from './lib/launch.mjs';
import { buildIfStale } from './lib/stale.mjs';

requireNode();
await installIfNeeded();
buildIfStale();

process.exit(await launch(process.argv.slice(2)));
