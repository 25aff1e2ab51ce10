/** Bundles each Node and Electron entry point as CommonJS. */
import path from 'node:path';
import { defineConfig } from 'vite';
import { ROOT } from './lib/install.mjs';

/** Modules that are not bundled. Our native addons are loaded at run time by `loadNativeAddon`. */
const EXTERNAL = ['electron', 'bufferutil', 'utf-8-validate'];

export const NODE_ENTRIES = {
  cli: 'core/cli/launcher.ts',
  'cli-main': 'core/cli/main.ts',
  'cli-re2js': 'node_modules/re2js/build/index.js',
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

/**
 * Modules that the CLI evaluates when one of these exports is first used, because a broker starts without them.
 * Commander imports node:child_process for executable subcommands, which the CLI does not have.
 */
const DEFERRED_EXPORTS = new Map([
  ['node:child_process', ['execFileSync', 'fork', 'spawn', 'spawnSync']],
  ['node:module', ['createRequire']],
  ['re2js', ['RE2JS', 'RE2JSSyntaxException']],
]);
const DEFERRED_PREFIX = '\0deferred:';

/** Replaces each module of `DEFERRED_EXPORTS` with getters that require it. A package needs an entry point. */
const deferImports = {
  name: 'defer-imports',
  enforce: 'pre',
  resolveId(id, importer) {
    if (importer?.startsWith(DEFERRED_PREFIX)) return { id, external: true };
    return DEFERRED_EXPORTS.has(id) ? DEFERRED_PREFIX + id : null;
  },
  load(id) {
    if (!id.startsWith(DEFERRED_PREFIX)) return null;
    const specifier = id.slice(DEFERRED_PREFIX.length);
    const target = `cli-${specifier}` in NODE_ENTRIES ? `./cli-${specifier}.cjs` : specifier;
    const getters = DEFERRED_EXPORTS.get(specifier).map(
      (name) => `get ${name}() { return require('${target}').${name}; }`,
    );
    return `module.exports = { ${getters.join(', ')} };`;
  },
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
    plugins: name.startsWith('cli') ? [deferImports] : [],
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
