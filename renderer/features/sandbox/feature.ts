import FlaskConical from '@lucide/svelte/icons/flask-conical';
import Plus from '@lucide/svelte/icons/plus';
import { hasRemovedClient, listDeletedTopics } from '../../app/connection/event-batch.ts';
import type { FeatureFactory } from '../../app/feature.ts';
import LabScreen from '../processes/LabScreen.svelte';
import ContinueDialog from './copy/ContinueDialog.svelte';
import { formatProgress } from './recipes/format-progress.ts';
import RecipeDialogs from './recipes/RecipeDialogs.svelte';
import { RecipeStore, setRecipes } from './recipes/recipe-store.svelte.ts';
import RerunDialogs from './rerun/bar/RerunDialogs.svelte';
import { RerunStore, setRerun } from './rerun/bar/rerun-store.svelte.ts';
import { SandboxStore, setSandbox } from './sandbox-store.svelte.ts';

/** The events that can add a moment. */
const STORY_EVENTS = [
  ...(['process', 'producer', 'client', 'frame', 'produce', 'fault', 'recording'] as const),
  ...(['broker', 'cluster', 'topic', 'partition', 'replica', 'log', 'txn', 'group'] as const),
];

/** Registers the Sandbox area. */
export const createSandboxFeature: FeatureFactory = (labWindow, { t }) => {
  const sandbox = setSandbox(new SandboxStore(labWindow));
  const rerun = setRerun(new RerunStore(labWindow, sandbox));
  const recipes = setRecipes(new RecipeStore(labWindow, sandbox, rerun));
  labWindow.snapshots.findFinishedRecipe = () => {
    const { run } = recipes;
    const progress = run && recipes.progress.value;
    if (!run || !progress || progress.status === 'running') return undefined;
    return { run: run.recorded, result: formatProgress(run, progress, t) };
  };

  async function addProducer(): Promise<void> {
    labWindow.goTo('sandbox');
    // The suggested names must be unused in the present.
    await labWindow.cursor.moveTo(null);
    if (!labWindow.session.isReadOnly) await sandbox.addProducer();
  }

  return {
    area: {
      id: 'sandbox',
      icon: FlaskConical,
      screen: { component: LabScreen },
    },
    overlays: [ContinueDialog, RecipeDialogs, RerunDialogs],
    views: [
      { view: sandbox.externalClients, invalidatedBy: ['client', 'frame', 'fault', 'topic', 'txn'] },
      { view: sandbox.headline, invalidatedBy: STORY_EVENTS },
      { view: recipes.moments, invalidatedBy: STORY_EVENTS },
      { view: recipes.progress, invalidatedBy: STORY_EVENTS },
      { view: rerun.live, invalidatedBy: ['rerun'] },
    ],
    onEvents(batch) {
      recipes.closeIfDeleted(listDeletedTopics(batch));
      if (hasRemovedClient(batch)) void sandbox.keptEdits.prune();
      // An empty Fetch can be the first sign of an external client's topic.
      if (
        !batch.isIdle ||
        labWindow.cursor.isPast ||
        !sandbox.externalClients.value.some(({ isConnected }) => isConnected)
      )
        return;
      sandbox.externalClients.invalidate();
      labWindow.labStore.system.invalidate();
    },
    onLoaded(isFirstLoad) {
      if (isFirstLoad) recipes.resumeAfterReload();
      void sandbox.keptEdits.prune();
    },
    commands: () => [
      { title: t('sandbox.add.producer'), hint: t('area.sandbox'), icon: Plus, run: addProducer },
      ...(labWindow.source.capabilities.canContinue
        ? [
            {
              title: t('copy.action'),
              icon: FlaskConical,
              run: () => (labWindow.panels.isContinueOpen = true),
            },
          ]
        : []),
    ],
    shortcuts: [
      {
        description: 'keys.newProducer',
        keys: { N: addProducer },
        when: () => labWindow.workspace === 'sandbox' && !labWindow.cursor.isPast,
      },
    ],
  };
};
