import BookOpen from '@lucide/svelte/icons/book-open';
import Eraser from '@lucide/svelte/icons/eraser';
import Fence from '@lucide/svelte/icons/fence';
import Folder from '@lucide/svelte/icons/folder';
import FolderOpen from '@lucide/svelte/icons/folder-open';
import History from '@lucide/svelte/icons/history';
import ListChecks from '@lucide/svelte/icons/list-checks';
import Package from '@lucide/svelte/icons/package';
import PackageOpen from '@lucide/svelte/icons/package-open';
import Plug from '@lucide/svelte/icons/plug';
import Server from '@lucide/svelte/icons/server';
import type { LabWindow } from '../../app/lab-window.svelte.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';
import type { Icon } from '../../ui/icon.ts';
import { describeSavedRun } from '../snapshots/format-run.ts';
import { getDistinctNames } from './source-names.ts';

/** An entry of the source selector and of the command palette. */
export interface SourceChoice {
  readonly id: string;
  readonly title: string;
  readonly hint: string;
  readonly icon: Icon;
  readonly run: () => void;
  readonly isSelected?: boolean;
  readonly close?: { readonly label: string; readonly run: () => void };
}

/** Returns the lab, the remote cluster if one is connected, and the opened directories and snapshots. */
export function listSources(labWindow: LabWindow, t: Translator['t']): readonly SourceChoice[] {
  const { source, session } = labWindow;
  const attempt = (action: () => Promise<unknown>) => () => void labWindow.attempt(action);
  const toCluster = (id: 'lab' | 'remote') => ({
    id,
    isSelected: source.kind === id,
    run: attempt(() => {
      // A lesson on screen would select its temporary cluster again.
      if (source.kind === 'run' && labWindow.area === 'course') labWindow.course.showChapter();
      return source.selectCluster(id);
    }),
  });
  const choices: SourceChoice[] = [
    { ...toCluster('lab'), title: nameLab(labWindow, t), hint: t('source.lab.hint'), icon: Fence },
  ];
  if (source.kind === 'run') {
    const labels = { title: t('source.kind.run'), hint: t('source.run.hint') };
    choices.push({ ...labels, id: 'run', icon: ListChecks, isSelected: true, run: () => undefined });
  }
  const remote = session.lab?.remote;
  if (remote) {
    choices.push({
      ...toCluster('remote'),
      title: remote.bootstrap,
      hint: `${t('source.kind.remote')}, ${t(remote.isWritable ? 'source.writable' : 'source.readOnly')}`,
      icon: Server,
      close: {
        label: t('source.disconnect', { name: remote.bootstrap }),
        run: attempt(() => source.disconnect()),
      },
    });
  }
  for (const { id, name, path, filePath, archive } of source.opened.value) {
    const title = findRunTitle(labWindow, filePath, t) ?? source.names.get(id) ?? name;
    choices.push({
      id,
      title,
      hint: archive ? t('source.kind.snapshot') : path,
      icon: archive ? Package : Folder,
      isSelected: source.id === id,
      run: () => labWindow.opener.select(id),
      close: { label: t('open.close', { name: title }), run: attempt(() => source.close(id)) },
    });
  }
  return choices;
}

/** Returns the saved runs of the demo and the sandbox, latest first. */
export function listSavedRuns(labWindow: LabWindow, t: Translator['t']) {
  const { opener } = labWindow;
  return (opener.savedRuns.value?.runs ?? []).map((saved) => ({
    ...describeSavedRun(saved, t),
    id: saved.path,
    view: saved,
    icon: History,
    run: () => void opener.showSavedRun(saved),
    rerun: saved.hasExperiment ? () => void labWindow.openSavedRerun(saved) : undefined,
  }));
}

/** Returns the name of the selected source. */
export function formatSourceName(labWindow: LabWindow, t: Translator['t']): string {
  const { view, name, kind } = labWindow.source;
  return (
    (view && findRunTitle(labWindow, view.filePath, t)) ??
    name ??
    (kind === 'lab' ? nameLab(labWindow, t) : t(`source.kind.${kind}`))
  );
}

function nameLab({ session }: LabWindow, t: Translator['t']): string {
  return t(session.lab?.snapshotCopy ? 'source.temporaryLab' : 'source.kind.lab');
}

/** Returns the title of a saved run, or undefined for another file. */
export function findRunTitle(
  { opener }: LabWindow,
  filePath: string | undefined,
  t: Translator['t'],
): string | undefined {
  const saved = opener.savedRuns.value?.runs.find(({ path }) => path === filePath);
  return saved && describeSavedRun(saved, t).title;
}

/** Returns the ways to add a source. */
export function listOpenActions({ opener, panels }: LabWindow, t: Translator['t']): readonly SourceChoice[] {
  return [
    {
      id: 'directory',
      title: t('open.action'),
      hint: t('source.directory.hint'),
      icon: FolderOpen,
      run: () => opener.showDialog(),
    },
    {
      id: 'snapshot',
      title: t('source.openSnapshot'),
      hint: t('source.snapshot.hint'),
      icon: PackageOpen,
      run: () => opener.chooseSnapshot(),
    },
    {
      id: 'sample',
      title: t('source.openSample'),
      hint: t('source.sample.hint'),
      icon: BookOpen,
      run: () => void opener.openSample(),
    },
    {
      id: 'connect',
      title: t('connect.title'),
      hint: t('connect.hint'),
      icon: Plug,
      run: () => (panels.isConnectOpen = true),
    },
  ];
}

/** Returns the recent paths that are not open as a directory or file, followed by the action that clears the list. */
export function listRecent(labWindow: LabWindow, t: Translator['t']): readonly SourceChoice[] {
  const { opener, source } = labWindow;
  const paths = opener.recent.value.filter((path) => !source.opened.value.some((open) => open.path === path));
  if (paths.length === 0) return [];
  return [
    ...[...getDistinctNames(paths)].map(([path, title]) => ({
      id: path,
      title,
      hint: path,
      icon: History,
      run: () => void opener.open(path),
    })),
    {
      id: 'clear',
      title: t('recent.clear'),
      hint: t('recent.clear.hint'),
      icon: Eraser,
      run: () => void labWindow.attempt(() => opener.clearRecent()),
    },
  ];
}
