import Download from '@lucide/svelte/icons/download';
import Info from '@lucide/svelte/icons/info';
import StickyNote from '@lucide/svelte/icons/sticky-note';
import { desktop } from '../../app/connection/desktop.ts';
import type { FeatureFactory } from '../../app/feature.ts';
import ExportDialog from './export/ExportDialog.svelte';
import ArchiveDetails from './inspector/ArchiveDetails.svelte';
import NoteDialog from './notes/NoteDialog.svelte';
import UnsavedRunDialog from './UnsavedRunDialog.svelte';

/** Registers the Export dialog, the author's notes and the details of an opened log snapshot. */
export const createSnapshotsFeature: FeatureFactory = (labWindow, { t }) => {
  const { snapshots, source, selection } = labWindow;
  const { draft } = snapshots;
  desktop?.onMenu('export', () => {
    if (labWindow.session.lab !== null && !snapshots.isDialogOpen) labWindow.openExport();
  });
  return {
    overlays: [ExportDialog, NoteDialog, UnsavedRunDialog],
    views: [
      { view: snapshots.topics, followsSource: true, invalidatedBy: ['topic', 'log', 'opened'] },
      { view: snapshots.plan, followsSource: true, invalidatedBy: ['topic', 'broker'] },
      { view: snapshots.names, followsSource: true, invalidatedBy: ['topic', 'connection', 'group'] },
      // A run that is played again gets the notes of each step.
      { view: draft.all, invalidatedBy: ['rerun'] },
      { view: draft.topics, invalidatedBy: ['topic'] },
      { view: draft.leftovers },
      { view: draft.original, followsSource: true },
    ],
    onLoaded: () => draft.retrySaving(),
    onSourceChanged: () => snapshots.clear(),
    inspector: { archive: () => ({ component: ArchiveDetails }) },
    commands() {
      const archiveId = source.view?.archive?.archiveId;
      const addNote = () => labWindow.attempt(() => draft.editNoteAtPosition());
      return [
        {
          title: t('export.action'),
          hint: t('export.hint'),
          icon: Download,
          run: () => labWindow.openExport(),
        },
        ...(draft.canPinPosition ? [{ title: t('notes.atPosition'), icon: StickyNote, run: addNote }] : []),
        ...(archiveId === undefined
          ? []
          : [
              {
                title: t('snapshots.details'),
                icon: Info,
                run: () => selection.select({ kind: 'archive', archiveId }),
              },
            ]),
      ];
    },
  };
};
