import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { SnapshotArchiveView } from '#core/lab-api/views/snapshot-views.ts';
import type { CheckOutcome } from '../../drawings/glyphs/glyph-name.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';
import type { OpenedGroup } from '../logs/opened/opened-logs-store.svelte.ts';
import { assignDisplayNames, findArchive } from '../logs/opened/opened-names.ts';

/** A table row for an open snapshot archive or log source. */
export interface OpenedRow {
  readonly id: string;
  /** The archive's ID, or null for a directory or file. */
  readonly archiveId: string | null;
  readonly name: string;
  readonly kind: string;
  readonly from: string;
  readonly partitions: number;
  readonly sizeBytes: number;
  readonly state: { readonly glyph: CheckOutcome; readonly label: string };
}

function toArchiveRow(archive: SnapshotArchiveView, name: string, text: Translator): OpenedRow {
  const outcomes = archive.checks.map(({ outcome }) => outcome);
  const state = outcomes.includes('bad') ? 'bad' : outcomes.includes('note') ? 'noted' : 'whole';
  const glyph = ({ bad: 'fails', noted: 'depends', whole: 'holds' } as const)[state];
  return {
    id: archive.archiveId,
    archiveId: archive.archiveId,
    name,
    kind: text.t('snapshots.kind.archive'),
    from: archive.writtenBy,
    partitions: archive.partitions.length,
    sizeBytes: archive.sizeBytes,
    state: { glyph, label: text.t(`snapshots.state.${state}`) },
  };
}

/** Corruption kinds that apply to a whole file rather than a position in a segment. */
const FILE_LEVEL_KINDS: ReadonlySet<CorruptionView['kind']> = new Set(['side-file', 'unreadable', 'no-log']);

function toSourceRow(
  { view, partitions }: OpenedGroup,
  { name, from }: { readonly name: string; readonly from: string },
  text: Translator,
): OpenedRow {
  const corruption = partitions
    .flatMap((partition) => partition.corruptions)
    .find(({ kind }) => !FILE_LEVEL_KINDS.has(kind));
  const hasCorruptFile =
    view.files.some((file) => file.corruption !== null) ||
    partitions.some(({ corruptions }) => corruptions.length > 0);
  const state: OpenedRow['state'] = !view.exists
    ? { glyph: 'notRun', label: text.t('snapshots.state.gone') }
    : corruption !== undefined
      ? { glyph: 'fails', label: text.t('snapshots.state.corrupt', { byte: corruption.position }) }
      : hasCorruptFile
        ? { glyph: 'fails', label: text.t('snapshots.state.corruptFile') }
        : { glyph: 'holds', label: text.t('snapshots.state.whole') };
  return {
    id: view.id,
    archiveId: null,
    name,
    kind: text.t(`snapshots.kind.${view.kind}`),
    from,
    partitions: view.partitionCount,
    sizeBytes: view.sizeBytes,
    state,
  };
}

/** Returns rows for the open snapshot archives, followed by the open log sources. */
export function buildOpenedRows(
  {
    archives,
    groups,
  }: { readonly archives: readonly SnapshotArchiveView[]; readonly groups: readonly OpenedGroup[] },
  text: Translator,
): readonly OpenedRow[] {
  const names = assignDisplayNames({ archives, groups });
  return [
    ...archives.map((archive) =>
      toArchiveRow(archive, names.archives.get(archive.archiveId) ?? archive.name, text),
    ),
    ...groups.map((group) => {
      const { view } = group;
      const isFromArchive = findArchive(archives, view) !== undefined;
      const from = isFromArchive ? text.t('snapshots.kind.archive') : view.path;
      return toSourceRow(group, { name: names.groups.get(view.id) ?? view.name, from }, text);
    }),
  ];
}
