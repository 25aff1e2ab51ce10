import { defineConfig } from 'vitest/config';
import { highlightCode } from './build/lib/highlight-code.mjs';
import { ROOT } from './test/support/system/files.ts';
import { WORKER_COUNT } from './test/support/system/workers.ts';

/** The files that `npm test` leaves out, by project. CONTRIBUTING.md explains the tiers. */
const OTHER_PROJECTS = {
  long: 'test/**/*.long.test.ts',
  full: 'test/**/*.full.test.ts',
  tidy: 'test/tidy/*.test.ts',
};

/** Node loads `core` itself, and runs it faster than Vitest's module runner does. Watch mode would miss its changes. */
const NATIVE_MODULES = process.env['TEST_TIER'] ? [new RegExp(`^${RegExp.escape(ROOT)}/core/`, 'i')] : [];

export default defineConfig({
  plugins: [highlightCode()],
  test: {
    pool: 'forks',
    // One more than there are cores, because tests with real processes spend much of their time waiting.
    maxWorkers: WORKER_COUNT + 1,
    // Loading the broker again for every file would take a third of the run. The setup file ends what a test leaves behind.
    isolate: false,
    setupFiles: ['test/support/setup.ts'],
    // Keeps the transformed sources between runs.
    fsModuleCache: true,
    server: { deps: { external: NATIVE_MODULES } },
    // These limits only end a test that hangs. Speed is measured in test/bench.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 90_000, interval: 10 } },
    projects: [
      {
        extends: true,
        test: { name: 'quick', include: ['test/**/*.test.ts'], exclude: Object.values(OTHER_PROJECTS) },
      },
      ...Object.entries(OTHER_PROJECTS).map(([name, files]) => ({
        extends: true as const,
        test: { name, include: [files] },
      })),
    ],
  },
});
