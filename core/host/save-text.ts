import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import type { OutputKind } from '#core/snapshot/save/output-path.ts';
import { writeAtomically } from '#core/snapshot/save/write-file.ts';

/**
 * Writes a text that the desktop application exports, as the lab writes every other export.
 * @throws {UnsafeOutputPathError} If `path` may not be written. I/O errors propagate.
 */
export function saveText(path: string, kind: OutputKind, text: string): Promise<void> {
  return writeAtomically(new NodeDisk(), normalizeSeparators(path), kind, (file) =>
    file.writeAsync(0, Buffer.from(text)),
  );
}
