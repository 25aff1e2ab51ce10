import { type ArchiveContents, type WrittenArchive, writeArchive } from '../archive/write-archive.ts';
import { type RedactedArchiveTarget, writeRedactedArchive } from '../redact/redact-archive.ts';
import { Redactor } from '../redact/redactor.ts';
import { hasPart, type ResolvedSelection } from '../source/resolve-selection.ts';
import { trimLogs } from '../source/trim-logs.ts';
import { selectHistorySettings } from './client-settings.ts';
import type { ScannedLogs } from './coordinator-records.ts';
import { omitDeletedContents } from './deleted-records.ts';
import { findScope } from './find-scope.ts';
import { narrowHistory } from './narrow-history.ts';
import { narrowLogs } from './narrow-logs.ts';
import { type SandboxSource, selectSandbox } from './select-sandbox.ts';

/** A captured source, and what the user selected from it. */
interface SelectedContents
  extends Omit<ArchiveContents, 'selection' | 'scope' | 'lists' | 'experiment'>,
    Pick<ScannedLogs, 'scanLog'> {
  readonly selected: ResolvedSelection;
  readonly redact: boolean;
  /** Without it, the file has no steps, patterns or lists. */
  readonly sandbox?: SandboxSource | undefined;
}

/** Writes a log snapshot with only the selected contents. Every source is exported through it. Throws the errors of `writeArchive`. */
export async function writeSelection(
  target: RedactedArchiveTarget,
  { selected, redact, scanLog, sandbox, ...contents }: SelectedContents,
): Promise<WrittenArchive> {
  const { disk, task, codecs, random } = target;
  const { selection, choice } = selected;
  const logs = { partitions: contents.snapshot.partitions, scanLog };
  const scope = (await findScope(selected, { logs, history: contents.history }, task)) ?? undefined;
  let { snapshot, history } = contents;
  const { experiment, lists, keepsRecords, counts } =
    (sandbox && (await selectSandbox(sandbox, selected, history, scope))) ?? {};
  history &&= selectHistorySettings(history, keepsRecords);
  history &&= await omitDeletedContents(history, choice, new Redactor(codecs, random), task);
  if (history && scope) history = await narrowHistory(history, scope, task);
  // A source that was itself filtered already has this check.
  const checks = contents.checks.filter(({ check }) => !scope || check !== 'internalTopicsRewritten');
  for (const [check, count] of [
    ['unsentRecordsOmitted', counts?.unsentRecordCount],
    ['unsentPatternsOmitted', counts?.unsentPatternCount],
  ] as const)
    if (count && !selected.unsentRecords && !redact)
      checks.push({ check, outcome: 'note', params: { count } });
  const directory = target.createTempDirectory();
  try {
    if (hasPart(selection, 'logs')) {
      snapshot = await trimLogs(snapshot, { ...target, directory: `${directory}/trimmed` });
      if (scope) snapshot = await narrowLogs(snapshot, scope, { ...target, directory });
    }
    const write = redact ? writeRedactedArchive : writeArchive;
    return await write(target, {
      ...contents,
      selection,
      scope,
      history,
      experiment,
      lists,
      snapshot,
      checks: [...selected.checks, ...checks],
    });
  } finally {
    await disk.removeAsync(directory);
  }
}
