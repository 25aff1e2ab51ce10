/** `npm start`: installs dependencies and builds if necessary, then runs the application. */
import { launch } from './lib/launch.mjs';
import { buildIfStale } from './lib/stale.mjs';
import { prepareApplication } from './old-electron/lowered-build.mjs';

await buildIfStale();

process.exit(await launch(process.argv.slice(2), await prepareApplication()));
