#!/usr/bin/env node
/** Entry point of dist/cli.cjs, a CommonJS file. Runs the bundled `main.ts` with one code cache per command. */
import { limitHeapGrowth, optimizeForMemory } from '#core/platform/node/v8-settings.ts';
import { CodeCache } from './code-cache.ts';

/** V8 discards the bytecode of functions that have not run recently, so a long command cannot wait for its exit. */
const SAVE_AFTER_MS = 1000;

const command = /^[a-z]+$/.exec(process.argv[2] ?? '')?.[0] ?? 'help';
// Three brokers teach replication on a laptop, where memory matters more than peak throughput.
const isCluster = command === 'broker' && / --brokers[ =]3\b/.test(process.argv.join(' '));
if (isCluster) optimizeForMemory();
if (command === 'lab') limitHeapGrowth();
const key = isCluster ? 'cluster' : command;
const cache = new CodeCache(__dirname, key, require);
// Extending the cache costs a few MiB, so only the single broker, which test suites restart often, does it.
setTimeout(() => (key === 'broker' ? cache.saveAll() : cache.saveMissing()), SAVE_AFTER_MS).unref();
// A run that fails may be a mistyped command, and has skipped most of the functions worth caching.
process.on('exit', (status) => {
  if (status === 0) cache.saveMissing();
});
cache.require('./cli-main.cjs');
