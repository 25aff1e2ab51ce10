import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { resolveTool } from '../../../build/lib/test-runners.mjs';
import { ROOT } from '../../support/system/files.ts';

/** Imitates a machine that has no browser. */
const HIDE_BROWSERS = `
  import fs from 'node:fs';
  const { existsSync } = fs;
  fs.existsSync = (file) => !/(chrom|edge)[\\w -]*(\\.exe)?$/i.test(file) && existsSync(file);`;

it('skips browser tests on a machine without a browser, and names what to install', () => {
  const options = [
    '-c',
    'test/e2e',
    'demo.spec',
    'replay-page.spec',
    '-x',
    '--workers=1',
    '--reporter=json',
    '--output=test-results/no-browser',
  ];
  const { stdout } = spawnSync(
    process.execPath,
    [resolveTool('@playwright/test', 'playwright'), 'test', ...options],
    {
      cwd: ROOT,
      encoding: 'utf8',
      env: {
        ...process.env,
        NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(HIDE_BROWSERS)}`,
      },
    },
  );
  expect(JSON.parse(stdout)).toMatchObject({ errors: [], stats: { expected: 0, unexpected: 0 } });
  expect(stdout).toContain('install Chrome or Edge');
});
