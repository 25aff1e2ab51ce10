/** Where the programs of our child processes are: beside the bundle in dist/, or beside the sources during development. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** A program and the arguments that Node needs to run it. */
export interface ChildProgram {
  readonly path: string;
  readonly execArgv: readonly string[];
}

/** Folder of the running code: dist/ in a bundle, core/host/ from sources. */
const here = dirname(fileURLToPath(import.meta.url));
const isBundle = !existsSync(join(here, 'entries.ts'));

/** Where each program's source is, from this folder. */
const SOURCES = {
  producer: 'producer-process.ts',
  watchdog: 'watchdog-process.ts',
  scan: 'scan-process.ts',
  cli: join('..', 'cli', 'main.ts'),
} as const;

/**
 * Returns the program to start for a child process. When running from sources, `FENCEPOST_BUNDLES` may name a directory of
 * current bundles, which start much faster than the TypeScript sources.
 */
export function childProgram(name: keyof typeof SOURCES): ChildProgram {
  const bundles = isBundle ? here : process.env['FENCEPOST_BUNDLES'];
  if (bundles !== undefined) return { path: join(bundles, `${name}.cjs`), execArgv: [] };
  return { path: join(here, SOURCES[name]), execArgv: ['--import', 'tsx'] };
}

/** The built window. */
export function rendererDirectory(): string {
  return isBundle ? join(here, 'renderer') : join(here, '..', '..', 'dist', 'renderer');
}
