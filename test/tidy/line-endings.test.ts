import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ROOT } from '../support/system/files.ts';
import { requireFeature } from '../support/system/system-features.ts';

test.for(['core/cli/main.ts', 'test/fixtures/log-dirs/plain/data/meta.properties'])(
  'a checkout with the defaults of Git for Windows leaves the line endings of %s unchanged',
  (file, context) => {
    requireFeature(context, 'git');
    const args = ['-c', 'core.autocrlf=true', 'cat-file', '--filters', `:${file}`];
    expect(execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' })).toMatch(/^[^\r]+\n$/);
  },
);
