/** Dropdown options for the snapshots that can be compared. */
import type { SnapshotArchiveView, SnapshotRef } from '#core/lab-api/views/snapshot-views.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import type { OpenedGroup } from '../../logs/opened/opened-logs-store.svelte.ts';
import { assignDisplayNames, findArchive } from '../../logs/opened/opened-names.ts';

/** Encodes a snapshot reference as an option value. Null becomes an empty string. */
export function toSnapshotKey(ref: SnapshotRef | null): string {
  if (ref === null) return '';
  if (ref.kind === 'lab') return 'lab';
  return ref.kind === 'pack' ? `pack ${ref.pack}` : `path ${ref.path}`;
}

/** Decodes an option value. Returns null if it identifies no snapshot. */
export function parseSnapshotKey(key: string): SnapshotRef | null {
  if (key === 'lab') return { kind: 'lab' };
  if (key.startsWith('pack ')) return { kind: 'pack', pack: key.slice(5) };
  return key.startsWith('path ') ? { kind: 'path', path: key.slice(5) } : null;
}

/** Returns options for the lab and for each open snapshot archive and log directory. */
export function listSnapshotOptions(
  {
    packs,
    groups,
  }: { readonly packs: readonly SnapshotArchiveView[]; readonly groups: readonly OpenedGroup[] },
  text: Translator,
): readonly { readonly value: string; readonly label: string; readonly disabled?: boolean }[] {
  const names = assignDisplayNames({ packs, groups });
  return [
    { value: '', label: text.t('snapshots.choose'), disabled: true },
    { value: 'lab', label: text.t('snapshots.lab') },
    ...packs.map(({ pack, name }) => ({ value: `pack ${pack}`, label: names.packs.get(pack) ?? name })),
    ...groups
      .filter(({ view }) => view.kind === 'log-directory' && findArchive(packs, view) === undefined)
      .map(({ view }) => ({ value: `path ${view.path}`, label: names.groups.get(view.id) ?? view.name })),
  ];
}
