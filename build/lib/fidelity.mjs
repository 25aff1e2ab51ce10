/** Generates part of docs/fidelity.md from the header comments of the broker's request handlers. */
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from './install.mjs';

const HANDLERS_DIRECTORY = path.join(ROOT, 'core', 'broker', 'handlers');
export const FIDELITY = path.join(ROOT, 'docs', 'fidelity.md');
const BEGIN_MARKER = '<!-- generated from the headers of core/broker/handlers: npm run docs -->';
const END_MARKER = '<!-- end of the generated part -->';

/** Returns an API's name and versions, as in "EndTxn 0–5". Throws unless the handler's header starts with them. */
function renderApi(file) {
  const source = fs.readFileSync(path.join(HANDLERS_DIRECTORY, file), 'utf8');
  const [, name, min, max] = /^\/\*\*[\s*]*(\w+) \(\d+\), v(\d+)(?: to v(\d+))?/.exec(source) ?? [];
  if (name === undefined)
    throw new Error(`${file} does not begin with its API, as in "EndTxn (26), v0 to v5: …"`);
  return max === undefined ? `${name} ${min}` : `${name} ${min}–${max}`;
}

function renderGeneratedPart() {
  const files = fs
    .readdirSync(HANDLERS_DIRECTORY)
    .filter((name) => /^\d+-.*\.ts$/.test(name))
    .sort();
  return `${BEGIN_MARKER}\n\n${files.map(renderApi).join(', ')}.\n\n${END_MARKER}`;
}

/** Returns the contents of docs/fidelity.md with the generated part updated. */
export function renderFidelity() {
  const current = fs.readFileSync(FIDELITY, 'utf8');
  const begin = current.indexOf(BEGIN_MARKER);
  const end = current.indexOf(END_MARKER);
  if (begin < 0 || end < 0)
    throw new Error('docs/fidelity.md is missing the markers around its generated part');
  return current.slice(0, begin) + renderGeneratedPart() + current.slice(end + END_MARKER.length);
}
