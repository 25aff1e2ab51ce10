/** Dropdown options for the snapshots that can be compared. */
import type { SnapshotArchiveView, SnapshotRef } from '#core/lab-api/views/snapshot-views.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import type { OpenedGroup } from '../../logs/opened/opened-logs-store.svelte.ts';
import { assignDisplayNames, findArchive } from '../../logs/opened/opened-names.ts';

/** Encodes a snapshot reference as an option value. Null becomes an empty string. */
export function toSnapshotKey(ref: SnapshotRef | null): string {
  if (ref === null) return '';
  if (ref.kind === 'lab') return 'lab';
  return ref.kind === 'archive' ? `archive ${ref.archiveId}` : `path ${ref.path}`;
}

/** Decodes an option value. Returns null if it identifies no snapshot. */
export function parseSnapshotKey(key: string): SnapshotRef | null {
  if (key === 'lab') return { kind: 'lab' };
  if (key.startsWith('archive ')) return { kind: 'archive', archiveId: key.slice('archive '.length) };
  return key.startsWith('path ') ? { kind: 'path', path: key.slice(5) } : null;
}

/** Returns options for the lab and for each open snapshot archive and log directory. */
export function listSnapshotOptions(
  {
    archives,
    groups,
  }: { readonly archives: readonly SnapshotArchiveView[]; readonly groups: readonly OpenedGroup[] },
  text: Translator,
): readonly { readonly value: string; readonly label: string; readonly disabled?: boolean }[] {
  const names = assignDisplayNames({ archives, groups });
  return [
    { value: '', label: text.t('snapshots.choose'), disabled: true },
    { value: 'lab', label: text.t('snapshots.lab') },
    ...archives.map(({ archiveId, name }) => ({
      value: `archive ${archiveId}`,
      label: names.archives.get(archiveId) ?? name,
    })),
    ...groups
      .filter(({ view }) => view.kind === 'log-directory' && findArchive(archives, view) === undefined)
      .map(({ view }) => ({ value: `path ${view.path}`, label: names.groups.get(view.id) ?? view.name })),
  ];
}
