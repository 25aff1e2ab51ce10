import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ROOT } from './tracked-files.ts';

test.each(['core/cli/main.ts', 'test/fixtures/log-dirs/plain/data/meta.properties'])(
  'a checkout with the defaults of Git for Windows leaves the line endings of %s unchanged',
  (file) => {
    const args = ['-c', 'core.autocrlf=true', 'cat-file', '--filters', `:${file}`];
    expect(execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' })).toMatch(/^[^\r]+\n$/);
  },
);
