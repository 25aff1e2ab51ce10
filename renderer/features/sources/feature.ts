import { REMOTE_CLEANUP_TIMEOUT_MS } from '#core/lab-api/views/lab-views.ts';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import EmptyState from '../../ui/EmptyState.svelte';
import DropTarget from './DropTarget.svelte';
import OpenDialog from './OpenDialog.svelte';
import { listOpenActions, listSavedRuns, listSources } from './source-choices.ts';

/** Registers the selection and opening of sources. */
export const createSourcesFeature: FeatureFactory = (labWindow, { t }) => {
  const { source, opener, session, panels } = labWindow;
  return {
    screenOverride: () =>
      source.isCleaningUp
        ? withProps(EmptyState, {
            title: t('source.cleanup.title'),
            text: t('source.cleanup.body', { seconds: REMOTE_CLEANUP_TIMEOUT_MS / 1000 }),
            action: { label: t('source.cleanup.skip'), onSelect: () => source.skipCleanup() },
          })
        : undefined,
    overlays: [DropTarget, OpenDialog],
    views: [
      { view: source.opened, invalidatedBy: ['opened'] },
      { view: opener.recent },
      { view: opener.savedRuns, invalidatedBy: ['demo'] },
      { view: source.time, followsSource: true },
      { view: source.state, followsSource: true, invalidatedBy: ['log'] },
    ],
    // The time and the brokers of an earlier position come from a view that the present may not read.
    cursorFollowers: () => [source.state],
    onEvents: (batch) => source.handleEvents(batch),
    async onLoaded(isFirstLoad) {
      const given = session.lab?.launchSourceId;
      if (isFirstLoad && given && labWindow.savedView === null) await opener.show(given);
      opener.start();
    },
    commands: () => [
      ...listOpenActions(labWindow, t),
      ...listSources(labWindow, t).flatMap(({ isSelected, close, ...entry }) => [
        ...(isSelected ? [] : [{ ...entry, title: t('source.switchTo', { name: entry.title }) }]),
        ...(close ? [{ title: close.label, icon: entry.icon, run: close.run }] : []),
      ]),
      ...listSavedRuns(labWindow, t).map((saved) => ({
        ...saved,
        title: t('savedRun.open', { title: saved.title }),
      })),
    ],
    shortcuts: [{ description: 'source.choose', keys: { S: () => (panels.isSourceMenuOpen = true) } }],
  };
};
