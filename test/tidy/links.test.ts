import fs from 'node:fs';
import path from 'pathe';
import { expect, test } from 'vitest';
import { ROOT } from '../support/system/files.ts';
import { readTrackedFiles } from './tracked-files.ts';

const DOCUMENTS = readTrackedFiles().filter((file) => file.path.endsWith('.md'));

/** The relative links and pictures of all documents. `target` is relative to the repository root. */
const LINKS = DOCUMENTS.flatMap(({ path: source, text }) =>
  Array.from(text.matchAll(/\]\((?!\w+:)([^)#]*)(?:#([^)]+))?\)/g), ([, file, anchor]) => ({
    source,
    target: file ? path.join(path.dirname(source), file) : source,
    anchor,
  })),
);

/** Returns the anchors that GitHub generates for a document's headings. */
function listAnchors(document: string): string[] {
  const text = DOCUMENTS.find((file) => file.path === document)?.text ?? '';
  return Array.from(text.matchAll(/^#+ (.+)$/gm), ([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

test('links and pictures in the documents resolve', () => {
  const broken = LINKS.filter(({ target, anchor }) =>
    anchor === undefined ? !fs.existsSync(path.join(ROOT, target)) : !listAnchors(target).includes(anchor),
  );
  expect(broken).toEqual([]);
});

test('a document shows each picture in docs/screens', () => {
  const pictures = fs.readdirSync(path.join(ROOT, 'docs/screens')).filter((name) => !name.startsWith('.'));
  expect(pictures.filter((name) => !LINKS.some(({ target }) => target === `docs/screens/${name}`))).toEqual(
    [],
  );
});
