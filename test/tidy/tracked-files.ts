import fs from 'node:fs';
import { repositoryPath } from '../support/system/files.ts';

/** A tracked text file. */
export interface TrackedFile {
  /** Relative to the repository root, with forward slashes. */
  readonly path: string;
  readonly text: string;
  readonly lines: readonly string[];
}

const CODE_OR_DOCUMENT = /\.(ts|svelte|mjs|css|html|md)$/;
const SOURCE_FOLDER = /^(build|core|docs|electron|renderer|test)\//;
const NOT_WRITTEN_BY_HAND = /^test\/fixtures$|^docs\/fencing-replay\.html$|\/(node_modules|target)$/;

let cached: readonly TrackedFile[] | undefined;

function listFiles(prefix: string): string[] {
  return fs.readdirSync(repositoryPath(prefix), { withFileTypes: true }).flatMap((entry) => {
    const path = prefix + entry.name;
    if (NOT_WRITTEN_BY_HAND.test(path)) return [];
    if (entry.isDirectory()) return SOURCE_FOLDER.test(`${path}/`) ? listFiles(`${path}/`) : [];
    return CODE_OR_DOCUMENT.test(path) ? path : [];
  });
}

/** Returns all code, style and Markdown files, excluding fixtures and the exported replay. It needs no Git, as in a ZIP download. */
export function readTrackedFiles(): readonly TrackedFile[] {
  cached ??= listFiles('').map((path) => {
    const text = fs.readFileSync(repositoryPath(path), 'utf8');
    return { path, text, lines: text.split('\n') };
  });
  return cached;
}
