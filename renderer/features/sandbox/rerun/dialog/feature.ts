import Repeat from '@lucide/svelte/icons/repeat';
import type { FeatureFactory } from '../../../../app/feature.ts';
import RerunDialog from './RerunDialog.svelte';

/** Registers the Run again dialog, and the command that opens it on the selected log snapshot or else on the current run. */
export const createRerunDialogFeature: FeatureFactory = (labWindow, { t }) => {
  const { source, session } = labWindow;

  function run(): void {
    if (!source.capabilities.canContinue) labWindow.goTo('sandbox');
    labWindow.openRerun(source.openedId);
  }

  return {
    overlays: [RerunDialog],
    commands: () =>
      (source.capabilities.canContinue || !session.isRemote) && !source.view?.archive?.missingExperiment
        ? [{ title: t('rerunDialog.action'), hint: t('rerunDialog.hint'), icon: Repeat, run }]
        : [],
  };
};
