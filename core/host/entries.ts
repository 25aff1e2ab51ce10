/** Locates child process entry points: in dist/ when bundled, or in the source tree during development. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Directory of this module: dist/ when bundled, otherwise core/host/. */
const moduleDirectory = dirname(fileURLToPath(import.meta.url));
const isBundle = !existsSync(join(moduleDirectory, 'entries.ts'));

/** Source file of each entry point, relative to this directory. */
const SOURCES = {
  example: 'example-process.ts',
  producer: 'producer-process.ts',
  watchdog: 'watchdog-process.ts',
  login: 'login-path-process.ts',
  scan: 'scan-process.ts',
  simulation: 'simulation-process.ts',
  cli: join('..', 'cli', 'main.ts'),
} as const;

/**
 * Returns the path of the program to start for a child process. When running from sources, `FENCEPOST_BUNDLES` may name a directory of
 * current bundles, which start much faster than the TypeScript sources.
 */
export function resolveChildProgram(name: keyof typeof SOURCES): string {
  const bundles = isBundle ? moduleDirectory : process.env['FENCEPOST_BUNDLES'];
  return bundles === undefined ? join(moduleDirectory, SOURCES[name]) : join(bundles, `${name}.cjs`);
}

/** Returns the path of a file or directory in dist/. */
export function getBuiltPath(name: string): string {
  return isBundle ? join(moduleDirectory, name) : join(moduleDirectory, '..', '..', 'dist', name);
}

/** Returns the directory of the built renderer. */
export function getRendererDirectory(): string {
  return getBuiltPath('renderer');
}

/** Returns a directory of dist/ that a packaged application keeps outside the asar archive, so that it can be copied or read by other tools. */
export function getUnpackedPath(name: 'sample' | 'examples'): string {
  return getBuiltPath(name).replace(/\.asar(?=[/\\])/, '.asar.unpacked');
}
