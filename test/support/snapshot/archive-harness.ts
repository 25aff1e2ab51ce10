import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { Task } from '#core/base/task.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { NodeClock } from '#core/platform/node/node-clock.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import type { SnapshotManifest } from '#core/snapshot/archive/manifest.ts';
import { extractArchive } from '#core/snapshot/archive/read-archive.ts';
import { type ArchiveContents, writeArchive } from '#core/snapshot/archive/write-archive.ts';
import type { LogSnapshot } from '#core/snapshot/source/log-snapshot.ts';
import { createTestDirectory, listRecursively, removeRecursively } from '../system/files.ts';
import { buildZip, type ForgedEntry } from './build-zip.ts';

/** Writes and extracts snapshot archives in a temporary directory. */
export class ArchiveHarness {
  readonly folder = createTestDirectory();
  readonly disk = new NodeDisk();
  readonly codecs = new NodeArchiveCodecs();
  readonly clock = new NodeClock();

  path(name: string): string {
    return join(this.folder, name);
  }

  createTask(): Task {
    return new Task({ clock: this.clock });
  }

  write(name: string, contents: Partial<ArchiveContents> & { readonly snapshot: LogSnapshot }) {
    const { disk, clock, codecs } = this;
    return writeArchive(
      { disk, clock, codecs, path: this.path(name), task: this.createTask() },
      {
        selection: { topics: [], transactionalIds: [], fromMs: null, toMs: null },
        history: null,
        scenario: null,
        checks: [],
        writtenBy: 'a test',
        ...contents,
      },
    );
  }

  extract(name: string, into = 'out', extractedBytesMax?: number): Promise<SnapshotManifest> {
    const { disk, codecs } = this;
    return extractArchive(
      { disk, codecs, path: this.path(name), task: this.createTask(), extractedBytesMax },
      this.path(into),
    );
  }

  /** Writes a hand-built archive with these entries and, unless overridden, a valid manifest and checksums. */
  forge(
    name: string,
    entries: readonly (ForgedEntry & { readonly sha256?: string })[],
    manifest: Partial<SnapshotManifest> = {},
  ): void {
    const all: (ForgedEntry & { readonly sha256?: string })[] = [
      { name: 'pack.json', data: Buffer.from(JSON.stringify({ ...DEFAULT_MANIFEST, ...manifest })) },
      ...entries,
    ];
    const sums = all.map((entry) => {
      const data = entry.data ?? Buffer.from('contents');
      return `${entry.sha256 ?? createHash('sha256').update(data).digest('hex')}  ${entry.name}\n`;
    });
    writeFileSync(
      this.path(name),
      buildZip([...all, { name: 'SHA256SUMS', data: Buffer.from(sums.join('')) }]),
    );
  }

  /** Reads all files under a directory, keyed by relative path. */
  readFiles(name: string): ReadonlyMap<string, Buffer> {
    const root = this.path(name);
    const files = new Map<string, Buffer>();
    if (!existsSync(root)) return files;
    for (const path of listRecursively(root)) {
      if (statSync(join(root, path)).isFile()) files.set(path, readFileSync(join(root, path)));
    }
    return files;
  }

  close(): void {
    removeRecursively(this.folder);
  }
}

const DEFAULT_MANIFEST: SnapshotManifest = {
  format: 'fencepost-evidence',
  version: 1,
  writtenBy: 'a test',
  createdAtMs: 0,
  point: 'closed',
  clusterId: '',
  selection: { topics: [], transactionalIds: [], fromMs: null, toMs: null },
  partitions: [],
  checks: [],
  decided: [],
  timeline: { events: 0, firstMs: null, lastMs: null, byType: {} },
  frames: { count: 0, packets: 0, brokerPort: 0, byApi: {} },
  scenario: null,
};
