/** Reads the entries of a snapshot archive and writes edited ones with valid checksums. */
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { extractArchive } from '#core/snapshot/archive/read-archive.ts';
import { removeRecursively } from '../system/files.ts';
import { ArchiveHarness } from './archive-harness.ts';
import { buildZip } from './build-zip.ts';

/** The contents of an archive, by entry name. */
export type Entries = Map<string, Buffer>;

/** Returns all entries of a valid archive except its checksums. */
export async function readEntries(path: string): Promise<Entries> {
  const harness = new ArchiveHarness();
  try {
    const { disk, codecs } = harness;
    await extractArchive({ disk, codecs, path, task: harness.createTask() }, harness.path('out'));
    removeRecursively(harness.path('out/SHA256SUMS'));
    return new Map(harness.readFiles('out'));
  } finally {
    harness.close();
  }
}

/** Writes an archive with these entries and their checksums. */
export function writeEntries(path: string, entries: Entries): void {
  const files = [...entries].map(([name, data]) => ({ name, data }));
  const sums = files.map(({ name, data }) => `${createHash('sha256').update(data).digest('hex')}  ${name}\n`);
  writeFileSync(path, buildZip([...files, { name: 'SHA256SUMS', data: Buffer.from(sums.join('')) }]));
}

/** Returns the lines of an entry, or none if it is missing. */
export function getLines(entries: Entries, name: string): string[] {
  return String(entries.get(name) ?? '')
    .split('\n')
    .filter((line) => line !== '');
}

/** Replaces the lines of an entry. For the timeline, it also updates the count in the manifest. */
export function setLines(entries: Entries, name: string, lines: readonly string[]): void {
  entries.set(name, Buffer.from(lines.map((line) => `${line}\n`).join('')));
  if (name !== 'timeline.ndjson') return;
  const manifest = String(entries.get('pack.json')).replace(/"events": ?\d+/, `"events":${lines.length}`);
  entries.set('pack.json', Buffer.from(manifest));
}
