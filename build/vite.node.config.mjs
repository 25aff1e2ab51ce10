/** Bundles each Node and Electron entry point as CommonJS. */
import path from 'node:path';
import { defineConfig } from 'vite';
import { ROOT } from './lib/install.mjs';

/** Modules that are not bundled. Our native addons are loaded at run time by `loadNativeAddon`. */
const EXTERNAL = ['electron', 'bufferutil', 'utf-8-validate'];

export const NODE_ENTRIES = {
  cli: 'core/cli/main.ts',
  main: 'electron/main.ts',
  preload: 'electron/preload.ts',
  example: 'core/host/example-process.ts',
  producer: 'core/host/producer-process.ts',
  watchdog: 'core/host/watchdog-process.ts',
  login: 'core/host/login-path-process.ts',
  scan: 'core/host/scan-process.ts',
  simulation: 'core/host/simulation-process.ts',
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
    build: {
      ssr: path.join(ROOT, NODE_ENTRIES[name]),
      outDir: path.join(ROOT, 'dist'),
      emptyOutDir: false,
      target: 'node26',
      minify: false,
      sourcemap: true,
      rolldownOptions: {
        // Keeps plugin timing warnings out of the `npm start` output.
        checks: { bundlerTimings: false },
        output: {
          format: 'cjs',
          entryFileNames: `${name}.cjs`,
          // The CLI loads only the command that runs, and the desktop application loads the lab after its window.
          codeSplitting: name === 'cli' || name === 'main',
          // The chunks stay in dist/, as core/host/entries.ts expects.
          chunkFileNames: `${name}-[name].cjs`,
        },
      },
    },
    ssr: { noExternal: true, external: EXTERNAL },
  });
}
