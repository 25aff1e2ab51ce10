import Fence from '@lucide/svelte/icons/fence';
import Plus from '@lucide/svelte/icons/plus';
import type { FeatureFactory } from '../../app/feature.ts';
import { SandboxStore, setSandbox } from './sandbox-store.svelte.ts';

/** Registers the sandbox, which the Lab area shows. */
export const createSandboxFeature: FeatureFactory = (labWindow, { t }) => {
  const sandbox = setSandbox(new SandboxStore(labWindow));

  function addProducer(): void {
    void labWindow.cursor.moveTo(null);
    labWindow.openLab('sandbox');
    sandbox.addProducer();
  }

  return {
    views: [
      { view: sandbox.externalClients, invalidatedBy: ['connection', 'frame', 'fault', 'topic', 'txn'] },
      {
        view: sandbox.lastWrite,
        invalidatedBy: ['log', 'produce', 'producer', 'process', 'fault', 'txn', 'partition'],
      },
    ],
    commands: () => [
      { title: t('demo.sandbox'), hint: t('area.lab'), icon: Fence, run: () => labWindow.openLab('sandbox') },
      { title: t('lab.addProducer'), hint: t('area.lab'), icon: Plus, run: addProducer },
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
