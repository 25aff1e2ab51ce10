import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { EXPORTED_NAME_KINDS, type ExportedNamesView } from '#core/lab-api/views/snapshot-views.ts';
import { importClusterState } from '#core/log/kraft/import-state.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { type SnapshotHistory, selectHistory } from '../archive/write-archive.ts';
import { findClusterState } from '../source/directory-files.ts';
import { isCoordinatorTopic } from '../source/log-snapshot.ts';
import { hasPart, type ResolvedSelection } from '../source/resolve-selection.ts';
import {
  listRecordNames,
  narrowMessage,
  narrowRecord,
  type ScannedLogs,
  visitTopic,
} from './coordinator-records.ts';
import { findScope } from './find-scope.ts';
import { listNames, NameSet } from './names.ts';
import { decodeFrame, listRecordTopics, narrowHistory } from './narrow-history.ts';

const LISTED_NAMES_MAX = 200;

type LogDirectory = { readonly disk: Disk; readonly directory: string };

/** The parts of a source that have names. */
interface NamedContents {
  readonly logs: ScannedLogs;
  readonly history: SnapshotHistory | null;
  /** The log directory, if there is one. Its cluster file names the groups that have configs. */
  readonly files: LogDirectory | undefined;
}

/** Returns the names that a log snapshot would contain, by running its filters without writing anything. */
export async function listExportedNames(
  selected: ResolvedSelection,
  contents: NamedContents,
  task: Task,
): Promise<ExportedNamesView> {
  const { selection } = selected;
  const { logs, files } = contents;
  const groupIds = files ? await listConfiguredGroups(files, task) : [];
  const scope = await findScope(selected, contents, task);
  const history =
    contents.history && scope ? await narrowHistory(contents.history, scope, task) : contents.history;
  const { events, frames } = selectHistory(history, selection);
  const names = new NameSet();
  names.add(listNames(selection));
  for (const event of hasPart(selection, 'timeline') ? [...(history?.baseline ?? []), ...events] : []) {
    names.add(listNames(event.data));
    await task.yieldIfDue();
  }
  const captured = hasPart(selection, 'frames') ? frames : [];
  for (const frame of captured) {
    narrowMessage([decodeFrame(frame), { clientId: frame.clientId }], (name) => {
      names.add([name]);
      return true;
    });
    await task.yieldIfDue();
  }
  const hasLogs = hasPart(selection, 'logs');
  if (hasLogs)
    names.add(listNames([logs.partitions, { groupIds }]).filter((name) => scope?.allows(name) ?? true));
  for (const topic of [TRANSACTION_STATE, CONSUMER_OFFSETS]) {
    if (!hasLogs && !captured.some((frame) => listRecordTopics(frame).includes(topic))) continue;
    await visitTopic(logs, topic, task, (record) => {
      const kept = scope === null || scope.isWhole(topic) ? record : narrowRecord(topic, record, scope);
      if (kept !== undefined) names.add(listRecordNames(topic, kept));
    });
  }
  return EXPORTED_NAME_KINDS.map((kind) => {
    const all = names.list(kind).filter((name) => kind !== 'topic' || !isCoordinatorTopic(name));
    return { kind, count: all.length, names: all.slice(0, LISTED_NAMES_MAX).sort() };
  });
}

async function listConfiguredGroups(
  { disk, directory }: LogDirectory,
  task: Task,
): Promise<readonly string[]> {
  const stored = await findClusterState(disk, directory, task);
  const { state } = await importClusterState(disk, directory, { stored, task });
  return state.groupConfigs.map(({ groupId }) => groupId);
}
