import { type ArchiveContents, type WrittenArchive, writeArchive } from '../archive/write-archive.ts';
import { type RedactedArchiveTarget, writeRedactedArchive } from '../redact/redact-archive.ts';
import { hasPart, type ResolvedSelection } from '../source/resolve-selection.ts';
import type { ScannedLogs } from './coordinator-records.ts';
import { findScope } from './find-scope.ts';
import { narrowHistory } from './narrow-history.ts';
import { narrowLogs } from './narrow-logs.ts';

/** A captured source, and what the user selected from it. */
interface SelectedContents
  extends Omit<ArchiveContents, 'selection' | 'scope'>,
    Pick<ScannedLogs, 'scanLog'> {
  readonly selected: ResolvedSelection;
  readonly redact: boolean;
}

/** Writes a log snapshot with only the selected contents. Every source is exported through it. Throws the errors of `writeArchive`. */
export async function writeSelection(
  target: RedactedArchiveTarget,
  { selected, redact, scanLog, ...contents }: SelectedContents,
): Promise<WrittenArchive> {
  const { disk, task } = target;
  const { snapshot, history } = contents;
  const { selection } = selected;
  const write = redact ? writeRedactedArchive : writeArchive;
  const logs = { partitions: snapshot.partitions, scanLog };
  const scope = await findScope(selected, { logs, history }, task);
  if (scope === null) return write(target, { ...contents, selection });
  const directory = target.createTempDirectory();
  try {
    return await write(target, {
      ...contents,
      selection,
      scope,
      // A source that was itself filtered already has this check.
      checks: contents.checks.filter(({ check }) => check !== 'internalTopicsRewritten'),
      history: history && (await narrowHistory(history, scope, task)),
      snapshot: hasPart(selection, 'logs')
        ? await narrowLogs(snapshot, scope, { ...target, directory })
        : snapshot,
    });
  } finally {
    await disk.removeAsync(directory);
  }
}
