import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The repository root. */
export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** A tracked text file. */
export interface TrackedFile {
  /** Relative to the repository root, with forward slashes. */
  readonly path: string;
  readonly text: string;
  readonly lines: readonly string[];
}

const CODE = /\.(ts|svelte|mjs|css|html)$/;

let cached: readonly TrackedFile[] | undefined;

function listFiles(): string[] {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  return execFileSync('git', args, { cwd: ROOT, encoding: 'utf8', maxBuffer: 64 << 20 })
    .split('\0')
    .filter(Boolean);
}

/** Returns all code, style and Markdown files that Git does not ignore, excluding fixtures and the exported replay. */
export function readTrackedFiles(): readonly TrackedFile[] {
  cached ??= listFiles()
    .filter((file) => (CODE.test(file) || file.endsWith('.md')) && !file.startsWith('test/fixtures/'))
    .filter((file) => file !== 'docs/fencing-replay.html')
    .filter((file) => fs.existsSync(path.join(ROOT, file)))
    .map((file) => {
      const text = fs.readFileSync(path.join(ROOT, file), 'utf8');
      return { path: file, text, lines: text.split('\n') };
    });
  return cached;
}
