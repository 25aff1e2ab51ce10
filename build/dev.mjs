/**
 * `npm run dev`: serves the renderer with hot reload and runs the lab from source. The lab restarts when a file in
 * core/ changes, and the window reconnects automatically.
 */
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { HOST, startLab } from './lib/dev-lab.mjs';
import { installIfNeeded, ROOT, requireNode } from './lib/install.mjs';
import { onInterruption } from './lib/interruption.mjs';
import { requireVite } from './lib/native-tools.mjs';
import { buildIfStale } from './lib/stale.mjs';

const DEBOUNCE_MS = 300;
requireNode();
await installIfNeeded();
await requireVite();
const { createServer } = await import('vite');
const { default: config } = await import('./vite.renderer.config.mjs');

// Vite serves the page, but the lab still requires a built one to start.
const page = path.join(ROOT, 'dist', 'renderer', 'index.html');
if (!fs.existsSync(page)) await buildIfStale();

/** A stable token for the page. The proxy replaces it with the lab's token, which changes on every restart. */
const pageToken = randomBytes(24).toString('base64url');
let lab = await startLab(0);
if (lab.token === '') process.exit(1);
const { port } = lab.address;

const vite = await createServer({
  ...config,
  logLevel: 'info',
  server: {
    host: HOST,
    proxy: {
      '/socket': {
        target: `http://${HOST}:${port}`,
        ws: true,
        changeOrigin: true,
        rewriteWsOrigin: true,
        rewrite: (url) => (url === `/socket?token=${pageToken}` ? `/socket?token=${lab.token}` : '/rejected'),
      },
    },
  },
});
await vite.listen();
console.log(`open ${vite.resolvedUrls.local[0]}#${pageToken}`);

let timer;
let restarted = Promise.resolve();
fs.watch(path.join(ROOT, 'core'), { recursive: true }, (_event, file) => {
  if (!file?.endsWith('.ts')) return;
  clearTimeout(timer);
  timer = setTimeout(() => (restarted = restarted.then(restart)), DEBOUNCE_MS);
});
onInterruption(shutDown);

async function restart() {
  lab.child.kill('SIGTERM');
  await lab.ended;
  lab = await startLab(port);
}

async function shutDown() {
  lab.child.kill('SIGTERM');
  await Promise.all([lab.ended, vite.close()]);
  process.exit(0);
}
