/** Bundles each Node and Electron entry point as CommonJS. */
import path from 'node:path';
import { defineConfig } from 'vite';
import { ROOT } from './lib/install.mjs';

/** Modules that are not bundled. Our native addons are loaded at run time by `loadNativeAddon`. */
const EXTERNAL = ['electron', 'bufferutil', 'utf-8-validate'];

export const NODE_ENTRIES = {
  cli: 'core/cli/launcher.ts',
  'cli-main': 'core/cli/main.ts',
  main: 'electron/main.ts',
  preload: 'electron/preload.ts',
  producer: 'core/host/producer-process.ts',
  watchdog: 'core/host/watchdog-process.ts',
  scan: 'core/host/scan-process.ts',
};

/**
 * The CLI loads only the code of the command that runs. Each group also takes the static imports of its modules, so
 * that a broker starts from two chunks instead of thirty.
 */
const CLI_CHUNKS = {
  groups: [
    { name: 'program', tags: ['$initial'], priority: 1 },
    { name: 'broker', test: /broker-command\.ts$/ },
  ],
};

const DEFERRED_ID = '\0deferred-child-process';

/** Loads node:child_process on first use. Commander imports it for executable subcommands, which the CLI does not have. */
const deferChildProcess = {
  name: 'defer-child-process',
  enforce: 'pre',
  resolveId: (id, importer) => (id === 'node:child_process' && importer !== DEFERRED_ID ? DEFERRED_ID : null),
  load: (id) =>
    id === DEFERRED_ID
      ? ['execFileSync', 'fork', 'spawn', 'spawnSync']
          .map(
            (name) => `export const ${name} = (...args) => require('node:child_process').${name}(...args);`,
          )
          .join('\n')
      : null,
};

/**
 * Returns the Vite configuration for one entry point.
 *
 * @param {keyof typeof NODE_ENTRIES} name
 */
export function nodeConfig(name) {
  return defineConfig({
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    plugins: name === 'cli-main' ? [deferChildProcess] : [],
    build: {
      ssr: path.join(ROOT, NODE_ENTRIES[name]),
      outDir: path.join(ROOT, 'dist'),
      emptyOutDir: false,
      target: 'node18',
      minify: false,
      sourcemap: true,
      rolldownOptions: {
        // Keeps plugin timing warnings out of the `npm start` output.
        checks: { bundlerTimings: false },
        output: {
          format: 'cjs',
          // Drops comments, which Node would read and parse at every start. The source maps keep them.
          comments: { legal: true, annotation: false, jsdoc: false },
          // V8 stores a source with any Korean text in two bytes per character, and decodes it more slowly.
          minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
          entryFileNames: `${name}.cjs`,
          codeSplitting: name === 'cli-main' ? CLI_CHUNKS : name === 'main',
          // The chunks stay in dist/, as core/host/entries.ts expects.
          chunkFileNames: `${name === 'main' ? 'main' : 'cli'}-[name].cjs`,
        },
      },
    },
    ssr: { noExternal: true, external: EXTERNAL },
  });
}
