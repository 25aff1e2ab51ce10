/** Builds the renderer, the replay page, the CLI, Electron's main and preload scripts, and the child processes into dist/. */
import fs from 'node:fs';
import path from 'node:path';
import { installIfNeeded, ROOT, requireNode } from './lib/install.mjs';
import { onInterruption } from './lib/interruption.mjs';
import { requireVite } from './lib/native-tools.mjs';
import { buildWithLicenses, writeNotices } from './lib/notices.mjs';
import { isBuildStale, markBuilt, markStale } from './lib/stale.mjs';

/** The folders that are shipped as they are, by their name in dist/. Apache Kafka wrote the sample (`record-sample.ts`). */
const COPIED_FOLDERS = { sample: 'core/host/sample', examples: 'docs/examples' };

requireNode();
await installIfNeeded();
if (!process.argv.includes('--if-stale') || isBuildStale()) {
  console.log('Building Fencepost, which takes up to a minute …');
  const stopListening = onInterruption();
  markStale();
  // With any other value, Vite would bundle Svelte's development checks.
  process.env.NODE_ENV = 'production';
  await requireVite();
  const { default: rendererConfig } = await import('./vite.renderer.config.mjs');
  const { NODE_ENTRIES, nodeConfig } = await import('./vite.node.config.mjs');
  const { buildReplayPage } = await import('./lib/replay-page.mjs');
  fs.mkdirSync(path.join(ROOT, 'dist'), { recursive: true });
  // The names of chunks depend on the sources, so a build does not overwrite all earlier ones.
  for (const file of fs.readdirSync(path.join(ROOT, 'dist')))
    if (/^(cli|main)-/.test(file)) fs.unlinkSync(path.join(ROOT, 'dist', file));
  const bundled = await buildReplayPage();
  for (const config of [rendererConfig, ...Object.keys(NODE_ENTRIES).map(nodeConfig)])
    bundled.push(...(await buildWithLicenses(config)));
  writeNotices(bundled);
  fs.chmodSync(path.join(ROOT, 'dist', 'cli.cjs'), 0o755);
  for (const [name, source] of Object.entries(COPIED_FOLDERS)) {
    const copy = path.join(ROOT, 'dist', name);
    await fs.promises.rm(copy, { recursive: true, force: true });
    // Maven writes to target/ if an example is built in place.
    const filter = (file) => path.basename(file) !== 'target';
    await fs.promises.cp(path.join(ROOT, source), copy, { recursive: true, filter });
  }
  markBuilt();
  stopListening();
}
