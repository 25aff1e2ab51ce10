/** Builds the script and the style sheet of a replay page. `buildReplayPage` joins them into one file. */
import path from 'node:path';
import { svelte, vitePreprocess } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';
import { ROOT } from './lib/install.mjs';

const PAGE = path.join(ROOT, 'renderer', 'replay-page');

export default defineConfig({
  configFile: false,
  root: path.join(ROOT, 'renderer'),
  logLevel: 'warn',
  resolve: { alias: { './Term.svelte': path.join(PAGE, 'PageTerm.svelte') } },
  build: {
    outDir: path.join(ROOT, 'dist'),
    emptyOutDir: false,
    // An export is read by people with older browsers. renderer/replay-page/tsconfig.json limits the library to what these have.
    target: ['chrome128', 'firefox128', 'safari17.6'],
    cssCodeSplit: false,
    assetsInlineLimit: () => true,
    rolldownOptions: {
      input: path.join(PAGE, 'main.ts'),
      checks: { bundlerTimings: false },
      output: { format: 'iife', entryFileNames: 'replay.js', assetFileNames: 'replay[extname]' },
    },
  },
  plugins: [svelte({ configFile: false, preprocess: vitePreprocess() })],
});
