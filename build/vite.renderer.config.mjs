/** Builds the renderer as static files, served by Electron or by the loopback host. */
import path from 'node:path';
import { svelte, vitePreprocess } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';
import { highlightCode } from './lib/highlight-code.mjs';
import { ROOT } from './lib/install.mjs';

export default defineConfig({
  configFile: false,
  root: path.join(ROOT, 'renderer'),
  base: './',
  // The installers' icons are also those of the browser tab and the desktop window.
  publicDir: path.join(ROOT, 'build', 'resources'),
  logLevel: 'warn',
  build: {
    outDir: path.join(ROOT, 'dist', 'renderer'),
    emptyOutDir: true,
    // Browser mode runs in the user's own browser. These are the first versions with the `lib` of tsconfig.json.
    target: ['chrome140', 'firefox134', 'safari18.4'],
    sourcemap: false,
    // The page loads from disk, so one large chunk costs no download time.
    chunkSizeWarningLimit: 3000,
    assetsInlineLimit: 0,
    // Keeps plugin timing warnings out of the `npm start` output.
    rolldownOptions: { checks: { bundlerTimings: false } },
  },
  plugins: [highlightCode(), svelte({ configFile: false, preprocess: vitePreprocess() })],
});
